package io.tern.testmode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ServerCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** A process of {@code tern serve --test-mode}, and its control calls. */
final class TestNode implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process process;
  private final JsonNode ready;

  /** Returns when the node is ready. */
  TestNode(Path folder, String... options) throws Exception {
    this(folder, serve(folder, options));
  }

  TestNode(Path folder, ProcessBuilder command) throws Exception {
    process = command.start();
    String line =
        CompletableFuture.supplyAsync(() ->
                process
                    .inputReader(UTF_8)
                    .lines()
                    .filter(each -> each.startsWith("{"))
                    .findFirst()
                    .orElse(""))
            .completeOnTimeout("", PATIENCE.toSeconds(), TimeUnit.SECONDS)
            .get();
    if (line.isEmpty()) {
      process.destroyForcibly();
      throw new IllegalStateException("no ready line:\n" + Files.readString(log(folder)));
    }
    ready = json(line);
  }

  /** The command of a node that keeps its log and its temporary files in that folder. */
  static ProcessBuilder serve(Path folder, String... options) {
    List<String> line = new ArrayList<>(ServerCommand.fromBuild().serve(List.of()));
    line.add(1, "-Djava.io.tmpdir=" + folder);
    line.addAll(List.of("--test-mode", "--stop-on-stdin-close"));
    line.addAll(List.of(options));
    return new ProcessBuilder(line).redirectError(log(folder).toFile());
  }

  static Path log(Path folder) {
    return folder.resolve("node.log");
  }

  static List<Path> dataDirectories(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().startsWith("tern-test-")).toList();
    }
  }

  JsonNode ready() {
    return ready;
  }

  Process process() {
    return process;
  }

  String endpoint() {
    return ready.get("endpoint").asText();
  }

  String queueUrl(String name) {
    return endpoint() + "/000000000000/" + name;
  }

  /** A client that does not retry, so that a test sees every error. */
  <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(B builder) {
    return client(builder, "");
  }

  <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(
      B builder, String path) {
    return AwsClients.at(builder, URI.create(endpoint() + path))
        .overrideConfiguration(given -> given.retryStrategy(AwsRetryStrategy.doNotRetry()))
        .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(PATIENCE))
        .build();
  }

  void reset() {
    control("POST", "reset");
  }

  @CanIgnoreReturnValue
  JsonNode advance(String duration) {
    return control("POST", "clock/advance?by=" + duration);
  }

  JsonNode peek(String queue) {
    return control("GET", "messages?queue=" + queue).get("messages");
  }

  @CanIgnoreReturnValue
  JsonNode control(String method, String call) {
    HttpResponse<String> answer = request(method, "/_tern/" + call);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return json(answer.body());
  }

  /**
   * @param headers names and values in turn
   */
  HttpResponse<String> request(String method, String path, String... headers) {
    return send(method, URI.create(endpoint() + path), headers);
  }

  HttpResponse<String> send(String method, URI address, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address)
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(PATIENCE);
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  /** Begins a long poll, and returns when it is waiting at the node. */
  CompletableFuture<List<Message>> longPoll(SqsClient sqs, String queue) {
    CompletableFuture<List<Message>> poll =
        CompletableFuture.supplyAsync(
            () ->
                sqs.receiveMessage(from -> from.queueUrl(queueUrl(queue)).waitTimeSeconds(20))
                    .messages(),
            Thread::startVirtualThread);
    URI metrics = URI.create("http://127.0.0.1:" + ready.get("adminPort") + "/metrics");
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(() ->
            poll.isDone()
                || send("GET", metrics)
                    .body()
                    .lines()
                    .anyMatch(line -> line.matches("tern_parked_polls(\\{.*})? 1(\\.0)?")));
    return poll;
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  /** Closes the node's standard input, and returns its exit code. */
  int stop() throws IOException {
    process.getOutputStream().close();
    return exitCode(process);
  }

  static int exitCode(Process process) {
    return process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join().exitValue();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    http.close();
  }
}
