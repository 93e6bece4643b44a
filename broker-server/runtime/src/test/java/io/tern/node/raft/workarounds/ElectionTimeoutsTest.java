package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.node.raft.ratis.RatisNames;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.server.DivisionProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Ratis uses our election timeouts, and tells us why a term ended. */
class ElectionTimeoutsTest {
  private static final int DAY_MILLIS = 86_400_000;

  @TempDir Path folder;

  @Test
  void aLongTimeoutDelaysNeitherHeartbeatsNorTheFailoverFromAProcessThatEnded() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, 3, ElectionTimeoutsTest::patient, MachineFactory::real)) {
      cluster.startAll().write(TestNode::installQueue);
      cluster.untilEqual();
      TestNode lost = cluster.leader();
      DivisionProperties follower = timeoutsOf(cluster.running("n1"));
      assertThat(follower.minRpcTimeoutMs()).isEqualTo(DAY_MILLIS);
      assertThat(follower.maxRpcTimeoutMs()).isEqualTo(2 * DAY_MILLIS);

      cluster.stop(lost);

      DivisionProperties leader = timeoutsOf(cluster.leader());
      assertThat(leader.minRpcTimeoutMs()).isEqualTo(500);
      assertThat(leader.maxRpcTimeoutMs()).isEqualTo(2 * DAY_MILLIS);
    }
  }

  @Test
  void theLogSaysWhyATermEnded() throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    AppenderBase<ILoggingEvent> reader =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
          }
        };
    reader.start();
    Logger log = (Logger) LoggerFactory.getLogger(TermEndLog.class);
    log.addAppender(reader);
    TermEndLog termEnds = new TermEndLog();
    termEnds.start();
    log.getLoggerContext().addTurboFilter(termEnds);
    try (TestCluster cluster = TestCluster.of(folder, 2).startAll()) {
      cluster.followers(cluster.leader()).forEach(cluster::stop);

      TestCluster.until(() -> cluster.nodes().stream().noneMatch(TestNode::leads));

      assertThat(lines)
          .anyMatch(line ->
              line.matches("term ended partition=\\d+ term=\\d+ reason=no majority answered .*"));
    } finally {
      log.detachAppender(reader);
      log.getLoggerContext().getTurboFilterList().remove(termEnds);
    }
  }

  private static DivisionProperties timeoutsOf(TestNode node) throws Exception {
    return node.raft()
        .replica(TestNode.PARTITION)
        .getServer()
        .get()
        .getDivision(RatisNames.group(TestNode.PARTITION))
        .properties();
  }

  /** Only the first node stands for election because of a timeout. */
  private static RaftSettings patient(RaftSettings usual) {
    int timeoutMillis = usual.data().endsWith("n0") ? 500 : DAY_MILLIS;
    return new RaftSettings(
        usual.data(), 500, 1_000, 500, 1_000, 64 << 20, 600_000, usual.host(), timeoutMillis);
  }
}
