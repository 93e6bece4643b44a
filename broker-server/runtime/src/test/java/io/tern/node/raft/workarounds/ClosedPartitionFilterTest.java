package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import io.tern.node.raft.RaftNode;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is kept out of the log, and that it is nothing else. */
class ClosedPartitionFilterTest {
  private final LoggerContext context = new LoggerContext();
  private final ClosedPartitionFilter filter = new ClosedPartitionFilter();

  @Test
  void onlyRatisSpeakingOfAClosedPartitionIsKeptOut() {
    Exception notReady = new ServerNotReadyException("n1 is not in [STARTING, RUNNING]");
    Class<?> ratis = RaftServer.Division.class;

    assertThat(decide(ratis, notReady)).isEqualTo(FilterReply.DENY);
    assertThat(decide(ratis, new IllegalStateException("broken"))).isEqualTo(FilterReply.NEUTRAL);
    assertThat(decide(ratis, null)).isEqualTo(FilterReply.NEUTRAL);
    assertThat(decide(RaftNode.class, notReady)).isEqualTo(FilterReply.NEUTRAL);
  }

  private FilterReply decide(Class<?> speaker, @Nullable Exception thrown) {
    Logger logger = context.getLogger(speaker);
    return filter.decide(
        new LoggingEvent("", logger, Level.ERROR, "Failed appendEntries", thrown, null));
  }
}
