package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.state.PartitionId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

/** What a node that has just started waits for before it calls itself ready. */
class CatchUpTest {
  private static final PartitionId ONE = new PartitionId(1);

  @Test
  void aReplicaThatIsMovedAwayIsNotWaitedFor() {
    Set<PartitionId> here = ConcurrentHashMap.newKeySet();
    here.add(ONE);
    CompletableFuture<Void> barrier = new CompletableFuture<>();
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      CatchUp catchUp = new CatchUp(() -> here, Optional::empty, _ -> barrier, List.of(), timer);
      catchUp.begin();
      assertThat(catchUp.problem()).contains("partition 1 catches up");
      here.clear();
      barrier.completeExceptionally(new IllegalStateException("not open here"));
      assertThat(catchUp.problem()).isEmpty();
    }
  }

  @Test
  void aReplacedDiskWaitsForItsReplicasAndThenForTheirData() {
    Set<PartitionId> here = new ConcurrentSkipListSet<>();
    CompletableFuture<Void> barrier = new CompletableFuture<>();
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      CatchUp catchUp =
          new CatchUp(
              () -> here,
              () -> Optional.of(ONE).filter(each -> !here.contains(each)),
              _ -> barrier,
              List.of(),
              timer);
      catchUp.begin();
      assertThat(catchUp.problem())
          .contains("partition 1 is rebuilding the replica of a lost disk");

      here.add(ONE);
      await().until(() -> catchUp.problem().equals(Optional.of("partition 1 catches up")));
      barrier.complete(null);
      await().until(() -> catchUp.problem().isEmpty());
    }
  }
}
