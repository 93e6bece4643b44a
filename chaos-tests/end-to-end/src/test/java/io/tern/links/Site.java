package io.tern.links;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.proto.messaging.LocateRequest;
import io.tern.proto.messaging.MessagingGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** One cluster, with clients that ask whichever of its nodes answers. */
final class Site implements AutoCloseable {
  static final Duration WITHIN = Duration.ofMinutes(5);

  /** What a remote's queues are called here; the region tells them from local ones. */
  static final String FAR = "arn:aws:sqs:us-west-2:000000000000:";

  final TernCluster cluster;
  private final List<SqsClient> sqs;
  private final List<SnsClient> sns;

  Site(ClusterSpec spec) {
    this(TernCluster.start(spec.relaxed().deliversToLoopback().leavesAtOnce()));
  }

  Site(TernCluster cluster) {
    this.cluster = cluster;
    this.sqs = cluster.endpoints().stream().map(SdkClient::patient).toList();
    this.sns = cluster.endpoints().stream().map(SnsSdkClient::of).toList();
  }

  /** The client of the first node. */
  SqsClient sqs() {
    return sqs.getFirst();
  }

  SnsClient sns() {
    return sns.getFirst();
  }

  /** Asks one node after the other until one answers. */
  <T> T anySqs(Function<SqsClient, T> call) {
    return any(sqs, call);
  }

  <T> T anySns(Function<SnsClient, T> call) {
    return any(sns, call);
  }

  private static <C, T> T any(List<C> clients, Function<C, T> call) {
    try {
      return call.apply(clients.getFirst());
    } catch (SdkException away) {
      AtomicInteger turn = new AtomicInteger();
      return await()
          .atMost(WITHIN)
          .pollInSameThread()
          .ignoreExceptionsInstanceOf(SdkException.class)
          .until(() -> call.apply(clients.get(turn.incrementAndGet() % clients.size())), _ -> true);
    }
  }

  /** Creates a queue, FIFO if its name says so, and returns its URL. */
  String queue(String name) {
    return queue(sqs(), name, Map.of());
  }

  static String queue(SqsClient client, String name, Map<String, String> attributes) {
    Map<String, String> all = new HashMap<>(attributes);
    if (name.endsWith(".fifo")) {
      all.put("FifoQueue", "true");
    }
    return client.createQueue(r -> r.queueName(name).attributesWithStrings(all)).queueUrl();
  }

  /** Creates a topic that delivers raw messages to these queues, and returns its ARN. */
  String topic(String name, String... queueArns) {
    Map<String, String> attributes =
        name.endsWith(".fifo") ? Map.of("FifoTopic", "true") : Map.of();
    String topic = sns().createTopic(r -> r.name(name).attributes(attributes)).topicArn();
    for (String queue : queueArns) {
      sns()
          .subscribe(r ->
              r.topicArn(topic)
                  .protocol("sqs")
                  .endpoint(queue)
                  .attributes(Map.of("RawMessageDelivery", "true")));
    }
    return topic;
  }

  /** Runs the command {@code tern} in this process; white space separates its words. */
  Outcome tern(String words) {
    return Tern.inProcess(String.join(",", cluster.grpcTargets())).run(words.split(" +", -1));
  }

  /** The link's entry in {@code tern link list}, once it has that state. */
  JsonNode awaitState(String link, String state) {
    return await(link + " is " + state)
        .atMost(WITHIN)
        .ignoreExceptionsInstanceOf(AssertionError.class)
        .until(() -> status(link), status -> status.path("state").asText().equals(state));
  }

  JsonNode status(String link) {
    for (JsonNode each : tern("link list --output json").json().path("links")) {
      if (each.path("name").asText().equals(link)) {
        return each;
      }
    }
    throw new AssertionError("no link " + link);
  }

  /** The node that leads a queue's partition. */
  NodeProcess leader(String queueUrl) {
    ManagedChannel channel =
        Grpc.newChannelBuilder(
                cluster.grpcTargets().getFirst(), InsecureChannelCredentials.create())
            .build();
    try {
      LocateRequest request = LocateRequest.newBuilder().setQueueUrl(queueUrl).build();
      return cluster.leader(() -> MessagingGrpc.newBlockingStub(channel).locate(request));
    } finally {
      channel.shutdownNow();
    }
  }

  /** Receives and deletes so many messages, with all their attributes. */
  static List<Message> take(SqsClient client, String queueUrl, int count) {
    List<Message> taken = new ArrayList<>();
    await(count + " messages in " + queueUrl)
        .atMost(WITHIN)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          taken.addAll(takeSome(client, queueUrl));
          return taken.size() >= count;
        });
    return taken;
  }

  private static List<Message> takeSome(SqsClient client, String queueUrl) {
    List<Message> messages = receive(client, queueUrl);
    delete(client, queueUrl, messages);
    return messages;
  }

  static List<Message> receive(SqsClient client, String queueUrl) {
    return client
        .receiveMessage(r ->
            r.queueUrl(queueUrl)
                .maxNumberOfMessages(10)
                .waitTimeSeconds(1)
                .messageAttributeNames("All")
                .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
        .messages();
  }

  /** Returns how many it was asked to delete. */
  static int delete(SqsClient client, String queueUrl, List<Message> messages) {
    List<DeleteMessageBatchRequestEntry> entries =
        IntStream.range(0, messages.size())
            .mapToObj(i ->
                DeleteMessageBatchRequestEntry.builder()
                    .id("m" + i)
                    .receiptHandle(messages.get(i).receiptHandle())
                    .build())
            .toList();
    if (!entries.isEmpty()) {
      client.deleteMessageBatch(r -> r.queueUrl(queueUrl).entries(entries));
    }
    return entries.size();
  }

  /** The messages that are visible or in flight. */
  static int count(SqsClient client, String queueUrl) {
    Map<QueueAttributeName, String> counts =
        client
            .getQueueAttributes(r -> r.queueUrl(queueUrl).attributeNames(QueueAttributeName.ALL))
            .attributes();
    return Integer.parseInt(counts.get(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES))
        + Integer.parseInt(
            counts.get(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE));
  }

  @Override
  public void close() {
    sqs.forEach(SqsClient::close);
    sns.forEach(SnsClient::close);
    cluster.close();
  }
}
