package io.tern.node.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tern.node.api.OperationHandlers;
import io.tern.node.kinesis.KinesisProtocol;
import io.tern.proto.kinesis.PutRecordRequest;
import io.tern.proto.kinesis.PutRecordResult;
import io.tern.proto.kinesis.StreamRecord;
import io.tern.proto.kinesis.SubscribeToShardEvent;
import io.tern.proto.kinesis.SubscribeToShardRequest;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large requests and streaming answers on the AWS port, over both versions of HTTP. */
class LargeAndStreamedTest {
  private static final String SUBSCRIPTION =
      """
      {"ConsumerARN":"arn:aws:kinesis:r:000000000000:stream/s/consumer/c:1","ShardId":"%s",
       "StartingPosition":{"Type":"LATEST"}}\
      """;
  private static final Message EVENT =
      SubscribeToShardEvent.newBuilder()
          .addRecords(StreamRecord.newBuilder().setData(ByteString.copyFrom(new byte[100_000])))
          .build();

  private final Vertx clients = Vertx.vertx();
  private final List<Object> open = new ArrayList<>();
  private final CompletableFuture<ByteString> received = new CompletableFuture<>();
  private final CompletableFuture<Void> gone = new CompletableFuture<>();
  private final RawEndpoint endpoint = new RawEndpoint(handlers());

  LargeAndStreamedTest() throws IOException {}

  @AfterEach
  void stop() {
    clients.close().await();
    endpoint.close();
  }

  /** A stream has three events and then fails, unless its shard is called "endless". */
  private OperationHandlers handlers() {
    OperationHandlers kinesis = new OperationHandlers("kinesis");
    kinesis.add(
        "PutRecord",
        PutRecordRequest.class,
        (_, put) -> {
          received.complete(put.getData());
          return CompletableFuture.completedFuture(PutRecordResult.getDefaultInstance());
        });
    kinesis.addStreaming(
        "SubscribeToShard",
        SubscribeToShardRequest.class,
        (caller, request) -> {
          var _ = caller.gone().thenAccept(gone::complete);
          AtomicInteger sent = new AtomicInteger();
          return CompletableFuture.completedFuture(() -> {
            if (sent.incrementAndGet() > 3 && !request.getShardId().equals("endless")) {
              throw new TernException(ErrorCode.RESOURCE_NOT_FOUND, "No more.");
            }
            return CompletableFuture.completedFuture(Optional.of(EVENT));
          });
        });
    return kinesis.validated(new RequestConstraints(KinesisProtocol.wire().table()));
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void theLargestRecordArrives(HttpVersion version) throws TimeoutException {
    byte[] data = new byte[10 * 1_048_576];
    new Random(1).nextBytes(data);
    String body = "{\"Data\":\"" + Base64.getEncoder().encodeToString(data) + "\"}";

    assertThat(call(version, "PutRecord", body, LargeAndStreamedTest::whole)).isEqualTo("200 {}");
    assertThat(received.resultNow().equals(ByteString.copyFrom(data))).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void eventsAreFollowedByTheFailure(HttpVersion version) throws TimeoutException {
    String answer =
        call(version, "SubscribeToShard", SUBSCRIPTION.formatted("s"), LargeAndStreamedTest::whole);

    assertThat(answer.split("SubscribeToShardEvent", -1)).hasSize(4);
    assertThat(answer.substring(0, 100)).startsWith("200 ").contains("initial-response");
    assertThat(answer.substring(answer.length() - 200))
        .contains("ResourceNotFoundException", "No more.");
    assertThat(gone).isDone();
    assertThat(call(version, "SubscribeToShard", "{}", LargeAndStreamedTest::whole))
        .startsWith("400 {\"__type\":\"ValidationException\"");
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void theSourceLearnsThatItsClientHasLeft(HttpVersion version) throws TimeoutException {
    var _ =
        call(
            version,
            "SubscribeToShard",
            SUBSCRIPTION.formatted("endless"),
            response -> response.exceptionHandler(_ -> {}).request().reset());

    assertThat(gone).succeedsWithin(30, TimeUnit.SECONDS);
  }

  private static Future<String> whole(HttpClientResponse response) {
    return response
        .body()
        .map(body -> response.statusCode() + " " + body.toString(StandardCharsets.ISO_8859_1));
  }

  private <T> T call(
      HttpVersion version,
      String operation,
      String body,
      Function<HttpClientResponse, Future<T>> reader)
      throws TimeoutException {
    var client =
        clients.createHttpClient(
            new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
    // Vert.x closes a client that nothing refers to.
    open.add(client);
    return client
        .request(HttpMethod.POST, endpoint.port(), "127.0.0.1", "/")
        .compose(request ->
            request
                .putHeader("content-type", "application/x-amz-json-1.1")
                .putHeader("x-amz-target", "Kinesis_20131202." + operation)
                .send(Buffer.buffer(body))
                .compose(reader))
        .await(60, TimeUnit.SECONDS);
  }
}
