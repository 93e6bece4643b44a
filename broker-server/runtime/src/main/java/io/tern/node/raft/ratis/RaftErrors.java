package io.tern.node.raft.ratis;

import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftFailure.Kind;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReadIndexException;
import org.jspecify.annotations.Nullable;

/** Turns what Ratis throws or answers into a {@link RaftFailure}. */
public final class RaftErrors {

  private RaftErrors() {}

  /** Of an entry; what is known of it decides, not the name of the exception. */
  public static RaftFailure ofEntry(boolean mayBeInLog, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : RaftFailure.causeOf(failure);
    if (mayBeInLog) {
      return new RaftFailure(
          Kind.UNKNOWN,
          leader(cause),
          "The entry may already be in the log, but the request failed: " + text(cause),
          cause);
    }
    return isAboutLeadership(cause)
        ? new RaftFailure(Kind.NOT_LEADER, leader(cause), text(cause), cause)
        : new RaftFailure(Kind.UNAVAILABLE, null, text(cause), cause);
  }

  /** Of anything that puts nothing into the log. */
  public static RaftFailure ofCall(@Nullable Throwable failure) {
    return ofEntry(false, failure);
  }

  /** What the reply says went wrong, or null. */
  public static @Nullable Throwable in(
      @Nullable RaftClientReply reply, @Nullable Throwable failure) {
    if (failure != null) {
      return failure;
    }
    if (reply == null) {
      return new IllegalStateException("Ratis gave no reply");
    }
    if (reply.getException() != null) {
      return reply.getException();
    }
    return reply.isSuccess() ? null : new IllegalStateException("Ratis replied: " + reply);
  }

  /** Ends as the call did, with nothing or with a {@link RaftFailure}. */
  public static CompletableFuture<Void> succeeded(CompletableFuture<RaftClientReply> replying) {
    return replying
        .handle(RaftErrors::in)
        .thenCompose(failure ->
            failure == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(ofCall(failure)));
  }

  /** Whether a transfer ended without Ratis noting so; after a timeout it does. */
  public static boolean isStillSteppingDown(Throwable failure) {
    String text = text(RaftFailure.causeOf(failure));
    return text.contains("COMPLETED_EXCEPTIONALLY")
        || text.contains("NULL_FOLLOWER")
        || text.contains("NULL_LOG_APPENDER");
  }

  private static boolean isAboutLeadership(@Nullable Throwable cause) {
    return cause instanceof NotLeaderException
        || cause instanceof LeaderNotReadyException
        || cause instanceof ReadIndexException
        || cause instanceof LeaderSteppingDownException;
  }

  private static @Nullable String leader(@Nullable Throwable cause) {
    if (cause instanceof NotLeaderException notLeader) {
      RaftPeer suggested = notLeader.getSuggestedLeader();
      return suggested == null ? null : suggested.getId().toString();
    }
    return null;
  }

  private static String text(@Nullable Throwable cause) {
    return cause == null ? "no reason given" : cause.toString();
  }
}
