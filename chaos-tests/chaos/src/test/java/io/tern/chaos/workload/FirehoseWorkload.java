package io.tern.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.functions.FunctionServer;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import io.tern.proto.console.ReaderStats;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.firehose.model.CreateDeliveryStreamRequest;
import software.amazon.awssdk.services.firehose.model.Processor;
import software.amazon.awssdk.services.firehose.model.ProcessorParameter;

/**
 * Direct puts and a stream that is resharded, each through a function that drops and fails some
 * records, into a bucket that fails before and after it stores an object.
 */
final class FirehoseWorkload implements LoadedWorkload {
  /** Nodes are told of the bucket and the function before the workload exists. */
  private static final int PORT = 9_339;

  private static final String ROLE = "arn:aws:iam::000000000000:role/unused";
  private static final List<String> RESULTS =
      List.of("Ok", "Ok", "Ok", "Dropped", "ProcessingFailed");
  private final Load load;
  private final ConnectorLoad connectors;
  private final FunctionServer server;
  private final Random random;

  /** In the order of their first upload. Guarded by itself. */
  private final Map<String, String> objects = new LinkedHashMap<>();

  private final Map<String, Set<String>> droppedBySource = new ConcurrentHashMap<>();
  private volatile boolean isHealed;

  FirehoseWorkload(WorkloadContext context) {
    this.load = new Load("firehose", context);
    this.connectors = new ConnectorLoad(load, context);
    this.server = new FunctionServer(new InetSocketAddress(connectors.ownAddress(), PORT));
    this.random = Load.random(context.seed(), "bucket");
  }

  /** The options of nodes that reach this process at that address. */
  static List<String> nodeFlags(String host) {
    String url = "http://" + host + ":" + PORT;
    return List.of(
        "--firehose-store=" + url,
        "--firehose-store-buckets=lake",
        "--lambda-url=" + url,
        "--delivery-access-key=test",
        "--delivery-secret-key=test");
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    server.route("/lake/", this::store);
    String direct = load.name("direct");
    load.deliveryStream(deliveryStream(direct).build());
    connectors.submitter(
        direct,
        true,
        (submit, node) -> {
          node.firehose()
              .putRecord(r ->
                  r.deliveryStreamName(direct)
                      .record(record -> record.data(SdkBytes.fromUtf8String(submit.body()))));
          return new Answer.Nothing();
        });
    String stream = load.name("stream");
    load.stream(stream, 2);
    load.deliveryStream(
        deliveryStream(stream)
            .deliveryStreamType("KinesisStreamAsSource")
            .kinesisStreamSourceConfiguration(r ->
                r.roleARN(ROLE)
                    .kinesisStreamARN("arn:aws:kinesis:us-east-1:000000000000:stream/" + stream))
            .build());
    connectors.submitTo(stream, (_, _) -> {});
  }

  private CreateDeliveryStreamRequest.Builder deliveryStream(String name) {
    Set<String> dropped = droppedBySource.computeIfAbsent(name, _ -> ConcurrentHashMap.newKeySet());
    var _ = server.define(name, event -> transform(event, dropped));
    ProcessorParameter function =
        ProcessorParameter.builder()
            .parameterName("LambdaArn")
            .parameterValue("arn:aws:lambda:us-east-1:000000000000:function:" + name)
            .build();
    return CreateDeliveryStreamRequest.builder()
        .deliveryStreamName(name)
        .extendedS3DestinationConfiguration(s3 ->
            s3.roleARN(ROLE)
                .bucketARN("arn:aws:s3:::lake")
                .prefix(name + "/good/")
                .errorOutputPrefix(name + "/bad/")
                .bufferingHints(hints -> hints.sizeInMBs(1).intervalInSeconds(2))
                .processingConfiguration(p ->
                    p.enabled(true)
                        .processors(
                            Processor.builder().type("Lambda").parameters(function).build())));
  }

  private static FunctionServer.Response transform(
      FunctionServer.Event event, Set<String> dropped) {
    JsonNode payload = FunctionServer.json(event.payload());
    for (JsonNode record : payload.get("records")) {
      String body = decoded(record.get("data"));
      String result = RESULTS.get(Math.floorMod(body.hashCode(), RESULTS.size()));
      if (result.equals("Dropped")) {
        dropped.add(body);
      }
      ((ObjectNode) record)
          .retain("recordId")
          .put("result", result)
          .put("data", (body + "\n").getBytes(UTF_8));
    }
    return FunctionServer.Response.ok(((ObjectNode) payload).retain("records").toString());
  }

  private static String decoded(JsonNode base64) {
    return new String(Base64.getDecoder().decode(base64.asText()), UTF_8);
  }

  private void store(HttpExchange exchange) throws IOException {
    try (exchange) {
      String content = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      boolean fails = !isHealed && random.nextInt(6) == 0;
      if (!fails || random.nextBoolean()) {
        synchronized (objects) {
          objects.put(exchange.getRequestURI().getPath(), content);
        }
      }
      exchange.getResponseHeaders().add("ETag", "\"1\"");
      exchange.sendResponseHeaders(fails ? 503 : 200, -1);
    }
  }

  @Override
  public void drain() {
    isHealed = true;
    try (server) {
      droppedBySource.forEach(this::drain);
    } finally {
      load.close();
    }
  }

  private void drain(String name, Set<String> dropped) {
    ListDeliveryStreamStatsRequest request =
        ListDeliveryStreamStatsRequest.newBuilder().setName(name).build();
    ReaderStats stats =
        connectors.awaitIdle(
            name,
            tern ->
                tern.call(ConsoleGrpc.getListDeliveryStreamStatsMethod(), request)
                    .getDeliveryStreams(0)
                    .getReader());
    List<String> good = lines(name + "/good/");
    List<String> bad =
        lines(name + "/bad/").stream()
            .map(line -> decoded(FunctionServer.json(line).get("rawData")))
            .toList();
    connectors.record(new Call.Invoke(name, good, good));
    connectors.record(new Call.GivenUp(name, bad));
    connectors.record(new Call.GivenUp(name, List.copyOf(dropped)));
    connectors.account(name, stats, good.size(), dropped.size(), bad.size());
  }

  private List<String> lines(String prefix) {
    synchronized (objects) {
      return objects.entrySet().stream()
          .filter(each -> each.getKey().startsWith("/lake/" + prefix))
          .flatMap(each -> each.getValue().lines())
          .toList();
    }
  }
}
