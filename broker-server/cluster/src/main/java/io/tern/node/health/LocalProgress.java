package io.tern.node.health;

import io.tern.node.raft.RaftProgress;
import io.tern.state.limits.HealthLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures for how long this node's disk and threads have made no progress. It only starts probes
 * and never waits for one. Times are those of the {@link Watchdog}'s rounds.
 */
final class LocalProgress {
  private static final String PROBE_FILE = "a small file";

  /** Work that is pending. It has made progress when its position changes. */
  private record Work(Symptom symptom, String subject, long position) {}

  /** A task that is repeated with a pause, one run at a time. */
  private static final class Probe {
    private final Symptom symptom;
    private final String subject;
    private final Supplier<CompletableFuture<Void>> task;
    private CompletableFuture<Void> run = CompletableFuture.completedFuture(null);
    private long beganMillis;
    private long busyMillis;

    Probe(Symptom symptom, String subject, Supplier<CompletableFuture<Void>> task) {
      this.symptom = symptom;
      this.subject = subject;
      this.task = task;
    }

    Optional<Problem> look(long nowMillis, long pauseMillis) {
      if (!run.isDone()) {
        busyMillis = nowMillis;
        return Optional.of(new Problem(symptom, subject, nowMillis - beganMillis));
      }
      if (nowMillis - busyMillis >= pauseMillis) {
        beganMillis = nowMillis;
        busyMillis = nowMillis;
        run = task.get();
      }
      return Optional.empty();
    }
  }

  private final List<Probe> threads = new CopyOnWriteArrayList<>();
  private final Probe disk;

  /** How long the last probes of the disk took, the newest last. */
  private final Deque<Long> diskMillis =
      new ConcurrentLinkedDeque<>(Collections.nCopies(HealthLimits.SLOW_PROBES, 0L));

  private Map<Work, Long> sinceMillis = Map.of();

  /**
   * @param probeDisk completes with the milliseconds that a small write took
   */
  LocalProgress(Supplier<CompletableFuture<Long>> probeDisk) {
    this.disk =
        new Probe(
            Symptom.STUCK_DISK,
            PROBE_FILE,
            () ->
                probeDisk
                    .get()
                    .thenAccept(millis -> {
                      diskMillis.addLast(millis);
                      diskMillis.removeFirst();
                    }));
  }

  /** From now on the task runs on that executor every second. Called from any thread. */
  void watch(Symptom symptom, String subject, Executor executor, Runnable task) {
    threads.add(
        new Probe(
            symptom,
            subject,
            () -> CompletableFuture.completedFuture(null).thenRunAsync(task, executor)));
  }

  /**
   * @param closely whether some node is delayed, so that disks have to be compared
   */
  List<Problem> look(List<RaftProgress.Sample> replicas, boolean closely, long nowMillis) {
    Map<Work, Long> before = sinceMillis;
    sinceMillis =
        replicas.stream()
            .flatMap(LocalProgress::pending)
            .collect(Collectors.toMap(work -> work, work -> before.getOrDefault(work, nowMillis)));
    List<Problem> problems = new ArrayList<>();
    sinceMillis.forEach((work, since) ->
        problems.add(new Problem(work.symptom(), work.subject(), nowMillis - since)));
    threads.forEach(
        probe -> probe.look(nowMillis, HealthLimits.PROBE_MILLIS).ifPresent(problems::add));
    disk.look(nowMillis, closely ? HealthLimits.PROBE_MILLIS : HealthLimits.DISK_PROBE_MILLIS)
        .ifPresent(problems::add);
    problems.add(new Problem(Symptom.SLOW_DISK, PROBE_FILE, Collections.min(diskMillis)));
    return problems;
  }

  long lastDiskProbeMillis() {
    return diskMillis.getLast();
  }

  private static Stream<Work> pending(RaftProgress.Sample replica) {
    Stream.Builder<Work> pending = Stream.builder();
    int number = replica.partition().number();
    Long write = replica.write();
    if (write != null) {
      pending.add(new Work(Symptom.STUCK_DISK, "the log of partition " + number, write));
    }
    if (replica.isApplying()) {
      pending.add(
          new Work(
              Symptom.STUCK_WORKER,
              "the apply thread of partition " + number,
              replica.appliedIndex()));
    }
    return pending.build();
  }
}
