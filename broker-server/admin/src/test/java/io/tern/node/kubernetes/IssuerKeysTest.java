package io.tern.node.kubernetes;

import static io.tern.recording.RecordingServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.access.KeyLocation;
import io.tern.node.outbound.TestCertificate;
import io.tern.recording.RecordingServer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Fetching keys from an issuer on loopback whose certificate no public authority has signed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IssuerKeysTest {
  private final Map<String, String> pages = new ConcurrentHashMap<>();
  private RecordingServer server;
  private String issuer;
  private String ca;
  private IssuerKeys keys;

  @BeforeAll
  void start(@TempDir Path account) throws Exception {
    TestCertificate certificate = TestCertificate.make(account, "localhost");
    ca = Files.readString(certificate.pem());
    Files.writeString(account.resolve("ca.crt"), ca);
    Files.writeString(account.resolve("token"), "of-the-pod");
    server = RecordingServer.start(certificate.serverContext());
    server.handle(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String echo = path + " " + exchange.getRequestHeaders().getFirst("Authorization");
            respond(exchange, 200, pages.getOrDefault(path, echo));
          }
        });
    issuer = server.url();
    keys = new IssuerKeys(new ApiServer(URI.create(issuer), account));
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @BeforeEach
  void publishCorrectly() {
    publish(issuer, issuer + "/keys");
  }

  @Test
  void aPrivateAuthorityIsTrustedWhenTheProviderNamesIt() {
    assertThat(fetch(ca)).as("without the pod's token").isEqualTo("/keys null");
    assertThatThrownBy(() -> fetch("")).hasMessageContaining("SSLHandshakeException");
  }

  @Test
  void theOwnApiServerIsAskedWhateverTheIssuerIsCalled() {
    assertThat(keys.fetch(new KeyLocation(issuer + "/another", "", true)).join())
        .isEqualTo("/openid/v1/jwks Bearer of-the-pod");
  }

  @Test
  void aDiscoveryDocumentOfAnotherIssuerIsRefused() {
    publish(issuer + "/another", issuer + "/keys");
    assertThatThrownBy(() -> fetch(ca)).hasMessageContaining("does not name " + issuer);
  }

  @Test
  void anIssuerWithHttpsMustPublishItsKeysWithHttps() {
    publish(issuer, issuer.replace("https:", "http:") + "/keys");
    assertThatThrownBy(() -> fetch(ca)).hasMessageContaining("without https");
  }

  private void publish(String named, String keysAt) {
    pages.put(
        "/.well-known/openid-configuration",
        "{\"issuer\":\"%s\",\"jwks_uri\":\"%s\"}".formatted(named, keysAt));
  }

  private String fetch(String trusted) {
    return keys.fetch(new KeyLocation(issuer, trusted, false)).join();
  }
}
