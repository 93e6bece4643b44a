package io.tern.node.destinations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.TextFormat;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.PushConfig;
import io.tern.node.config.WallClock;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.jq.Json;
import io.tern.node.metrics.ResourceSamples;
import io.tern.proto.deliverystreams.DeliveryStreamDefinition;
import io.tern.proto.deliverystreams.Destination;
import io.tern.proto.metrics.SeriesId;
import io.tern.proto.metrics.SeriesKind;
import io.tern.protocols.policy.Cidr;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Destinations beside one server, which is their store under /store and else a caller's endpoint.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DestinationCases {
  static final String BUCKET = "bucket_arn: 'arn:aws:s3:::data' ";
  static final String NAME = "orders-3-2016-02-25-13-14-15-[0-9a-f-]{36}";

  /** A request that the server got. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Call(String path, MultiMap headers, byte[] body) {
    String text() {
      return new String(body, UTF_8);
    }

    JsonNode json() {
      return Json.readOrMissing(body);
    }
  }

  record Reply(int status, String body) {}

  final NavigableMap<String, Call> objects = new ConcurrentSkipListMap<>();
  final List<Call> calls = new CopyOnWriteArrayList<>();
  volatile Function<Call, Reply> endpoint = _ -> new Reply(200, "");
  volatile Function<Call, Reply> store = _ -> new Reply(200, "");
  Path folder = Path.of("");
  String url = "";
  String allowed = "";

  private final Vertx vertx = Vertx.vertx();
  final ResourceSamples samples = new ResourceSamples();
  final AtomicLong pausedMillis = new AtomicLong();
  private final WallClock clock =
      new WallClock() {
        @Override
        public long wallMillis() {
          return ListBatch.ARRIVAL_MILLIS + pausedMillis.get();
        }

        @Override
        public long monotonicNanos() {
          return TimeUnit.MILLISECONDS.toNanos(pausedMillis.get());
        }
      };

  @BeforeAll
  void listen(@TempDir Path temporary) throws IOException {
    folder = temporary;
    Files.writeString(
        folder.resolve("schemas.json"),
        """
        {"TableList": [{"DatabaseName": "shop", "Name": "orders", "StorageDescriptor": {"Columns": [
          {"Name": "id", "Type": "int"}, {"Name": "items", "Type": "array<string>"}]}}]}
        """);
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> request.bodyHandler(body -> serve(request, body.getBytes())))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    url = "http://127.0.0.1:" + port;
  }

  @BeforeEach
  void forget() {
    objects.clear();
    calls.clear();
    samples.drain((_, _) -> {});
    store = _ -> new Reply(200, "");
    allowed = "127.0.0.1";
  }

  @AfterAll
  void close() {
    vertx.close().await();
  }

  private void serve(HttpServerRequest request, byte[] body) {
    Call call = new Call(URLDecoder.decode(request.uri(), UTF_8), request.headers(), body);
    boolean isObject = call.path().startsWith("/store/");
    Reply reply = (isObject ? store : endpoint).apply(call);
    if (!isObject) {
      calls.add(call);
    } else if (reply.status() == 200) {
      objects.put(call.path().substring("/store/".length()), call);
    }
    var _ = request.response().setStatusCode(reply.status()).end(reply.body());
  }

  /** What has been counted for CloudWatch, as "sum/samples" by the metric's name. */
  Map<String, String> counted() {
    return samples
        .peek(SeriesId.newBuilder().setKind(SeriesKind.DELIVERY_STREAM).build())
        .getAggregatesList()
        .stream()
        .collect(
            Collectors.toMap(
                each ->
                    ProcessingMetrics.ALL.stream()
                        .filter(metric -> metric.number() == each.getMetric())
                        .findFirst()
                        .orElseThrow()
                        .text(),
                each -> (long) each.getSum() + "/" + (long) each.getCount()));
  }

  Destinations destinations() {
    return new Destinations(config(), new Clients(vertx, config(), clock, samples), folder);
  }

  DeliveryConfig config() {
    return new DeliveryConfig(
        allowed.isEmpty() ? List.of() : List.of(Cidr.parse(allowed)),
        null,
        null,
        null,
        null,
        null,
        new DeliveryConfig.Firehose(
            new DeliveryConfig.Store(
                url + "/store",
                List.of("data", "backup-*"),
                new DeliveryConfig.Credentials("key", "secret", "us-east-1")),
            folder.resolve("schemas.json")),
        DeliveryConfig.Ceilings.DEFAULT,
        PushConfig.OFF,
        null);
  }

  /** The destination is in Protobuf's text format, with SERVER for the server's URL. */
  DeliveryStream stream(String destination, boolean isFromKinesis) throws IOException {
    DeliveryStreamDefinition.Builder definition = DeliveryStreamDefinition.newBuilder();
    if (isFromKinesis) {
      definition
          .getSourceBuilder()
          .setKinesisStreamArn("arn:aws:kinesis:us-east-1:0:stream/source");
    }
    return DeliveryStream.of(
        new DeliveryStreamName("us-east-1", "000000000000", "orders"),
        definition.build(),
        TextFormat.parse(destination.replace("SERVER", url), Destination.class));
  }

  ListBatch deliver(String destination, String... records) throws Exception {
    return deliver(
        stream(destination, false), Stream.of(records).map(text -> text.getBytes(UTF_8)).toList());
  }

  ListBatch deliver(DeliveryStream stream, List<byte[]> records) throws Exception {
    ListBatch batch = new ListBatch(records, pausedMillis::addAndGet);
    try (Destinations destinations = destinations()) {
      destinations.check(stream);
      destinations.deliver(stream, batch, _ -> Optional.empty());
    }
    return batch;
  }

  /** Each processor is its type, and then the name and the value of each parameter. */
  static String processors(List<List<String>> processors) {
    StringBuilder text = new StringBuilder(" processing_configuration { enabled: true ");
    for (List<String> processor : processors) {
      text.append("processors { type: '").append(processor.getFirst()).append("' ");
      for (int i = 1; i < processor.size(); i += 2) {
        text.append(
            "parameters { parameter_name: '%s' parameter_value: '%s' } "
                .formatted(processor.get(i), processor.get(i + 1)));
      }
      text.append("} ");
    }
    return text + "} ";
  }

  static List<String> query(String query) {
    return List.of(
        "MetadataExtraction", "JsonParsingEngine", "JQ-1.6", "MetadataExtractionQuery", query);
  }

  /** The only object whose bucket and key begin like this. */
  Call object(String start) {
    List<Call> found = List.copyOf(objects.subMap(start, start + Character.MAX_VALUE).values());
    assertThat(found).as("%s among %s", start, objects.keySet()).hasSize(1);
    return found.getFirst();
  }

  /** The lines of an error object, each as its code and its decoded record. */
  List<String> errors(String start) throws IOException {
    List<String> errors = new ArrayList<>();
    for (JsonNode line : Json.readAll(object(start).body())) {
      errors.add(
          line.path("errorCode").asText(line.path("lastErrorCode").asText())
              + " "
              + decoded(line.path("rawData")));
    }
    return errors;
  }

  static String decoded(JsonNode base64) {
    return new String(Base64.getDecoder().decode(base64.asText()), UTF_8);
  }
}
