package io.tern.node.raft.workarounds;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.tern.node.raft.ratis.RatisNames;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Logs why this node no longer leads a partition. Ratis gives the reason only in a line of its own
 * log, which is switched off, so this filter reads that line's arguments. Installed by {@link
 * io.tern.node.LogConfigurator}.
 */
public final class TermEndLog extends TurboFilter {
  private static final String ROLE_CHANGE = "{}: changes role from {} to {} at term {} for {}";
  private static final String VOTE_REQUEST = "candidate:";

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    if (ROLE_CHANGE.equals(format)
        && arguments != null
        && arguments[0] instanceof RaftGroupMemberId replica
        && String.valueOf(arguments[1]).contains(RaftPeerRole.LEADER.name())) {
      logger
          .getLoggerContext()
          .getLogger(TermEndLog.class)
          .info(
              "term ended partition={} term={} reason={}",
              RatisNames.partition(replica.getGroupId()).number(),
              arguments[3],
              explain(String.valueOf(arguments[4])));
    }
    return FilterReply.NEUTRAL;
  }

  private static String explain(String reason) {
    if (reason.startsWith(VOTE_REQUEST)) {
      return reason.substring(VOTE_REQUEST.length())
          + " began an election, after a handover or because it did not hear this node";
    }
    return switch (reason.replaceFirst("^StepDownReason:", "")) {
      case "LOST_MAJORITY_HEARTBEATS" -> "no majority answered within the election timeout";
      case "HIGHER_TERM" -> "another node is in a later term";
      case "APPEND_ENTRIES", "INSTALL_SNAPSHOT" -> "another node was elected meanwhile";
      case "JVM_PAUSE" -> "this process was paused for too long";
      case "FORCE" -> "this node stepped down on purpose";
      case "STATE_MACHINE_EXCEPTION" -> "an entry could not be appended to the log";
      default -> reason;
    };
  }
}
