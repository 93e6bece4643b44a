package io.tern.disk;

import io.tern.proto.log.AcceptDeliveries;
import io.tern.proto.log.AdvanceLogic;
import io.tern.proto.log.LoggedCommand;
import io.tern.proto.log.SettleOutbox;
import io.tern.proto.log.Tick;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.crossing.OutboxEntry;
import java.util.ArrayList;
import java.util.List;

/** Each command to and from its Protobuf message. Used by {@link CommandCodec}. */
final class CommandProtoCodec {

  static LoggedCommand words(Command command) {
    LoggedCommand.Builder words = LoggedCommand.newBuilder();
    switch (command) {
      case Command.PartitionCommand ofPartition -> PartitionCommandCodec.put(ofPartition, words);
      case Command.CatalogueCommand ofCatalogue -> CatalogueCommandCodec.put(ofCatalogue, words);
      case Command.CommonCommand common -> put(common, words);
    }
    return words.build();
  }

  private static void put(Command.CommonCommand command, LoggedCommand.Builder words) {
    switch (command) {
      case Command.AcceptDeliveries accept -> {
        AcceptDeliveries.Builder deliveries =
            AcceptDeliveries.newBuilder()
                .setSource(accept.source().number())
                .setPrevious(accept.previous());
        for (OutboxEntry entry : accept.entries()) {
          deliveries.addEntries(CrossingCodec.outboxEntry(entry));
        }
        words.setAcceptDeliveries(deliveries.build());
      }
      case Command.SettleOutbox settle ->
          words.setSettleOutbox(
              SettleOutbox.newBuilder()
                  .setDestination(settle.destination().number())
                  .setUpTo(settle.upTo())
                  .build());
      case Command.AdvanceLogic advance ->
          words.setAdvanceLogic(AdvanceLogic.newBuilder().setLevel(advance.level()).build());
      case Command.Tick() -> words.setTick(Tick.getDefaultInstance());
    }
  }

  static Command command(LoggedCommand words) {
    return switch (Known.all(words).getCommandCase()) {
      case SEND_MESSAGE -> PartitionCommandCodec.send(Known.all(words.getSendMessage()));
      case RECEIVE_MESSAGES -> PartitionCommandCodec.receive(Known.all(words.getReceiveMessages()));
      case DELETE_MESSAGE -> PartitionCommandCodec.delete(Known.all(words.getDeleteMessage()));
      case CHANGE_VISIBILITY -> changeVisibility(words);
      case PURGE_QUEUE -> PartitionCommandCodec.purge(Known.all(words.getPurgeQueue()));
      case START_MOVE_TASK -> PartitionCommandCodec.start(Known.all(words.getStartMoveTask()));
      case ADVANCE_MOVE_TASK -> PartitionCommandCodec.step(Known.all(words.getAdvanceMoveTask()));
      case CANCEL_MOVE_TASK -> PartitionCommandCodec.cancel(Known.all(words.getCancelMoveTask()));
      case TAKE_OUT -> TakeOutCodec.command(Known.all(words.getTakeOut()));
      case SERVICE_COMMAND -> ServiceProtoCodec.decode(words.getServiceCommand());
      case PUBLISH -> TopicCommandCodec.publish(Known.all(words.getPublish()));
      case GIVE_UP_MESSAGE -> TopicCommandCodec.giveUp(Known.all(words.getGiveUpMessage()));
      case ADVANCE_REPLAY -> TopicCommandCodec.advance(Known.all(words.getAdvanceReplay()));
      case ADVANCE_BROADCAST -> TopicCommandCodec.broadcast(Known.all(words.getAdvanceBroadcast()));
      case INSPECT_TOPIC -> TopicCommandCodec.inspect(Known.all(words.getInspectTopic()));
      case DELETE_ARCHIVED -> TopicCommandCodec.delete(Known.all(words.getDeleteArchived()));
      case CREATE_QUEUE -> CatalogueCommandCodec.create(Known.all(words.getCreateQueue()));
      case DELETE_QUEUE -> CatalogueCommandCodec.delete(Known.all(words.getDeleteQueue()));
      case SET_QUEUE_ATTRIBUTES ->
          CatalogueCommandCodec.set(Known.all(words.getSetQueueAttributes()));
      case INITIALIZE_CLUSTER -> initialize(words);
      case TAG_QUEUE -> CatalogueCommandCodec.tag(Known.all(words.getTagQueue()));
      case UNTAG_QUEUE -> CatalogueCommandCodec.untag(Known.all(words.getUntagQueue()));
      case REPLACE_POLICY -> CatalogueCommandCodec.replace(Known.all(words.getReplacePolicy()));
      case MOVE_QUEUE -> LayoutCodec.move(Known.all(words.getMoveQueue()));
      case PIN_QUEUE -> LayoutCodec.pin(Known.all(words.getPinQueue()));
      case REPORT_PART -> LayoutCodec.report(Known.all(words.getReportPart()));
      case PAUSE_QUEUE -> ControlCodec.pause(Known.all(words.getPauseQueue()));
      case DELETE_AND_KEEP -> ControlCodec.keep(Known.all(words.getDeleteAndKeep()));
      case UNDELETE_QUEUE -> ControlCodec.undelete(Known.all(words.getUndeleteQueue()));
      case ERASE_QUEUE -> ControlCodec.erase(Known.all(words.getEraseQueue()));
      case CREATE_TOPIC -> TopicDefinitionCodec.create(Known.all(words.getCreateTopic()));
      case DELETE_TOPIC -> TopicDefinitionCodec.delete(Known.all(words.getDeleteTopic()));
      case REPLACE_TOPIC -> TopicDefinitionCodec.replace(Known.all(words.getReplaceTopic()));
      case SUBSCRIBE -> TopicDefinitionCodec.subscribe(Known.all(words.getSubscribe()));
      case CONFIRM_SUBSCRIPTION ->
          TopicDefinitionCodec.confirm(Known.all(words.getConfirmSubscription()));
      case UNSUBSCRIBE -> TopicDefinitionCodec.unsubscribe(Known.all(words.getUnsubscribe()));
      case REPLACE_SUBSCRIPTION -> TopicDefinitionCodec.replace(words.getReplaceSubscription());
      case PUT_RESOURCE -> TopicDefinitionCodec.put(Known.all(words.getPutResource()));
      case CHANGE_RESOURCES -> TopicDefinitionCodec.change(Known.all(words.getChangeResources()));
      case REMOVE_RESOURCE -> TopicDefinitionCodec.remove(Known.all(words.getRemoveResource()));
      case ADD_SIGNING_KEY -> TopicDefinitionCodec.addKey(Known.all(words.getAddSigningKey()));
      case SEAL_SECRET -> TopicDefinitionCodec.seal(Known.all(words.getSealSecret()));
      case REGISTER_NODE -> MembershipCodec.register(Known.all(words.getRegisterNode()));
      case SET_NODE_STATE -> MembershipCodec.set(Known.all(words.getSetNodeState()));
      case ADD_PARTITIONS -> MembershipCodec.add(Known.all(words.getAddPartitions()));
      case RECORD_PLACEMENT -> MembershipCodec.record(Known.all(words.getRecordPlacement()));
      case CHANGE_SETTINGS -> MembershipCodec.change(Known.all(words.getChangeSettings()));
      case ACCEPT_DELIVERIES -> accept(Known.all(words.getAcceptDeliveries()));
      case SETTLE_OUTBOX -> settle(Known.all(words.getSettleOutbox()));
      case TICK -> new Command.Tick();
      case ADVANCE_LOGIC -> advance(Known.all(words.getAdvanceLogic()));
      case COMMAND_NOT_SET -> throw new UnreadableBytes("A command without content.");
    };
  }

  private static Command initialize(LoggedCommand words) {
    return CatalogueCommandCodec.initialize(Known.all(words.getInitializeCluster()));
  }

  private static Command changeVisibility(LoggedCommand words) {
    return PartitionCommandCodec.change(Known.all(words.getChangeVisibility()));
  }

  private static Command advance(AdvanceLogic words) {
    return new Command.AdvanceLogic(words.getLevel());
  }

  private static Command settle(SettleOutbox words) {
    return new Command.SettleOutbox(new PartitionId(words.getDestination()), words.getUpTo());
  }

  private static Command accept(AcceptDeliveries words) {
    List<OutboxEntry> entries = new ArrayList<>(words.getEntriesCount());
    for (io.tern.proto.log.OutboxEntry entry : words.getEntriesList()) {
      entries.add(CrossingCodec.outboxEntry(entry));
    }
    return new Command.AcceptDeliveries(
        new PartitionId(words.getSource()), words.getPrevious(), entries);
  }

  private CommandProtoCodec() {}
}
