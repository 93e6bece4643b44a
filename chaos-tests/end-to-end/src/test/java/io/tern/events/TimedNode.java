package io.tern.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.recording.RecordingServer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A node in test mode, with a web server as its functions and its bucket. */
final class TimedNode implements AutoCloseable {
  final RecordingServer server = RecordingServer.concurrent();
  final Queue<String> calls = new ConcurrentLinkedQueue<>();
  private final TernCluster cluster =
      TernCluster.start(
          ClusterSpec.ofNodes("timed", 1)
              .partitions(3)
              .heap("256m")
              .deliversToLoopback()
              .leavesAtOnce()
              .withFlags(
                  "--test-mode",
                  "--lambda-url=" + server.url(),
                  "--firehose-store=" + server.url(),
                  "--firehose-store-buckets=lake",
                  "--delivery-access-key=node",
                  "--delivery-secret-key=node"));
  final URI endpoint = cluster.endpoints().getFirst();
  final EventClients aws = EventClients.of(endpoint, AwsClients.key("test"));
  final AlarmClients watch = AlarmClients.of(endpoint, AwsClients.key("test"));
  private Duration ahead = Duration.ZERO;

  /** The function "dead" answers 503. */
  TimedNode() {
    server.handle(
        "/",
        exchange -> {
          calls.add(RecordingServer.bodyOf(exchange));
          RecordingServer.respond(
              exchange, exchange.getRequestURI().getPath().contains("dead") ? 503 : 200, "");
        });
  }

  Instant now() {
    return Instant.now().plus(ahead);
  }

  void advance(Duration time) {
    Tern.execute("test", "advance", time.toSeconds() + "s", "--url=" + endpoint).done();
    ahead = ahead.plus(time);
  }

  /** Advances to the start of the next minute. */
  void endMinute() {
    advance(Duration.ofSeconds(60 - now().getEpochSecond() % 60));
  }

  void reset() {
    Tern.execute("test", "reset", "--url=" + endpoint).done();
    calls.clear();
  }

  @CanIgnoreReturnValue
  String tern(String... words) {
    Outcome outcome = Tern.inProcess(cluster.grpcTargets().getFirst()).run(words);
    assertThat(outcome.exit()).as(outcome.err()).isZero();
    return outcome.out();
  }

  Path log() {
    return cluster.node(0).log();
  }

  void awaitMetric(String pattern) {
    await()
        .atMost(EventClients.WITHIN)
        .untilAsserted(() -> assertThat(cluster.node(0).metrics()).containsPattern(pattern));
  }

  @Override
  public void close() {
    aws.close();
    watch.close();
    cluster.close();
    server.close();
  }
}
