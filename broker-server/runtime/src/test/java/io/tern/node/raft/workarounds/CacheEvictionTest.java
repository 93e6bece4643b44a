package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AwaitToRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A log closes without the deadlock that {@link CacheEviction} avoids. */
class CacheEvictionTest {
  @TempDir Path folder;

  /** A node gets there when it is handed a partition while it stops: a new term fills the cache. */
  @Test
  @Timeout(30)
  void aLogClosesWhileItsEvictionThreadWaitsForTheLock() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 1).startAll()) {
      cluster.write(TestNode::installQueue);
      RaftLog log = cluster.leader().raft().division(TestNode.PARTITION).orElseThrow().getRaftLog();
      Object cache = RatisInternals.field(log, "cache");
      open(cache.getClass(), "maxCachedSegments").setInt(cache, -1);
      AwaitToRun eviction = (AwaitToRun) RatisInternals.field(log, "cacheEviction");
      var lock = (ReentrantReadWriteLock) open(RaftLogBase.class, "lock").get(log);

      Thread evicting;
      lock.writeLock().lock();
      try {
        TestCluster.until(() -> {
          eviction.signal();
          return waiting(eviction, lock).isPresent();
        });
        evicting = waiting(eviction, lock).orElseThrow();
        log.close();
        assertThat(Thread.interrupted()).as("the test's timeout ended a deadlock").isFalse();
      } finally {
        lock.writeLock().unlock();
      }

      TestCluster.until(() -> !evicting.isAlive());
    }
  }

  private static Optional<Thread> waiting(AwaitToRun eviction, ReentrantReadWriteLock lock) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(eviction.toString()))
        .filter(lock::hasQueuedThread)
        .findAny();
  }

  private static Field open(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
