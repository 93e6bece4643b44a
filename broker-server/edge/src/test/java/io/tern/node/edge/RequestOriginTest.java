package io.tern.node.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.TernConfig;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What queue URLs begin with, and whom the audit log names, with and without a proxy in front. */
class RequestOriginTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void aTrustedProxyTellsHowItsCallerCame() throws Exception {
    assertThat(
            origin(
                identity("", true),
                "X-Forwarded-Proto",
                "https, http",
                "X-Forwarded-Host",
                "queues.example.org, inner",
                "X-Forwarded-For",
                "forged",
                "X-Forwarded-For",
                "forged, 192.0.2.7"))
        .isEqualTo("https://queues.example.org 192.0.2.7");
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.7:51234, 192.0.2.7",
    "[2001:db8::7]:51234, 2001:db8::7",
    "[2001:db8::7], 2001:db8::7",
    "2001:db8::7, 2001:db8::7",
    "fe80::7%eth0, fe80::7",
    "::ffff:192.0.2.7, ::ffff:192.0.2.7",
    "192.0.2.256, unreadable",
    "192.0.2, unreadable",
    "cafe, unreadable",
    "unix:, unreadable"
  })
  void theForwardedAddressIsWithoutItsPort(String forwarded, String address) throws Exception {
    assertThat(origin(identity("", true), "X-Forwarded-For", forwarded)).endsWith(" " + address);
  }

  @ParameterizedTest
  @CsvSource({
    "q.example, 8443, q.example:8443",
    "[::1], 8443, [::1]:8443",
    "q.example:7443, 8443, q.example:7443",
    "q.example, 443, q.example",
    "q.example, 80, q.example",
    "q.example, 1/x, q.example"
  })
  void urlsHaveTheForwardedPort(String host, String port, String authority) throws Exception {
    assertThat(
            origin(
                identity("", true),
                "X-Forwarded-Proto",
                "https",
                "X-Forwarded-Host",
                host,
                "X-Forwarded-Port",
                port))
        .startsWith("https://" + authority + " ");
  }

  @Test
  void nobodyElseIsBelieved() throws Exception {
    String answer =
        origin(
            identity("", false),
            "X-Forwarded-Proto",
            "https",
            "X-Forwarded-Host",
            "a",
            "X-Forwarded-For",
            "192.0.2.7");
    assertThat(answer).matches("http://127\\.0\\.0\\.1:\\d+ 127\\.0\\.0\\.1");
  }

  @Test
  void aProxyMaySayNothing() throws Exception {
    assertThat(origin(identity("", true), "X-Forwarded-For", ""))
        .matches("http://127\\.0\\.0\\.1:\\d+ 127\\.0\\.0\\.1");
  }

  @Test
  void aChosenUrlStays() throws Exception {
    assertThat(origin(identity("https://chosen", true), "X-Forwarded-Host", "a"))
        .startsWith("https://chosen ");
  }

  @Test
  void eachRequestOfAConnectionHasItsOwnHeaders() throws Exception {
    assertThat(
            onOneConnection(
                false,
                "Host: a",
                "Host: b",
                "Host: b\r\nReferer: r",
                "Host: b",
                "Host: b\r\nUser-Agent: u"))
        .containsSubsequence(
            "http://a,,,", "http://b,,,", "http://b,,r,", "http://b,,,", "http://b,u,,");
    assertThat(
            onOneConnection(
                true,
                "Host: a\r\nX-Forwarded-For: 192.0.2.1",
                "Host: a\r\nX-Forwarded-For: 192.0.2.2"))
        .containsSubsequence("192.0.2.1", "192.0.2.2");
  }

  private String onOneConnection(boolean behindProxy, String... headers) throws Exception {
    HttpServer server =
        serve(
            identity("", behindProxy),
            from ->
                String.join(
                    ",",
                    from.baseUrl(),
                    from.origin().userAgent(),
                    from.origin().referer(),
                    from.origin().address()));
    String line = "GET / HTTP/1.1\r\n";
    String requests =
        line + String.join("\r\n\r\n" + line, headers) + "\r\nConnection: close\r\n\r\n";
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static TernConfig.Identity identity(String baseUrl, boolean behindProxy) {
    return new TernConfig.Identity("000000000000", "us-east-1", baseUrl, behindProxy);
  }

  private HttpServer serve(
      TernConfig.Identity identity, Function<RequestOrigin.Resolved, String> shown) {
    return vertx
        .createHttpServer()
        .requestHandler(request -> {
          var _ =
              request.response().end(shown.apply(new RequestOrigin(request, identity).resolve()));
        })
        .listen(0, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }

  private String origin(TernConfig.Identity identity, String... headers) throws Exception {
    HttpServer server = serve(identity, from -> from.baseUrl() + " " + from.origin().address());
    URI uri = URI.create("http://127.0.0.1:" + server.actualPort());
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(
              HttpRequest.newBuilder(uri).headers(headers).build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }
}
