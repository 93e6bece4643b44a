package io.tern.node.raft.workarounds;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Keeps out of the log what Ratis says of each message that reaches a partition before it is open,
 * or after it is closed: a stack trace for each, at every restart. Nothing is lost with it: the
 * sender tries again, and a partition that closes while the node runs ends the process. Named in
 * {@link io.tern.node.LogConfigurator}.
 */
public final class ClosedPartitionFilter extends Filter<ILoggingEvent> {
  private static final String NOT_OPEN =
      "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

  @Override
  public FilterReply decide(ILoggingEvent event) {
    IThrowableProxy thrown = event.getThrowableProxy();
    return thrown != null
            && NOT_OPEN.equals(thrown.getClassName())
            && event.getLoggerName().startsWith("org.apache.ratis.")
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
