package io.tern.chaos.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.setup.Checkout;
import io.tern.setup.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Clients of boto3 that try every call once: the process of python/steady.py. */
final class SteadyClients implements AutoCloseable {
  private static final Duration GO_ON_WITHIN = Duration.ofSeconds(60);
  private static final long END_WITHIN_SECONDS = 60;

  private final Process process;
  private final Path log;

  private SteadyClients(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  static SteadyClients start(URI endpoint) {
    Path scripts = Checkout.tests("clients");
    try {
      Path folder = Files.createDirectories(Checkout.tests("target", "clients"));
      Path log = Files.createTempFile(folder, "steady-", ".log");
      Process process =
          new ProcessBuilder(Programs.python(), "python/steady.py", endpoint.toString())
              .directory(scripts.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      return new SteadyClients(process, log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until they have had some more successful calls. */
  void awaitCalls() {
    long before = hundreds();
    await("clients go on")
        .atMost(GO_ON_WITHIN)
        .until(() -> !process.isAlive() || hundreds() > before + 1);
  }

  /** Ends them; fails if a call did. */
  void finish() throws IOException, InterruptedException {
    process.getOutputStream().close();
    assertThat(process.waitFor(END_WITHIN_SECONDS, TimeUnit.SECONDS)).as("clients end").isTrue();
    List<String> lines = Files.readAllLines(log);
    System.out.println("boto3 without retries: " + lines.getLast());
    assertThat(lines).noneMatch(line -> line.startsWith("failed"));
    assertThat(process.exitValue()).as(String.join("\n", lines)).isZero();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  private long hundreds() {
    try {
      return Files.readAllLines(log).stream().filter(line -> line.startsWith("calls")).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
