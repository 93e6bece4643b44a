package io.tern.node.training;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The training outlasts an overloaded machine, and still notices a call that is wrong. */
class SignedCallsTest {
  @ParameterizedTest
  @CsvSource({
    "503 ServiceUnavailable;400 RequestThrottled;200 done, done",
    "503 ServiceUnavailable;409 EntityAlreadyExists, EntityAlreadyExists",
    "409 EntityAlreadyExists, failed",
    "500 InternalError;403 AccessDenied, failed"
  })
  void aCallIsRetriedAsAnSdkWould(String script, String outcome) throws IOException {
    Queue<String> answers = new ConcurrentLinkedQueue<>(List.of(script.split(";", -1)));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String[] answer = answers.remove().split(" ", -1);
            exchange.sendResponseHeaders(Integer.parseInt(answer[0]), 0);
            exchange.getResponseBody().write(answer[1].getBytes(UTF_8));
          }
        });
    server.start();
    try {
      assertThat(call("http://127.0.0.1:" + server.getAddress().getPort() + "/"))
          .isEqualTo(outcome);
      assertThat(answers).isEmpty();
    } finally {
      server.stop(0);
    }
  }

  private static String call(String url) {
    try {
      return new SignedCalls(
              url, new Credentials("key", "secret", "us-east-1", ""), WallClock.system())
          .form("iam", "CreateUser", "UserName=client");
    } catch (IOException _) {
      return "failed";
    }
  }
}
