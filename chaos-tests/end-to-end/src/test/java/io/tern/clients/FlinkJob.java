package io.tern.clients;

import static org.awaitility.Awaitility.await;

import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** A process of the Flink example, for {@link FlinkTest}. Its output is in target/clients. */
record FlinkJob(Process process, Path log) implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(6);
  private static final Pattern COMPLETED = Pattern.compile("Completed checkpoint (\\d+)");

  static FlinkJob start(String name, String command, Path javaHome, Path folder)
      throws IOException {
    Path log = Files.createDirectories(Checkout.tests("target", "clients")).resolve(name + ".log");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", "exec \"$0\"/bin/" + command, javaHome.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // A killed Flink leaves its temporary files behind.
    builder
        .environment()
        .put("JDK_JAVA_OPTIONS", "-Xmx1g -XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + folder);
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    return new FlinkJob(builder.start(), log);
  }

  String output() throws IOException {
    return Files.readString(log);
  }

  /** Waits for a checkpoint that began after this call. */
  void awaitCheckpoint() throws IOException {
    long underWay = newestCheckpoint() + 1;
    awaitThat("a checkpoint", () -> newestCheckpoint() > underWay);
  }

  /** Fails at once if the process ends. */
  void awaitThat(String what, Callable<Boolean> condition) {
    await(what + "; see " + log)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .failFast("Flink has ended; see " + log, () -> !process.isAlive())
        .until(condition);
  }

  /** As kill -9 does. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private long newestCheckpoint() throws IOException {
    return COMPLETED
        .matcher(output())
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .max()
        .orElse(0);
  }
}
