package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.PartitionId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
      CatchUp catchUp = new CatchUp(() -> here, _ -> barrier, List.of(), timer);
      catchUp.begin();
      assertThat(catchUp.behind()).contains(ONE);
      here.clear();
      barrier.completeExceptionally(new IllegalStateException("not open here"));
      assertThat(catchUp.behind()).isEmpty();
    }
  }
}
