package io.tern.node.links;

import io.tern.node.config.WallClock;
import io.tern.proto.links.LinkStatus;
import io.tern.proto.sqs.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What the lanes of one link have achieved and what hinders them. Any thread may use it. */
final class LinkHealth {
  /** A message that stays in the source, and when it was last seen. */
  private record HeldBack(String reason, long seenNanos) {}

  private final WallClock clock;
  private final Map<Thread, String> failures = new LinkedHashMap<>();
  private @Nullable HeldBack rejected;
  private @Nullable HeldBack looping;
  private long moved;
  private long backlog = -1;

  LinkHealth(WallClock clock) {
    this.clock = clock;
  }

  /** The calling lane cannot go on until it has {@link #recovered}. */
  synchronized void failed(String reason) {
    failures.put(Thread.currentThread(), reason);
  }

  synchronized void recovered() {
    failures.remove(Thread.currentThread());
  }

  synchronized void moved() {
    moved++;
  }

  synchronized void rejected(Message message, String reason) {
    rejected = new HeldBack(about(message) + " was rejected by " + reason, clock.monotonicNanos());
  }

  synchronized void looping(Message message) {
    looping =
        new HeldBack(
            about(message) + " has crossed this link before, so the links form a loop",
            clock.monotonicNanos());
  }

  /**
   * @param messages negative if they could not be counted
   */
  synchronized void counted(long messages) {
    backlog = messages;
  }

  synchronized LinkStatus.Builder status() {
    LinkStatus.Builder status = LinkStatus.newBuilder().setMoved(moved);
    if (backlog >= 0) {
      status.setBacklog(backlog);
    }
    if (!failures.isEmpty()) {
      return status
          .setState(LinkStatus.State.FAILING)
          .setProblem(failures.values().iterator().next());
    }
    if (looping != null && isRecent(looping)) {
      return status.setState(LinkStatus.State.LOOP).setProblem(looping.reason());
    }
    if (rejected != null && isRecent(rejected)) {
      return status.setState(LinkStatus.State.REJECTING).setProblem(rejected.reason());
    }
    return status.setState(LinkStatus.State.RUNNING);
  }

  private boolean isRecent(HeldBack message) {
    return clock.monotonicNanos() - message.seenNanos()
        < TimeUnit.MILLISECONDS.toNanos(LinkLimits.HELD_BACK_MILLIS);
  }

  /** A remote chooses the id, so it is quoted only if it looks like one. */
  private static String about(Message message) {
    String id = message.getMessageId();
    return id.matches("[\\w-]{1,100}") ? "message " + id : "a message";
  }
}
