package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.MethodDescriptor;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Long polls over HTTP and gRPC, streams and backups that are under way when access is withdrawn.
 * Those on the quiet queue must end by themselves; those on the busy one must not get the message
 * that is sent right after the withdrawal.
 *
 * <p>It counts all the polls that wait on the node, so it cannot use the {@link SharedNode}: links
 * and event source mappings of other tests poll there too.
 */
final class UnderWay implements AutoCloseable {
  private record Call(String name, String refusal, CompletableFuture<Told> end) {}

  private final ClosedNode node;
  private final Visitor owner;
  private final String quiet;
  private final String busy;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Talk<?, ?>> talks = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private int polls;

  UnderWay(ClosedNode node, String quiet, String busy) {
    this(node.owner, quiet, busy);
  }

  /**
   * @param owner of both queues
   */
  UnderWay(Visitor owner, String quiet, String busy) {
    this.node = owner.node();
    this.owner = owner;
    this.quiet = quiet;
    this.busy = busy;
  }

  /** Begins one of each kind, which is to end with that error. */
  void begin(Visitor who, String refusal) {
    beginOnQueues(who, refusal);
    Talk<?, ?> backup = talk(who, ClusterGrpc.getBackUpPartitionMethod());
    backup.say("begin: 1").done();
    add("backup", refusal, backup::say);
  }

  void beginOnQueues(Visitor who, String refusal) {
    for (String queue : List.of(quiet, busy)) {
      // Only gRPC can act in another account.
      if (who.account().isEmpty()) {
        add(
            "HTTP poll of " + queue,
            refusal,
            () -> who.call("sqs ReceiveMessage", "QueueUrl=" + queue, "WaitTimeSeconds=20"));
        polls++;
      }
      add(
          "gRPC poll of " + queue,
          refusal,
          () ->
              who.grpc(
                  SqsGrpc.getReceiveMessageMethod(),
                  "queue_url: '" + queue + "' wait_time_seconds: 20"));
      Talk<?, ?> consumer = talk(who, MessagingGrpc.getConsumeMethod());
      add(
          "consumer of " + queue,
          refusal,
          () -> consumer.say("open { queue_url: '" + queue + "' }", "credit { messages: 1 }"));
      polls += 2;
    }
    Talk<?, ?> producer = talk(who, MessagingGrpc.getProduceMethod());
    // The message is delayed, so that the queue stays quiet.
    producer
        .say("queue_url: '" + quiet + "' messages { message_body: 'tea' delay_seconds: 900 }")
        .done();
    add("producer", refusal, producer::say);
  }

  /** Withdraws access once all polls wait, and expects every call to end with its refusal. */
  void endAfter(Runnable withdrawal) {
    awaitWaitingPolls(polls);
    withdrawal.run();
    long withdrawn = System.nanoTime();
    owner.call("sqs SendMessage", "QueueUrl=" + busy, "MessageBody=secret").done();
    for (Call call : calls) {
      Told end = call.end().join();
      assertThat(end.code()).as("%s: %s", call.name(), end.text()).isEqualTo(call.refusal());
    }
    System.out.printf(
        "%d calls ended within %d ms%n",
        calls.size(), Duration.ofNanos(System.nanoTime() - withdrawn).toMillis());
    assertThat(
            owner.call("sqs ReceiveMessage", "QueueUrl=" + busy, "WaitTimeSeconds=20").get("Body"))
        .isEqualTo("secret");
    awaitWaitingPolls(0);
  }

  private void awaitWaitingPolls(int count) {
    await()
        .atMost(ClosedNode.WITHIN)
        .pollInterval(Duration.ofMillis(25))
        .untilAsserted(() -> assertThat(waitingPolls()).isEqualTo(count));
  }

  private int waitingPolls() {
    return node.nodes().stream()
        .flatMap(each -> node.owner.page(each.address(), "/metrics").body().lines())
        .filter(line -> line.startsWith("tern_parked_polls"))
        .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private Talk<?, ?> talk(Visitor who, MethodDescriptor<?, ?> method) {
    talks.add(who.talk(method));
    return talks.getLast();
  }

  private void add(String name, String refusal, Supplier<Told> call) {
    calls.add(new Call(name, refusal, CompletableFuture.supplyAsync(call, threads)));
  }

  @Override
  public void close() {
    talks.forEach(Talk::close);
    threads.shutdownNow();
  }
}
