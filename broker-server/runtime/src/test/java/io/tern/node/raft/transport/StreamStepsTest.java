package io.tern.node.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Where the steps of a stream run, and that they keep their order. */
class StreamStepsTest {
  private final StreamSteps steps = new StreamSteps();

  @Test
  void aQuickStepRunsWhereItComes() {
    List<Thread> threads = new ArrayList<>();

    steps.quick(() -> threads.add(Thread.currentThread()));

    assertThat(threads).containsExactly(Thread.currentThread());
  }

  @Test
  void aQuickStepDoesNotOvertakeASlowOne() {
    CompletableFuture<String> disk = new CompletableFuture<>();
    List<String> done = new CopyOnWriteArrayList<>();

    steps.slow(() -> done.add(disk.join()));
    steps.quick(() -> done.add("append"));
    disk.complete("new term");

    TestCluster.until(() -> done.size() == 2);
    assertThat(done).containsExactly("new term", "append");
  }
}
