package io.tern.chaos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One Tern server as a real process: started, killed, stopped and started again with the same ports
 * and data. {@link TernCluster} makes them; the fault tests kill them.
 */
public final class NodeProcess {
  private static final Duration READY_WITHIN = Duration.ofMinutes(3);
  private static final Duration STOPS_WITHIN = Duration.ofSeconds(20);
  private static final int LOG_TAIL_LINES = 40;

  /** The key "test" with its secret, for the pages of closed clusters. */
  private static final String TEST_KEY = "Basic dGVzdDp0ZXN0";

  private final NodeAddress address;
  private List<String> command;
  private final Path log;
  private final HttpClient http;
  private @Nullable Process process;

  NodeProcess(NodeAddress address, List<String> command, Path log, HttpClient http) {
    this.address = address;
    this.command = List.copyOf(command);
    this.log = log;
    this.http = http;
  }

  public NodeAddress address() {
    return address;
  }

  /** Changes the command line of the next starts. */
  public void reconfigure(UnaryOperator<List<String>> change) {
    command = List.copyOf(change.apply(command));
  }

  /** Starts the process and returns at once. */
  public void start() {
    startWith("");
  }

  /** With more options of Java, as the launcher reads them from the environment. */
  void startWith(String javaOptions) {
    startIn(javaOptions.isEmpty() ? Map.of() : Map.of("JDK_JAVA_OPTIONS", javaOptions));
  }

  /** With these variables too, for this start only. */
  public void startIn(Map<String, String> environment) {
    if (isAlive()) {
      throw new IllegalStateException(address.nodeId() + " runs already");
    }
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
      builder.environment().putAll(environment);
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the node says that it serves; fails with the end of its log when it does not. */
  public void awaitReady() {
    try {
      await(address.nodeId() + " is ready")
          .atMost(READY_WITHIN)
          .pollInterval(Duration.ofMillis(200))
          .until(() -> !isAlive() || isReady());
    } catch (RuntimeException notReady) {
      throw new IllegalStateException(notReady.getMessage() + "\n" + logTail(), notReady);
    }
    if (!isAlive()) {
      throw new IllegalStateException(address.nodeId() + " died while starting\n" + logTail());
    }
  }

  public boolean isReady() {
    return passes("/health/ready");
  }

  /** What the readiness probe says. */
  public String readiness() {
    return get("/health/ready").body();
  }

  /** Whether that health check of the admin port succeeds. */
  public boolean passes(String path) {
    try {
      return get(path).statusCode() == 200;
    } catch (UncheckedIOException notListening) {
      return false;
    }
  }

  /** What the node says about itself, in Prometheus' text form. */
  public String metrics() {
    return get("/metrics").body();
  }

  /** The highest value among the series that begin with this text; 0 if there is none. */
  public double metric(String series) {
    return metrics()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .max()
        .orElse(0);
  }

  /** kill -9; returns when the process is gone. */
  public void kill() {
    Process running = running();
    running.destroyForcibly();
    awaitExit(running);
  }

  /** SIGSTOP while something is done: the node loses its leaderships and keeps its memory. */
  public void pausedFor(Runnable meanwhile) throws IOException, InterruptedException {
    signal("STOP");
    try {
      meanwhile.run();
    } finally {
      signal("CONT");
    }
  }

  private void signal(String name) throws IOException, InterruptedException {
    if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid()).start().waitFor() != 0) {
      throw new IllegalStateException(address.nodeId() + " takes no SIG" + name);
    }
  }

  /** What the node says of its replicas; empty while it cannot be asked. */
  public List<ReplicaState> replicas() {
    try {
      return ReplicaState.of(get("/replicas").body());
    } catch (UncheckedIOException notListening) {
      return List.of();
    }
  }

  /** Waits until the node, which may still be starting, has ended itself; returns the exit code. */
  public int awaitEnd() {
    Process running = running();
    await(address.nodeId() + " ends").atMost(READY_WITHIN).until(() -> !running.isAlive());
    awaitExit(running);
    return running.exitValue();
  }

  /** SIGTERM; returns the exit code. */
  public int stop() {
    Process running = running();
    running.destroy();
    awaitExit(running);
    return running.exitValue();
  }

  public boolean isAlive() {
    Process started = process;
    return started != null && started.isAlive();
  }

  public long pid() {
    return running().pid();
  }

  /** How much the process has worked, which tells how far a start has come. */
  public Duration processorTime() {
    return running().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Path of this node's log, kept after the test. */
  public Path log() {
    return log;
  }

  /**
   * Ends the process whatever its state; for the end of a suite, which waits for no farewell: all
   * the others end as well.
   */
  void end() {
    Process started = process;
    if (started != null && started.isAlive()) {
      started.destroyForcibly();
      awaitExit(started);
    }
  }

  private Process running() {
    Process started = process;
    if (started == null) {
      throw new IllegalStateException(address.nodeId() + " was never started");
    }
    return started;
  }

  private void awaitExit(Process running) {
    try {
      if (!running.waitFor(STOPS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException(address.nodeId() + " does not end\n" + logTail());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private HttpResponse<String> get(String path) {
    HttpRequest request =
        HttpRequest.newBuilder(address.admin(path))
            .header("Authorization", TEST_KEY)
            .timeout(Duration.ofSeconds(5))
            .build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private String logTail() {
    try {
      List<String> lines = new ArrayList<>(Files.readAllLines(log));
      int from = Math.max(0, lines.size() - LOG_TAIL_LINES);
      return "end of " + log + ":\n" + String.join("\n", lines.subList(from, lines.size()));
    } catch (IOException e) {
      return "no log at " + log;
    }
  }
}
