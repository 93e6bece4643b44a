package io.tern.testmode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.FreePorts;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Tern;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sqs.SqsClient;

/** How a node in test mode starts and ends, and which nodes cannot be in test mode. */
@Tag("clients")
class TestModeProcessTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "--access=closed, without authentication",
    "--access=log, without authentication",
    "--root-access-key=AKIAROOT --root-secret-key=secret, without authentication",
    "--cluster=n1/a=127.0.0.1:1:2, for a single node",
    "--cluster-dns=localhost, for a single node"
  })
  void authenticationAndPeersAreRefused(String options, String reason) throws Exception {
    assertThat(TestNode.exitCode(TestNode.serve(folder, options.split(" ", -1)).start()))
        .isEqualTo(2);
    assertThat(TestNode.log(folder)).content().contains("--test-mode", reason);
    assertThat(TestNode.dataDirectories(folder)).isEmpty();
  }

  @Test
  void asInAContainerGivenPortsWinAndRealDataIsLeftAlone() throws Exception {
    Path real = Files.createDirectory(folder.resolve("data"));
    Path marks = Files.writeString(real.resolve("node.properties"), "precious");
    List<Integer> ports = FreePorts.find(2);
    ProcessBuilder command = TestNode.serve(folder, "--data", real.toString());
    command.command().remove("--test-mode");
    command
        .environment()
        .putAll(
            Map.of(
                "TERN_TEST_MODE",
                "true",
                "TERN_PORT",
                ports.get(0).toString(),
                "TERN_PEER_PORT",
                ports.get(1).toString()));

    try (TestNode node = new TestNode(folder, command);
        SqsClient sqs = node.client(SqsClient.builder())) {
      assertThat(node.ready().get("port").asInt()).isEqualTo(ports.get(0));
      assertThat(node.ready().get("pid").asLong()).isEqualTo(node.process().pid());
      String url = sqs.createQueue(queue -> queue.queueName("again")).queueUrl();
      sqs.purgeQueue(queue -> queue.queueUrl(url));
      sqs.purgeQueue(queue -> queue.queueUrl(url));
      assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), ports.get(1)).close())
          .as("no other node can greet it")
          .isInstanceOf(ConnectException.class);

      node.process().toHandle().destroy();
      assertThat(TestNode.exitCode(node.process())).isEqualTo(143);
      assertThat(node.process().inputReader(StandardCharsets.UTF_8).lines()).isEmpty();
    }
    assertThat(TestNode.dataDirectories(folder)).isEmpty();
    assertThat(real.toFile().list()).containsExactly("node.properties");
    assertThat(marks).hasContent("precious");
  }

  @Test
  void theNodeEndsWhenTheProcessThatHoldsItsInputIsKilled() throws Exception {
    List<Process> pipeline =
        ProcessBuilder.startPipeline(List.of(new ProcessBuilder("cat"), TestNode.serve(folder)));
    try {
      await()
          .atMost(TestNode.PATIENCE)
          .until(() -> pipeline.getLast().getInputStream().available() > 0);
      pipeline.getFirst().destroyForcibly();
      assertThat(TestNode.exitCode(pipeline.getLast())).isZero();
      assertThat(TestNode.dataDirectories(folder)).isEmpty();
    } finally {
      pipeline.forEach(Process::destroyForcibly);
    }
  }

  @Test
  void withoutTheSwitchTheCallsDoNotExist() throws Exception {
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("no-test-mode", 1));
        HttpClient http = HttpClient.newHttpClient()) {
      URI endpoint = cluster.endpoints().getFirst();
      for (String call :
          List.of(
              "POST /_tern/reset",
              "POST /_tern/clock/advance?by=1s",
              "GET /_tern/sms",
              "GET /_aws/sqs/messages")) {
        String[] words = call.split(" ", -1);
        HttpRequest request =
            HttpRequest.newBuilder(endpoint.resolve(words[1]))
                .method(words[0], HttpRequest.BodyPublishers.noBody())
                .build();
        assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
            .as(call)
            .isEqualTo(404);
      }
      assertThat(new Tern(Map.of("TERN_URL", endpoint.toString())).run("test", "reset").err())
          .contains("is not a node in test mode");
    }
  }
}
