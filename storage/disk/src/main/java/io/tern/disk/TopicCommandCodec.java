package io.tern.disk;

import io.tern.proto.log.AdvanceBroadcast;
import io.tern.proto.log.AdvanceReplay;
import io.tern.proto.log.DeleteArchived;
import io.tern.proto.log.GiveUpMessage;
import io.tern.proto.log.InspectTopic;
import io.tern.proto.log.LoggedCommand;
import io.tern.proto.log.Publish;
import io.tern.state.Command;
import io.tern.state.MessageId;
import io.tern.state.QueueId;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand;
import io.tern.state.TopicId;
import io.tern.state.topic.Notification;
import io.tern.state.topic.ReplayedMessage;
import java.util.ArrayList;
import java.util.List;

/** Commands of a topic's partition to and from Protobuf. Used by {@link CommandProtoCodec}. */
final class TopicCommandCodec {

  static void put(TopicCommand command, LoggedCommand.Builder words) {
    switch (command) {
      case TopicCommand.Publish publish -> words.setPublish(words(publish));
      case TopicCommand.GiveUpMessage giveUp -> words.setGiveUpMessage(words(giveUp));
      case TopicCommand.AdvanceReplay advance -> words.setAdvanceReplay(words(advance));
      case TopicCommand.AdvanceBroadcast advance -> words.setAdvanceBroadcast(words(advance));
      case TopicCommand.DeleteArchived delete ->
          words
              .getDeleteArchivedBuilder()
              .setTopic(delete.topic().number())
              .setNumber(delete.number());
      case TopicCommand.InspectTopic inspect ->
          words.setInspectTopic(InspectTopic.newBuilder().setTopic(inspect.topic().number()));
    }
  }

  private static Publish words(TopicCommand.Publish publish) {
    Publish.Builder words =
        Publish.newBuilder()
            .setTopic(publish.topic().number())
            .setIdHigh(publish.id().high())
            .setIdLow(publish.id().low())
            .setGroup(publish.group())
            .setContent(CommonCodec.bytes(publish.content()))
            .setVersion(publish.version())
            .addAllTargets(TopicCodec.targets(publish.targets()));
    if (publish.deduplication() != null) {
      words.setDeduplication(TopicCodec.deduplication(publish.deduplication()));
    }
    return words.build();
  }

  private static GiveUpMessage words(TopicCommand.GiveUpMessage giveUp) {
    GiveUpMessage.Builder words =
        GiveUpMessage.newBuilder()
            .setQueue(giveUp.queue().number())
            .setNumber(giveUp.number())
            .setReceiveCount(giveUp.receiveCount());
    if (giveUp.target() != null) {
      words.setTarget(MoveCodec.target(giveUp.target()));
    }
    return words.build();
  }

  private static AdvanceReplay words(TopicCommand.AdvanceReplay advance) {
    AdvanceReplay.Builder words =
        AdvanceReplay.newBuilder()
            .setTopic(advance.topic().number())
            .setSubscription(advance.subscription().number())
            .setVersion(advance.version())
            .setFrom(advance.from())
            .setUpTo(advance.upTo())
            .setEnded(advance.ended());
    for (ReplayedMessage message : advance.messages()) {
      words.addMessages(TopicCodec.replayed(message));
    }
    return words.build();
  }

  private static AdvanceBroadcast words(TopicCommand.AdvanceBroadcast advance) {
    AdvanceBroadcast.Builder words =
        AdvanceBroadcast.newBuilder()
            .setQueue(advance.queue().number())
            .setNumber(advance.number())
            .setReceiveCount(advance.receiveCount());
    for (TopicCommand.Successor each : advance.successors()) {
      words
          .addSuccessorsBuilder()
          .setQueue(each.queue().number())
          .setDelayMillis(each.delayMillis())
          .setNotification(CommonCodec.bytes(NotificationCodec.reference(each.notification())));
    }
    return words.build();
  }

  static Command broadcast(AdvanceBroadcast words) {
    List<TopicCommand.Successor> successors = new ArrayList<>();
    for (AdvanceBroadcast.Successor each : words.getSuccessorsList()) {
      Notification notification =
          NotificationCodec.reference(Known.all(each).getNotification().asReadOnlyByteBuffer());
      if (notification == null) {
        throw new UnreadableBytes("A step of a broadcast lacks a notification.");
      }
      successors.add(
          new TopicCommand.Successor(
              new QueueId(each.getQueue()), each.getDelayMillis(), notification));
    }
    return new TopicCommand.AdvanceBroadcast(
        new QueueId(words.getQueue()), words.getNumber(), words.getReceiveCount(), successors);
  }

  static Command publish(Publish words) {
    return new TopicCommand.Publish(
        new TopicId(words.getTopic()),
        new MessageId(words.getIdHigh(), words.getIdLow()),
        words.getGroup(),
        words.hasDeduplication() ? TopicCodec.deduplication(words.getDeduplication()) : null,
        CommonCodec.bytes(words.getContent()),
        words.getVersion(),
        TopicCodec.targetsOf(words.getTargetsList()));
  }

  static Command giveUp(GiveUpMessage words) {
    return new TopicCommand.GiveUpMessage(
        new QueueId(words.getQueue()),
        words.getNumber(),
        words.getReceiveCount(),
        words.hasTarget() ? MoveCodec.target(words.getTarget()) : null);
  }

  static Command advance(AdvanceReplay words) {
    List<ReplayedMessage> messages = new ArrayList<>(words.getMessagesCount());
    for (io.tern.proto.log.ReplayedMessage message : words.getMessagesList()) {
      messages.add(TopicCodec.replayed(message));
    }
    return new TopicCommand.AdvanceReplay(
        new TopicId(words.getTopic()),
        new SubscriptionId(words.getSubscription()),
        words.getVersion(),
        words.getFrom(),
        words.getUpTo(),
        messages,
        words.getEnded());
  }

  static Command delete(DeleteArchived words) {
    return new TopicCommand.DeleteArchived(new TopicId(words.getTopic()), words.getNumber());
  }

  static Command inspect(InspectTopic words) {
    return new TopicCommand.InspectTopic(new TopicId(words.getTopic()));
  }

  private TopicCommandCodec() {}
}
