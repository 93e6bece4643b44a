package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Docker and Kubernetes give the address of a stopped node to the next one that starts. */
@Tag("system")
@Tag("cluster")
class ExchangedAddressesTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);

  private final List<NodeProcess> nodes = new ArrayList<>();

  @TempDir private Path folder = Path.of("");

  @AfterEach
  void endAll() {
    nodes.parallelStream().forEach(NodeProcess::end);
  }

  @Test
  void aNodeFindsTwoPeersThatReturnAtEachOthersAddress() throws IOException {
    resolve("127.0.0.11 n1.test", "127.0.0.12 n2.test", "127.0.0.13 n3.test");
    startThree();
    NodeProcess first = nodes.getFirst();
    try (SqsClient sqs = AwsClients.client(SqsClient.builder(), first.address().endpoint())) {
      String url = sqs.createQueue(r -> r.queueName("orders")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("tea"));

      nodes.get(1).kill();
      nodes.get(2).kill();
      resolve("127.0.0.11 n1.test", "127.0.0.12 n3.test");
      nodes.get(2).start();
      await()
          .atMost(WITHIN)
          .untilAsserted(
              () -> assertThat(first.log()).content().contains("called n2, but reached n3"));
      resolve("127.0.0.11 n1.test", "127.0.0.12 n3.test", "127.0.0.13 n2.test");
      nodes.get(1).start();
      nodes.forEach(NodeProcess::awaitReady);
      await().atMost(WITHIN).until(() -> first.metric("tern_nodes_reached") == 3);

      // The remaining majority needs both ports between n1 and n2.
      nodes.get(2).kill();
      await()
          .atMost(WITHIN)
          .ignoreExceptions()
          .until(() -> !sqs.receiveMessage(r -> r.queueUrl(url)).messages().isEmpty());
    }
  }

  /** All nodes have the same peer port and Raft port, as containers do. */
  private void startThree() {
    List<Integer> ports = FreePorts.find(11);
    List<NodeAddress> all =
        IntStream.rangeClosed(1, 3)
            .mapToObj(i ->
                new NodeAddress(
                    "n" + i,
                    "zone-" + i,
                    "127.0.0.1",
                    ports.get(1 + i),
                    ports.get(4 + i),
                    ports.get(0),
                    ports.get(1),
                    ports.get(7 + i)))
            .toList();
    List<String> flags =
        List.of(
            "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
            "--partitions=1",
            all.stream()
                .map(each -> each.movedTo(each.nodeId() + ".test").member())
                .collect(Collectors.joining(",", "--cluster=", "")));
    for (NodeAddress self : all) {
      nodes.add(
          new NodeProcess(
              self,
              ServerCommand.fromBuild().line(self, List.of(), folder.resolve(self.nodeId()), flags),
              folder.resolve(self.nodeId() + ".log"),
              HttpClient.newHttpClient()));
    }
    nodes.forEach(NodeProcess::start);
    nodes.forEach(NodeProcess::awaitReady);
  }

  private void resolve(String... lines) throws IOException {
    Path next =
        Files.writeString(
            folder.resolve("next"), "127.0.0.1 localhost\n" + String.join("\n", lines));
    Files.move(next, folder.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }
}
