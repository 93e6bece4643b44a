package io.tern.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

/** Keeps a fixed number of {@link Worker} processes busy until no class of its batches waits. */
final class WorkerPool {
  /** Tests have this many ranges of ports, and choose one by the number of their slot. */
  static final int MAX_SLOTS = 4;

  /** Ends the attempts for a batch whose JVM keeps failing. */
  private static final int MAX_STARTS = 2 * MAX_SLOTS;

  private final Map<Batch, Integer> starts = new LinkedHashMap<>();
  private final List<String> jvmOptions;
  private final String commit;

  WorkerPool(List<Batch> batches, List<String> jvmOptions, String commit) {
    batches.forEach(batch -> starts.put(batch, 0));
    this.jvmOptions = jvmOptions;
    this.commit = commit;
  }

  void run(int slots) throws IOException, InterruptedException {
    BlockingQueue<Integer> free = new LinkedBlockingQueue<>();
    IntStream.rangeClosed(1, slots).forEach(free::add);
    int retired = 0;
    while (retired < slots) {
      int slot = free.take();
      Optional<Batch> next = next();
      if (next.isPresent()) {
        var _ = start(next.get(), slot).onExit().thenRun(() -> free.add(slot));
      } else {
        retired++;
      }
    }
  }

  /**
   * Every batch gets one JVM before any gets a second. The largest go first, after the lint, which
   * is one long class that other JVMs could not help with at the end.
   */
  private Optional<Batch> next() {
    return starts.entrySet().stream()
        .filter(batch -> batch.getValue() < Math.min(MAX_STARTS, batch.getKey().classes().size()))
        .filter(batch -> batch.getKey().waitingClasses() > 0)
        .min(
            Map.Entry.<Batch, Integer>comparingByValue()
                .thenComparing(batch -> !batch.getKey().module().name().endsWith("/lint"))
                .thenComparingLong(batch -> -batch.getKey().waitingClasses()))
        .map(Map.Entry::getKey);
  }

  private Process start(Batch batch, int slot) throws IOException {
    starts.merge(batch, 1, Integer::sum);
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(batch.jvmOptions());
    line.add("-Dtern.test.fork=" + slot);
    line.addAll(jvmOptions);
    line.addAll(List.of(Worker.class.getName(), batch.folder().toString(), commit, batch.tags()));
    batch.classes().forEach((name, methods) -> line.add(name + "#" + methods));
    return new ProcessBuilder(line)
        .directory(batch.module().workingDirectory().toFile())
        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }
}
