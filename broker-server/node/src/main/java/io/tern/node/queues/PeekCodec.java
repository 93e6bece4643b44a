package io.tern.node.queues;

import io.tern.disk.PeekedRows;
import io.tern.node.peers.PeerCodec;
import io.tern.proto.peer.PeekAnswer;
import io.tern.proto.peer.PeekCall;
import io.tern.proto.peer.PeekedMessage;
import io.tern.state.QueueId;
import io.tern.state.limits.GrpcLimits;
import java.util.List;

/** A look at a queue of another node and what was seen, to and from the messages between nodes. */
public final class PeekCodec {
  private PeekCodec() {}

  public static PeekCall call(PeekedRows.Look look) {
    return PeekCall.newBuilder()
        .setQueue(look.queue().number())
        .setMaxMessages(look.messages())
        .setNewestFirst(look.newestFirst())
        .setBeyond(look.beyond())
        .build();
  }

  public static PeekedRows.Look look(PeekCall call) {
    return new PeekedRows.Look(
        new QueueId(call.getQueue()),
        call.getNewestFirst(),
        call.getBeyond(),
        Math.min(call.getMaxMessages(), GrpcLimits.PEEK_MESSAGES),
        GrpcLimits.PEEK_BYTES);
  }

  public static PeekAnswer answer(PeekedMessages peeked) {
    PeekAnswer.Builder answer = PeekAnswer.newBuilder().setIncomplete(!peeked.complete());
    for (PeekedMessages.Message message : peeked.messages()) {
      answer.addMessages(
          PeekedMessage.newBuilder()
              .setMessage(PeerCodec.message(message.received()))
              .setHiddenMillis(message.hiddenMillis())
              .setDelayed(message.delayed()));
    }
    return answer.build();
  }

  public static PeekedMessages peeked(PeekAnswer answer) {
    List<PeekedMessages.Message> messages =
        answer.getMessagesList().stream()
            .map(message ->
                new PeekedMessages.Message(
                    PeerCodec.message(message.getMessage()),
                    message.getHiddenMillis(),
                    message.getDelayed()))
            .toList();
    return new PeekedMessages(messages, !answer.getIncomplete());
  }
}
