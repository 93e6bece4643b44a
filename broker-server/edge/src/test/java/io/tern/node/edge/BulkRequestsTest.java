package io.tern.node.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.api.OperationHandlers;
import io.tern.proto.kinesis.PutRecordRequest;
import io.tern.proto.kinesis.PutRecordResult;
import io.tern.state.limits.ConnectionLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Large writes wait for each other, but small requests do not wait for them. */
class BulkRequestsTest {
  private static final int LARGE = 2 * ConnectionLimits.SMALL_REQUEST_BYTES;
  private static final int TIMEOUT_SECONDS = 60;

  private final Vertx vertx = Vertx.vertx();

  /** One connection, so that the server sees all requests and resets in their order. */
  private final HttpClient client =
      vertx.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false));

  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final RawEndpoint endpoint = new RawEndpoint(handlers());

  BulkRequestsTest() throws IOException {}

  @AfterEach
  void stop() {
    released.complete(true);
    vertx.close().await();
    endpoint.close();
  }

  @Test
  void aWaitingWriteIsDroppedWhenItsClientLeaves() throws TimeoutException {
    send("slow", LARGE);
    HttpClientRequest abandoned = send("abandoned", LARGE);
    call("small", 4);
    await(abandoned.reset());
    call("small", 4);
    released.complete(true);
    call("last", LARGE);

    assertThat(handled).containsExactly("small", "small", "slow", "last");
  }

  private OperationHandlers handlers() {
    OperationHandlers kinesis = new OperationHandlers("kinesis");
    kinesis.add(
        "PutRecord",
        PutRecordRequest.class,
        (_, put) -> {
          if (put.getPartitionKey().equals("slow")) {
            released.join();
          }
          handled.add(put.getPartitionKey());
          return CompletableFuture.completedFuture(PutRecordResult.getDefaultInstance());
        });
    return kinesis;
  }

  private void call(String key, int characters) throws TimeoutException {
    assertThat(await(send(key, characters).response()).statusCode()).isEqualTo(200);
  }

  private HttpClientRequest send(String key, int characters) throws TimeoutException {
    HttpClientRequest request =
        await(client.request(HttpMethod.POST, endpoint.port(), "127.0.0.1", "/"))
            .putHeader("content-type", "application/x-amz-json-1.1")
            .putHeader("x-amz-target", "Kinesis_20131202.PutRecord");
    await(
        request.end(
            "{\"PartitionKey\":\"%s\",\"Data\":\"%s\"}".formatted(key, "A".repeat(characters))));
    return request;
  }

  private static <T> T await(Future<T> step) throws TimeoutException {
    return step.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
