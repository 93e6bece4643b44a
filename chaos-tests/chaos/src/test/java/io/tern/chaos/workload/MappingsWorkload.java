package io.tern.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.functions.FunctionServer;
import io.tern.functions.Lambda;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ListMappingStatsRequest;
import io.tern.proto.console.ReaderStats;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingRequest;

/**
 * A standard queue, a FIFO queue and a stream that is resharded, each mapped to an {@link
 * UnreliableFunction} and with a failure destination.
 */
final class MappingsWorkload implements LoadedWorkload {
  private static final String NAME = "mappings";

  private static final int MAX_RECEIVES = 4;
  private static final int BURST = 4;

  /** A queue that failures reach, and the items that one of its messages stands for. */
  private record Failures(String source, LoadQueue queue, Function<String, List<String>> bodies) {}

  private final WorkloadContext context;
  private final Load load;
  private final FunctionServer server;
  private final List<UnreliableFunction> functions = new ArrayList<>();
  private final List<Failures> failures = new ArrayList<>();

  /** Messages taken from each failure destination. The drain records them. */
  private final Map<LoadQueue, Queue<String>> collected = new ConcurrentHashMap<>();

  private final ConnectorLoad connectors;
  private final Set<String> done = ConcurrentHashMap.newKeySet();
  private final Map<String, Answer.Written> written = new ConcurrentHashMap<>();

  MappingsWorkload(WorkloadContext context) {
    this.context = context;
    this.load = new Load(NAME, context);
    this.connectors = new ConnectorLoad(load, context);
    this.server = new FunctionServer(connectors.ownAddress());
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    prepareQueue(load.standardQueue("standard"), load.standardQueue("dead"), body -> body);
    prepareQueue(load.fifoQueue("fifo"), load.fifoQueue("dead"), ConnectorLoad::group);
    prepareStream();
    load.limitBacklog(
        failures.stream().map(Failures::queue).toList(), (_, queue) -> collect(queue));
  }

  private boolean collect(LoadQueue destination) {
    return load.collect(destination, message -> collected(destination).add(message.body()));
  }

  private Queue<String> collected(LoadQueue destination) {
    return collected.computeIfAbsent(destination, _ -> new ConcurrentLinkedQueue<>());
  }

  private void prepareQueue(QueuePlan plan, QueuePlan deadPlan, UnaryOperator<String> failsWith) {
    LoadQueue dead = load.queue(deadPlan);
    LoadQueue queue =
        load.queue(
            plan.visibility(UnreliableFunction.TIMEOUT_SECONDS).deadLetters(dead, MAX_RECEIVES));
    failures.add(new Failures(queue.name(), dead, List::of));
    var _ =
        map(
            queue.name(),
            queue.arn(),
            failsWith,
            r -> r.maximumBatchingWindowInSeconds(queue.fifo() ? 0 : 1));
    connectors.submitTo(queue);
  }

  private void prepareStream() {
    String stream = load.name("stream");
    load.stream(stream, 2);
    LoadQueue reports = load.queue(load.standardQueue("reports"));
    String arn =
        reports.arn().replace(":sqs:", ":kinesis:").replace(reports.name(), "stream/" + stream);
    UnreliableFunction function =
        map(
            stream,
            arn,
            _ -> stream,
            Lambda.givingUp(1, reports.arn())
                .andThen(r ->
                    r.startingPosition("TRIM_HORIZON")
                        .parallelizationFactor(3)
                        .bisectBatchOnFunctionError(true)));
    failures.add(new Failures(stream, reports, report -> reported(function, report)));
    connectors.submitTo(stream, written::put);
  }

  private UnreliableFunction map(
      String source,
      String arn,
      UnaryOperator<String> failsWith,
      Consumer<CreateEventSourceMappingRequest.Builder> settings) {
    UnreliableFunction function =
        new UnreliableFunction(
            source,
            failsWith,
            () -> context.recorder().begin(NAME, "function", ""),
            Load.random(context.seed(), source),
            done);
    functions.add(function);
    String url = server.define(source, function);
    Map<String, String> timeout =
        Map.of("tern:timeout-seconds", Integer.toString(UnreliableFunction.TIMEOUT_SECONDS));
    load.mapping(
        Lambda.reportingFailures()
            .andThen(r -> r.eventSourceArn(arn).functionName(url).batchSize(BURST).tags(timeout))
            .andThen(settings));
    return function;
  }

  /**
   * The range of a report also has the records of parallel calls, so it counts only if no call with
   * the report's request id has reached the function.
   */
  private List<String> reported(UnreliableFunction function, String text) {
    JsonNode report = FunctionServer.json(text);
    JsonNode range = report.get("KinesisBatchInfo");
    BigInteger first = new BigInteger(range.get("startSequenceNumber").asText());
    BigInteger last = new BigInteger(range.get("endSequenceNumber").asText());
    return function
        .bodiesOf(report.at("/requestContext/requestId").asText())
        .orElseGet(() ->
            written.entrySet().stream()
                .filter(each -> each.getValue().shard().equals(range.get("shardId").asText()))
                .filter(
                    each -> isWithin(new BigInteger(each.getValue().sequenceNumber()), first, last))
                .map(Map.Entry::getKey)
                .toList());
  }

  private static boolean isWithin(BigInteger number, BigInteger first, BigInteger last) {
    return number.compareTo(first) >= 0 && number.compareTo(last) <= 0;
  }

  /** With functions that work, nothing may stay in a source. The checker finds what does. */
  @Override
  public void drain() {
    try (server) {
      functions.forEach(UnreliableFunction::heal);
      Client client = load.lastClient("last");
      long progressNanos = System.nanoTime();
      int known = 0;
      boolean isComplete = false;
      while (!isComplete && System.nanoTime() - progressNanos < ConnectorLoad.STALLED.toNanos()) {
        // Before the destinations are read: a report may excuse what was processed later too.
        isComplete = connectors.areAllAmong(done);
        for (Failures each : failures) {
          isComplete &= collect(each.queue());
          Queue<String> messages = collected(each.queue());
          while (!messages.isEmpty()) {
            givenUp(client, each, messages.remove());
          }
        }
        progressNanos = done.size() > known ? System.nanoTime() : progressNanos;
        known = done.size();
        client.rest();
      }
      String stream = load.name("stream");
      ListMappingStatsRequest request =
          ListMappingStatsRequest.newBuilder().setContains(stream).build();
      ReaderStats stats =
          connectors.awaitIdle(
              stream,
              tern ->
                  tern.call(ConsoleGrpc.getListMappingStatsMethod(), request)
                      .getMappings(0)
                      .getReader());
      // After a failover, a record can be both processed and in the failure destination.
      connectors.account(stream, stats, -1, 0, -1);
    } finally {
      load.close();
    }
  }

  private void givenUp(Client client, Failures from, String message) {
    List<String> bodies = from.bodies().apply(message);
    client.begin("").ok(new Call.GivenUp(from.source(), bodies), new Answer.Nothing());
    done.addAll(bodies);
  }
}
