package io.tern.chaos;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * A push and SMS gateway for numbered devices and messages. It has a single event loop and parses
 * no JSON, so that it takes little CPU time from the nodes.
 */
public final class PushGateway implements AutoCloseable {
  /** The device number of every text message. */
  static final int PHONE = -1;

  private static final String DEVICE = "device-";
  private static final String MESSAGE = "message-";

  /** Called on the event loop. */
  @FunctionalInterface
  public interface Handler {
    /** The gateway answers when this completes: with 200 for true, and 503 for false. */
    CompletableFuture<Boolean> accepts(int message, int device);
  }

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true));
  private final List<String> nodeFlags;

  /** The port 0 stands for any free one. */
  public PushGateway(String host, int port, Handler handler) {
    int bound =
        vertx
            .createHttpServer(
                new HttpServerOptions().setTcpNoDelay(true).setHttp2ClearTextEnabled(false))
            .requestHandler(
                request -> request.bodyHandler(body -> answer(request, body.toString(), handler)))
            .listen(port, host)
            .await()
            .actualPort();
    this.nodeFlags = nodeFlags(host, bound);
  }

  /** The options of nodes that deliver to a gateway at that address. */
  public static List<String> nodeFlags(String host, int port) {
    String url = "http://" + host + ":" + port;
    return List.of("--push-url=" + url + "/push", "--sms-url=" + url + "/sms");
  }

  ClusterSpec usedBy(ClusterSpec spec) {
    return spec.withFlags(nodeFlags.toArray(String[]::new));
  }

  /** About as long and as random as a token of Apple's. */
  public static String token(int device) {
    byte[] random = new byte[24];
    new SplittableRandom(device).nextBytes(random);
    return HexFormat.of().formatHex(random) + DEVICE + device + ":";
  }

  public static String text(int message) {
    return MESSAGE + message + ": hello";
  }

  private static void answer(HttpServerRequest request, String body, Handler handler) {
    int device = request.uri().equals("/sms") ? PHONE : numberAfter(DEVICE, body);
    var _ =
        handler
            .accepts(numberAfter(MESSAGE, body), device)
            .thenAccept(accepted -> request.response().setStatusCode(accepted ? 200 : 503).end());
  }

  private static int numberAfter(String prefix, String body) {
    int start = body.indexOf(prefix) + prefix.length();
    return Integer.parseInt(body, start, body.indexOf(':', start), 10);
  }

  @Override
  public void close() {
    vertx.close().await();
  }
}
