package io.tern.node.edge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tern.node.config.ConsoleConfig;
import io.tern.node.config.ConsoleMode;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.RequestMetrics;
import io.tern.node.tracing.Tracing;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.Limits;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sign-ins that are never finished do not keep others out of the console of a closed cluster. */
class ConsolePlacesTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<Socket> sockets = new ArrayList<>();
  private final int port = listen();

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    vertx.close().await();
  }

  @Test
  void theOldestUnfinishedSignInGivesWayAndTheOthersTimeOutSoon() throws IOException {
    List<BufferedReader> unfinished = new ArrayList<>();
    for (int i = 0; i < ConnectionLimits.CONSOLE_CALLS; i++) {
      BufferedReader answer = post("SignIn", "Expect: 100-continue\r\n\r\n");
      assertThat(answer.readLine()).contains(" 100 ");
      assertThat(answer.readLine()).isEmpty();
      unfinished.add(answer);
    }
    assertThat(post("GetSession", "\r\n{}").readLine()).contains(" 200 ");
    for (BufferedReader answer : unfinished) {
      assertThat(answer.readLine()).contains(" 408 ");
    }
  }

  @Test
  void aForwardedAddressThatIsNoneIsRefused() throws IOException {
    assertThat(post("SignIn", "X-Forwarded-For: unknown\r\n\r\n{}").readLine()).contains(" 403 ");
  }

  private BufferedReader post(String operation, String rest) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    sockets.add(socket);
    socket.setSoTimeout((int) Limits.EXCHANGE_MILLIS - 1_000);
    String request =
        "POST /console/api/"
            + operation
            + " HTTP/1.1\r\nHost: localhost\r\nOrigin: http://localhost\r\n"
            + "Content-Type: application/json\r\nContent-Length: 2\r\n"
            + rest;
    socket.getOutputStream().write(request.getBytes(US_ASCII));
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
  }

  private int listen() {
    ConsoleConfig console =
        new ConsoleConfig(ConsoleMode.READ_WRITE, ConsoleMode.READ_WRITE, List.of(), "");
    ConsolePages pages =
        new ConsolePages(
            vertx,
            new ConsolePages.Parts(
                RawEndpoint.config("127.0.0.1", 0, console, "", true),
                () -> true,
                () -> new HealthPages.Health(true, "ready"),
                new BodyBudget(WallClock.system(), Limits.REQUEST_BYTES_HELD),
                new RequestMetrics(new SimpleMeterRegistry(), Tracing.OFF),
                WallClock.system()));
    return vertx
        .createHttpServer(AwsEndpoint.options("127.0.0.1", 0))
        .requestHandler(pages::answer)
        .listen()
        .await()
        .actualPort();
  }
}
