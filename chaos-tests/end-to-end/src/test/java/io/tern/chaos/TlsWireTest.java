package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.tern.client.ClusterTrust;
import io.tern.clients.Front;
import io.tern.node.tls.Certificates;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.User;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * What crosses the network, as relays record it. Each node listens on 127.0.0.1 and has a hosts
 * file by which the others are on 127.0.0.2, where the relays are.
 */
@Tag("security")
class TlsWireTest {
  private static final String BODY = "b7Qx2LmZ9vKd4TfW";
  private static final String SECRET = "s3Hn8RcY5pJu1GeA";
  private static final Duration WITHIN = Duration.ofMinutes(2);

  private final List<Front> relays = new ArrayList<>();
  private final Map<ByteArrayOutputStream, String> records = new ConcurrentHashMap<>();

  @AfterEach
  void closeRelays() {
    relays.forEach(Front::close);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void markersAreFoundWithoutTlsOnly(boolean isTls, @TempDir Path folder) {
    TlsFiles files = TlsFiles.make(folder, 1);
    ClusterSpec spec = ClusterSpec.ofNodes("tls-wire", 3).partitions(1).withFlags("--access=open");
    try (TernCluster cluster =
        TernCluster.startAfter(
            isTls ? spec.withFlags(files.flags("require", "required")) : spec,
            all -> all.nodes().forEach(node -> divert(node, files)))) {
      cluster.nodes().forEach(node -> use(node.address(), files, isTls));
      assertThat(records.values()).contains("http", "grpc", "peer", "raft");
      assertThat(portsWith(BODY))
          .isEqualTo(isTls ? Set.of() : Set.of("http", "grpc", "peer", "raft"));
      assertThat(portsWith(SECRET).isEmpty()).isEqualTo(isTls);

      NodeProcess damaged = cluster.node(2);
      damaged.kill();
      new DataFiles(cluster.dataOf(damaged)).rotVote(1);
      records.keySet().forEach(ByteArrayOutputStream::reset);
      damaged.start();
      await()
          .atMost(WITHIN)
          .untilAsserted(
              () -> assertThat(damaged.log()).content().contains("Partition 1 is healed"));
      assertThat(portsWith(BODY))
          .as("in the checkpoint")
          .matches(ports -> isTls ? ports.isEmpty() : ports.contains("peer"));
    }
  }

  @Test
  void nodesSayNothingToAnotherCertificateAtTheAddressOfANode(@TempDir Path folder)
      throws Exception {
    TlsFiles files = TlsFiles.make(folder, 1);
    files.issue("web", "localhost,IP:127.0.0.1", "rsa:2048");
    try (TernCluster cluster =
        TernCluster.start(
            ClusterSpec.ofNodes("tls-called", 3).withFlags(files.flags("require", "required")))) {
      NodeAddress gone = cluster.node(2).address();
      cluster.node(2).kill();
      for (int port : List.of(gone.peerPort(), gone.raftPort())) {
        assertThatThrownBy(() -> answer(port, files.pair("web")))
            .isInstanceOfAny(SSLException.class, SocketException.class);
        assertThat(answer(port, files.pair("node"))).isEqualTo("PRI");
      }
    }
  }

  /** The first bytes of the next node that calls. */
  private static String answer(int port, Certificates shown) throws IOException {
    try (ServerSocket door =
        shown
            .context()
            .getServerSocketFactory()
            .createServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      door.setSoTimeout((int) WITHIN.toMillis());
      try (SSLSocket caller = (SSLSocket) door.accept()) {
        caller.setSoTimeout((int) WITHIN.toMillis());
        caller.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
        return new String(caller.getInputStream().readNBytes(3), StandardCharsets.US_ASCII);
      }
    }
  }

  private void use(NodeAddress node, TlsFiles files, boolean isTls) {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    URI http = relay("http", any, node.port());
    String grpc = "localhost:" + relay("grpc", any, node.grpcPort()).getPort();
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(
                grpc,
                isTls
                    ? ClusterTrust.credentials(
                        ClusterTrust.read(files.file("ca.crt")), List.of(grpc))
                    : InsecureChannelCredentials.create())
            .build();
    try (SqsClient sqs = files.sqs(isTls ? TlsFiles.https(http.getPort()) : http)) {
      String url = sqs.createQueue(r -> r.queueName("wire")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody(BODY));
      var _ =
          SqsGrpc.newBlockingStub(channel)
              .sendMessage(
                  SendMessageRequest.newBuilder().setQueueUrl(url).setMessageBody(BODY).build());
      assertThat(sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(10)).messages())
          .hasSize(1);
      Declaration.Builder declared =
          Declaration.newBuilder()
              .addUsers(User.newBuilder().setName("shop"))
              .addKeys(AccessKey.newBuilder().setId("shop").setUser("shop").setSecret(SECRET));
      await()
          .atMost(WITHIN)
          .ignoreExceptions()
          .until(() ->
              AccessGrpc.newBlockingStub(channel)
                  .applyAccess(ApplyAccessRequest.newBuilder().setDeclaration(declared).build())
                  .isInitialized());
    } finally {
      channel.shutdownNow();
    }
  }

  private void divert(NodeProcess node, TlsFiles files) {
    NodeAddress own = node.address();
    InetAddress beside = InetAddress.ofLiteral("127.0.0.2");
    relay("peer", new InetSocketAddress(beside, own.peerPort()), own.peerPort());
    relay("raft", new InetSocketAddress(beside, own.raftPort()), own.raftPort());
    files.write(
        own.nodeId(),
        "127.0.0.1 localhost "
            + own.nodeId()
            + "\n127.0.0.2 n1 n2 n3\n".replace(" " + own.nodeId(), ""));
    node.reconfigure(line -> {
      List<String> changed = new ArrayList<>(line);
      changed.replaceAll(word -> word.replaceAll("(n\\d)(/zone-.)=127.0.0.1", "$1$2=$1"));
      changed.add(1, "-Djdk.net.hosts.file=" + files.file(own.nodeId()));
      return changed;
    });
  }

  private URI relay(String kind, InetSocketAddress at, int port) {
    relays.add(
        Front.open(
            at,
            () -> List.of(port),
            () -> {
              ByteArrayOutputStream record = new ByteArrayOutputStream();
              records.put(record, kind);
              return record;
            }));
    return relays.getLast().endpoint();
  }

  private Set<String> portsWith(String marker) {
    return records.entrySet().stream()
        .filter(record -> record.getKey().toString(StandardCharsets.ISO_8859_1).contains(marker))
        .map(Map.Entry::getValue)
        .collect(Collectors.toSet());
  }
}
