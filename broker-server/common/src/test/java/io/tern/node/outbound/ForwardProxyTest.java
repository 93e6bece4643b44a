package io.tern.node.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.node.config.ProxyConfig;
import io.tern.protocols.policy.Cidr;
import io.tern.recording.RecordingServer;
import io.tern.recording.TunnelProxy;
import io.tern.state.Bytes;
import io.tern.state.limits.DeliveryLimits;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a proxy is asked for, and what it never is. Every name means loopback here. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForwardProxyTest {
  private static final String HOST = "hooks.shop.example";
  private static final List<Cidr> LOOPBACK = List.of(Cidr.parse("127.0.0.1"));

  private final Vertx vertx = Vertx.vertx();
  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<String> lookups = new CopyOnWriteArrayList<>();
  private TestCertificate certificate = new TestCertificate(Path.of(""), Path.of(""));
  private Path folder = Path.of("");

  @BeforeAll
  void makeCertificate(@TempDir Path temporary) throws Exception {
    folder = temporary;
    certificate = TestCertificate.make(folder, HOST);
  }

  @AfterEach
  void closeAll() throws Exception {
    lookups.clear();
    while (!open.isEmpty()) {
      open.removeLast().close();
    }
  }

  @AfterAll
  void stop() {
    vertx.close().await();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void aSubscriberIsAskedForByItsJudgedAddressAndTheOperatorsHostByName(
      boolean isSecure, boolean isTrusted) throws Exception {
    TunnelProxy proxy = kept(new TunnelProxy("a:b"));
    WebAddress address = receiver(isSecure);
    Egress egress = egress(LOOPBACK, config(proxy, proxy.authorization(), List.of(), List.of()));

    for (int i = 0; i < 2; i++) {
      assertThat(post(egress, address, isTrusted)).isEqualTo(delivered(address));
    }

    assertThat(proxy.requests())
        .containsOnly("CONNECT " + (isTrusted ? HOST : "127.0.0.1") + ":" + address.port());
    assertThat(lookups).hasSize(isTrusted ? 0 : 2);
    await().until(() -> proxy.open() == 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theProxyIsNotAskedForAPrivateAddress(boolean isSecure) throws Exception {
    TunnelProxy proxy = kept(new TunnelProxy("a:b"));
    Egress egress = egress(List.of(), config(proxy, proxy.authorization(), List.of(), List.of()));

    assertThat(post(egress, receiver(isSecure), false)).isInstanceOf(Outcome.Forbidden.class);
    assertThat(proxy.requests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "shop.example, ::1, true, 0",
    "hooks.shop.example, ::1, false, 0",
    "other.example, 127.0.0.0/8, false, 0",
    "op.example, ::1, false, 1",
    "other.example, 127.0.0.0/8, true, 1"
  })
  void listedHostsBypassIt(String domain, String range, boolean isTrusted, int tunnels)
      throws Exception {
    TunnelProxy proxy = kept(new TunnelProxy("a:b"));
    WebAddress address = receiver(false);
    ProxyConfig config =
        config(proxy, proxy.authorization(), List.of(domain), List.of(Cidr.parse(range)));

    assertThat(post(egress(LOOPBACK, config), address, isTrusted)).isEqualTo(delivered(address));
    assertThat(proxy.requests()).hasSize(tunnels);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itsRefusalAndItsOutageAreThisNodesFailure(boolean isSecure) throws Exception {
    TunnelProxy proxy = kept(new TunnelProxy("a:b"));
    Egress egress = egress(LOOPBACK, config(proxy, "Basic d3Jvbmc=", List.of(), List.of()));

    Outcome outcome = post(egress, receiver(isSecure), false);

    assertThat(outcome).isInstanceOf(Outcome.Blocked.class);
    assertThat(outcome.toString())
        .contains("no connection through the proxy", "407")
        .doesNotContain("d3Jvbmc");

    proxy.close();
    assertThat(post(egress, receiver(isSecure), false)).isInstanceOf(Outcome.Blocked.class);
  }

  @Test
  void theCertificateMustHaveTheReceiversName() throws Exception {
    TunnelProxy proxy = kept(new TunnelProxy("a:b"));
    Egress egress = egress(LOOPBACK, config(proxy, proxy.authorization(), List.of(), List.of()));
    WebAddress other = new WebAddress(true, "other.example", receiver(true).port(), "/in", "");

    assertThat(post(egress, other, false)).isInstanceOf(Outcome.Retry.class);
    assertThat(proxy.requests()).hasSize(1);
  }

  @Test
  void theProxyItselfMayHaveTls() throws Exception {
    TestCertificate own = TestCertificate.make(folder, "localhost");
    TunnelProxy proxy = kept(new TunnelProxy("a:b", own.serverContext().getServerSocketFactory()));
    ProxyConfig config =
        new ProxyConfig(
            true, "localhost", proxy.port(), proxy.authorization(), List.of(), List.of());
    Path both =
        Files.writeString(
            folder.resolve("both.pem"),
            Files.readString(own.pem()) + Files.readString(certificate.pem()));

    assertThat(post(egress(LOOPBACK, config), receiver(false), false))
        .isInstanceOf(Outcome.Retry.class);
    assertThat(proxy.requests()).isEmpty();
    for (WebAddress address : List.of(receiver(false), receiver(true))) {
      assertThat(post(egress(LOOPBACK, config, both), address, false))
          .isEqualTo(delivered(address));
    }
    assertThat(proxy.requests()).hasSize(2);
  }

  /** It answers with the request's target, its Host and its Proxy-Authorization. */
  private WebAddress receiver(boolean isSecure) throws Exception {
    RecordingServer server =
        kept(
            isSecure
                ? RecordingServer.start(certificate.serverContext())
                : RecordingServer.start());
    server.handle(
        "/in",
        exchange ->
            RecordingServer.respond(
                exchange,
                200,
                "%s %s %s"
                    .formatted(
                        exchange.getRequestURI(),
                        exchange.getRequestHeaders().get("Host"),
                        exchange.getRequestHeaders().get("Proxy-Authorization"))));
    return new WebAddress(isSecure, HOST, server.port(), "/in", "");
  }

  private static Outcome delivered(WebAddress address) {
    return new Outcome.Delivered(200, "/in [" + address.authority() + "] null");
  }

  private static ProxyConfig config(
      TunnelProxy proxy, String authorization, List<String> domains, List<Cidr> ranges) {
    return new ProxyConfig(false, "127.0.0.1", proxy.port(), authorization, domains, ranges);
  }

  private Egress egress(List<Cidr> allowed, ProxyConfig proxy) throws IOException {
    return egress(allowed, proxy, certificate.pem());
  }

  private Egress egress(List<Cidr> allowed, ProxyConfig proxy, Path trusted) throws IOException {
    return kept(
        new Egress(
            vertx,
            new EgressRules(allowed, proxy),
            TrustedCertificates.with(trusted),
            host -> {
              lookups.add(host);
              return new InetAddress[] {InetAddress.getLoopbackAddress()};
            },
            DeliveryLimits.EGRESS_EXCHANGES,
            60_000));
  }

  private static Outcome post(Egress egress, WebAddress address, boolean isTrusted) {
    return WebExchange.outcome(
        egress
            .exchange(new WebExchange.Request("POST", address, Map.of(), Bytes.EMPTY, isTrusted))
            .join());
  }

  private <T extends AutoCloseable> T kept(T resource) {
    open.add(resource);
    return resource;
  }
}
