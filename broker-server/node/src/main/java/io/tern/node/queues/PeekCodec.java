package io.tern.node.queues;

import io.tern.disk.PeekedRows;
import io.tern.proto.peer.PeekAnswer;
import io.tern.proto.peer.PeekCall;
import io.tern.proto.peer.PeekedMessage;
import io.tern.state.QueueId;
import io.tern.state.limits.GrpcLimits;
import java.util.List;

/** A look at a queue of another node and what was seen, to and from the messages between nodes. */
final class PeekCodec {
  private PeekCodec() {}

  static PeekCall call(PeekedRows.Look look) {
    return PeekCall.newBuilder()
        .setQueue(look.queue().number())
        .setMaxMessages(look.messages())
        .setNewestFirst(look.newestFirst())
        .setBeyond(look.beyond())
        .build();
  }

  static PeekedRows.Look look(PeekCall call) {
    return new PeekedRows.Look(
        new QueueId(call.getQueue()),
        call.getNewestFirst(),
        call.getBeyond(),
        Math.min(call.getMaxMessages(), GrpcLimits.PEEK_MESSAGES),
        GrpcLimits.PEEK_BYTES);
  }

  static PeekAnswer answer(PeekedMessages peeked) {
    PeekAnswer.Builder answer = PeekAnswer.newBuilder().setIncomplete(!peeked.complete());
    for (PeekedMessages.Message message : peeked.messages()) {
      answer.addMessages(
          PeekedMessage.newBuilder()
              .setMessage(QueueCodec.message(message.received()))
              .setHiddenMillis(message.hiddenMillis())
              .setDelayed(message.delayed()));
    }
    return answer.build();
  }

  static PeekedMessages peeked(PeekAnswer answer) {
    List<PeekedMessages.Message> messages =
        answer.getMessagesList().stream()
            .map(message ->
                new PeekedMessages.Message(
                    QueueCodec.message(message.getMessage()),
                    message.getHiddenMillis(),
                    message.getDelayed()))
            .toList();
    return new PeekedMessages(messages, !answer.getIncomplete());
  }
}
