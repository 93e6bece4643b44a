package io.tern.node.peers;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.disk.CommandCodec;
import io.tern.disk.ReplyCodec;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.peer.ExecuteAnswer;
import io.tern.proto.peer.ExecuteCall;
import io.tern.proto.peer.PeerAnswer;
import io.tern.proto.peer.PeerFailure;
import io.tern.state.Command;
import io.tern.state.Reply;
import java.util.ArrayList;
import java.util.List;

/** Commands, replies and failures between nodes, to Protobuf and back. */
public final class PeerCodec {
  /** The answer to every delete. */
  private static final ExecuteAnswer DONE = executed(List.of(new Reply.Done()));

  private PeerCodec() {}

  public static ExecuteCall execute(List<Command> commands) {
    ExecuteCall.Builder call = ExecuteCall.newBuilder();
    for (Command command : commands) {
      call.addCommands(UnsafeByteOperations.unsafeWrap(CommandCodec.encode(command)));
    }
    return call.build();
  }

  public static List<Command> commands(ExecuteCall call) {
    List<Command> commands = new ArrayList<>(call.getCommandsCount());
    for (ByteString bytes : call.getCommandsList()) {
      commands.add(CommandCodec.decodeCommand(bytes));
    }
    return commands;
  }

  public static ExecuteAnswer executed(Reply reply) {
    return reply instanceof Reply.Done ? DONE : executed(List.of(reply));
  }

  public static ExecuteAnswer executed(List<Reply> replies) {
    ExecuteAnswer.Builder answer = ExecuteAnswer.newBuilder();
    for (Reply reply : replies) {
      answer.addReplies(UnsafeByteOperations.unsafeWrap(ReplyCodec.encode(reply)));
    }
    return answer.build();
  }

  /** The reply to a single command. */
  public static Reply reply(ExecuteAnswer answer) {
    ByteString bytes = answer.getReplies(0);
    return bytes.equals(DONE.getReplies(0))
        ? new Reply.Done()
        : ReplyCodec.decode(bytes.toByteArray());
  }

  public static List<Reply> replies(ExecuteAnswer answer) {
    List<Reply> replies = new ArrayList<>(answer.getRepliesCount());
    for (ByteString bytes : answer.getRepliesList()) {
      replies.add(ReplyCodec.decode(bytes.toByteArray()));
    }
    return replies;
  }

  public static PeerAnswer failure(long id, RaftFailure failure) {
    PeerFailure.Builder told =
        PeerFailure.newBuilder()
            .setKind(
                switch (failure.kind()) {
                  case NOT_LEADER -> PeerFailure.Kind.NOT_LEADER;
                  case UNKNOWN -> PeerFailure.Kind.UNKNOWN_OUTCOME;
                  case UNAVAILABLE -> PeerFailure.Kind.UNAVAILABLE;
                });
    String hint = failure.leader();
    if (hint != null) {
      told.setLeaderHint(hint);
    }
    return PeerAnswer.newBuilder().setId(id).setFailure(told).build();
  }

  public static RaftFailure failure(PeerFailure failure) {
    String hint = failure.getLeaderHint().isEmpty() ? null : failure.getLeaderHint();
    return switch (failure.getKind()) {
      case NOT_LEADER -> RaftFailure.notLeader(hint);
      case UNAVAILABLE ->
          RaftFailure.unavailable(
              "The leader is overloaded or unavailable and rejected the request");
      case UNKNOWN_OUTCOME, KIND_UNSPECIFIED, UNRECOGNIZED ->
          RaftFailure.unknown("The leader was lost");
    };
  }
}
