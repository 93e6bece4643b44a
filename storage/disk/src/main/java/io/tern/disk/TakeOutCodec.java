package io.tern.disk;

import io.tern.proto.log.TakeOut;
import io.tern.proto.log.TakenOut;
import io.tern.state.ChosenMessage;
import io.tern.state.ChosenMessage.Fate;
import io.tern.state.Command;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.queue.MoveFilter;
import java.util.List;

/** Chosen messages and their fates, to and from Protobuf. Used by the codecs. */
final class TakeOutCodec {

  static TakeOut words(Command.TakeOut command) {
    TakeOut.Builder words =
        TakeOut.newBuilder()
            .setQueue(command.queue().number())
            .setTakesInFlight(command.takesInFlight())
            .setRecordsSource(command.recordsSource());
    for (ChosenMessage message : command.messages()) {
      TakeOut.Chosen.Builder chosen =
          words.addMessagesBuilder().setNumber(message.number()).setGroup(message.group());
      if (message.target() != null) {
        chosen.setTarget(MoveCodec.target(message.target()));
      }
    }
    MoveFilter.Step step = command.step();
    if (step != null) {
      words
          .getStepBuilder()
          .setTaskId(step.taskId())
          .setAfter(step.after())
          .setUpTo(step.upTo())
          .setLookedAt(step.lookedAt())
          .addAllWithoutDestination(step.withoutDestination())
          .setFailure(step.failure());
    }
    return words.build();
  }

  static TakenOut words(Reply.TakenOut reply) {
    return TakenOut.newBuilder()
        .addAllFates(reply.fates().stream().map(TakeOutCodec::fate).toList())
        .build();
  }

  static Command command(TakeOut words) {
    return new Command.TakeOut(
        new QueueId(words.getQueue()),
        words.getMessagesList().stream().map(TakeOutCodec::chosen).toList(),
        words.getTakesInFlight(),
        words.getRecordsSource(),
        words.hasStep() ? step(Known.all(words.getStep())) : null);
  }

  private static MoveFilter.Step step(TakeOut.Step words) {
    return new MoveFilter.Step(
        words.getTaskId(),
        words.getAfter(),
        words.getUpTo(),
        words.getLookedAt(),
        List.copyOf(words.getWithoutDestinationList()),
        words.getFailure());
  }

  static Reply reply(TakenOut words) {
    return new Reply.TakenOut(words.getFatesList().stream().map(TakeOutCodec::fate).toList());
  }

  private static ChosenMessage chosen(TakeOut.Chosen words) {
    Known.all(words);
    return new ChosenMessage(
        words.getNumber(),
        words.getGroup(),
        words.hasTarget() ? MoveCodec.target(words.getTarget()) : null);
  }

  private static TakenOut.Fate fate(Fate fate) {
    return switch (fate) {
      case TAKEN -> TakenOut.Fate.TAKEN;
      case GONE -> TakenOut.Fate.GONE;
      case IN_FLIGHT -> TakenOut.Fate.IN_FLIGHT;
      case DELAYED -> TakenOut.Fate.DELAYED;
      case GROUP_LOCKED -> TakenOut.Fate.GROUP_LOCKED;
      case OUTBOX_FULL -> TakenOut.Fate.OUTBOX_FULL;
      case ENTRY_FULL -> TakenOut.Fate.ENTRY_FULL;
    };
  }

  private static Fate fate(TakenOut.Fate words) {
    return switch (words) {
      case TAKEN -> Fate.TAKEN;
      case GONE -> Fate.GONE;
      case IN_FLIGHT -> Fate.IN_FLIGHT;
      case DELAYED -> Fate.DELAYED;
      case GROUP_LOCKED -> Fate.GROUP_LOCKED;
      case OUTBOX_FULL -> Fate.OUTBOX_FULL;
      case ENTRY_FULL -> Fate.ENTRY_FULL;
      case FATE_UNSPECIFIED, UNRECOGNIZED ->
          throw new UnreadableBytes("A message has an outcome that this version does not know.");
    };
  }

  private TakeOutCodec() {}
}
