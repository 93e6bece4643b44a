package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.client.TernClient;
import io.tern.proto.console.ReaderStats;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.model.PutRecordResponse;

/** What the workloads of connectors share. A body is its group, a slash and a name. */
final class ConnectorLoad {
  private static final int GROUPS = 5;

  /** Longer than the longest pause before a retry. */
  static final Duration STALLED = Duration.ofSeconds(90);

  private final Load load;
  private final WorkloadContext context;
  private final Map<String, Set<String>> acknowledged = new ConcurrentHashMap<>();

  ConnectorLoad(Load load, WorkloadContext context) {
    this.load = load;
    this.context = context;
  }

  /** Where the nodes reach this process. Connecting a datagram socket sends nothing. */
  InetAddress ownAddress() {
    URI node = context.addresses().getFirst();
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(node.getHost(), node.getPort()));
      return socket.getLocalAddress();
    } catch (SocketException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One client for each source, so that the items of a group have an order. */
  void submitter(
      String source, boolean isOrdered, BiFunction<Call.Submit, NodeClients, Answer> request) {
    Set<String> bodies = acknowledged.computeIfAbsent(source, _ -> ConcurrentHashMap.newKeySet());
    load.client(
        "submit-" + acknowledged.size(),
        client -> {
          String body = "g" + client.random().nextInt(GROUPS) + "/" + client.nextKey();
          Call.Submit submit = new Call.Submit(source, isOrdered ? group(body) : null, body);
          if (client.calls().one(submit, node -> request.apply(submit, node)).isOk()) {
            bodies.add(body);
          }
        });
  }

  void submitTo(LoadQueue queue) {
    submitter(
        queue.name(),
        queue.fifo(),
        (submit, node) -> {
          node.sqs()
              .sendMessage(r ->
                  r.queueUrl(queue.url())
                      .messageBody(submit.body())
                      .messageGroupId(submit.group())
                      .messageDeduplicationId(queue.fifo() ? submit.body() : null));
          return new Answer.Nothing();
        });
  }

  /** Also reshards the stream. */
  void submitTo(String stream, BiConsumer<String, Answer.Written> written) {
    submitter(
        stream,
        true,
        (submit, node) -> {
          PutRecordResponse put =
              node.kinesis()
                  .putRecord(r ->
                      r.streamName(stream)
                          .partitionKey(submit.group())
                          .data(SdkBytes.fromUtf8String(submit.body())));
          Answer.Written answer = new Answer.Written(put.shardId(), put.sequenceNumber());
          written.accept(submit.body(), answer);
          return answer;
        });
    load.client("reshard", new Reshard(stream));
  }

  static String group(String body) {
    return body.substring(0, body.indexOf('/'));
  }

  boolean areAllAmong(Set<String> done) {
    return acknowledged.values().stream().allMatch(done::containsAll);
  }

  void record(Call call) {
    context.recorder().begin(load.workload(), "last", "").ok(call, new Answer.Nothing());
  }

  /** Repeats the step until it succeeds or stalls. The checkers report what is missing then. */
  void repeat(BooleanSupplier step) {
    repeat(step, () -> 0);
  }

  /** The same for a step that has not stalled as long as its progress rises. */
  void repeat(BooleanSupplier step, LongSupplier progress) {
    long sinceNanos = System.nanoTime();
    long highest = Long.MIN_VALUE;
    Client client = load.lastClient("last");
    while (!step.getAsBoolean() && System.nanoTime() - sinceNanos < STALLED.toNanos()) {
      long now = progress.getAsLong();
      if (now > highest) {
        highest = now;
        sinceNanos = System.nanoTime();
      }
      client.rest();
    }
  }

  /** The statistics of the reader of that source, once nothing waits. */
  ReaderStats awaitIdle(String source, Function<TernClient, ReaderStats> ask) {
    List<ReaderStats> answers = new ArrayList<>();
    try (TernClient tern = context.clients().tern(context.grpcTargets().values())) {
      repeat(() -> {
        ReaderStats stats = ask.apply(tern);
        answers.add(stats);
        return !stats.getIncomplete()
            && stats.getRecordsBehind() == 0
            && stats.getDeliveredRecords() + stats.getExpiredRecords()
                >= acknowledged.getOrDefault(source, Set.of()).size();
      });
    }
    return answers.getLast();
  }

  /** Records the counts beside what was found. No fault is a reason to discard a record. */
  void account(String source, ReaderStats stats, long delivered, long filtered, long failed) {
    long others =
        stats.getFilteredRecords() + stats.getFailedRecords() + stats.getAbandonedRecords();
    record(new Call.Counted(source, "delivered", stats.getDeliveredRecords() - others, delivered));
    record(new Call.Counted(source, "waiting", stats.getRecordsBehind(), -1));
    record(new Call.Counted(source, "filtered", stats.getFilteredRecords(), filtered));
    record(new Call.Counted(source, "failed", stats.getFailedRecords(), failed));
    record(
        new Call.Counted(
            source, "discarded", stats.getExpiredRecords() + stats.getAbandonedRecords(), 0));
  }
}
