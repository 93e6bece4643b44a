package io.tern.chaos.workload;

import io.tern.chaos.checker.OccurrenceChecker;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.eventbridge.model.PutEventsRequestEntry;
import software.amazon.awssdk.services.eventbridge.model.Target;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * Schedules that fire once and events that a rule routes, each into a queue that is read at once.
 */
final class EventsWorkload implements LoadedWorkload {
  private static final String QUEUES = "arn:aws:sqs:us-east-1:000000000000:";

  private final Load load;
  private final ConnectorLoad connectors;
  private final List<LoadQueue> queues = new ArrayList<>();
  private final Set<String> messageIds = ConcurrentHashMap.newKeySet();
  private final Set<String> arrived = ConcurrentHashMap.newKeySet();

  EventsWorkload(WorkloadContext context) {
    this.load = new Load(OccurrenceChecker.WORKLOAD, context);
    this.connectors = new ConnectorLoad(load, context);
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    connectors.submitter(queue(OccurrenceChecker.SCHEDULES), false, EventsWorkload::schedule);
    String direct = queue("rules");
    rule(direct, QUEUES + direct);
    String subscribed = queue(OccurrenceChecker.THROUGH_TOPIC);
    String topic =
        load.unrecorded(node -> node.sns().createTopic(r -> r.name(subscribed))).topicArn();
    var _ =
        load.unrecorded(node ->
            node.sns()
                .subscribe(r ->
                    r.topicArn(topic)
                        .protocol("sqs")
                        .endpoint(QUEUES + subscribed)
                        .attributes(Map.of("RawMessageDelivery", "true"))));
    rule(subscribed, topic);
  }

  /** It allows no retry, so an event is lost if a fault of the cluster counts as an attempt. */
  private void rule(String name, String target) {
    var _ =
        load.unrecorded(node ->
            node.events()
                .putRule(r -> r.name(name).eventPattern("{\"source\":[\"" + name + "\"]}")));
    var _ =
        load.unrecorded(node ->
            node.events()
                .putTargets(r ->
                    r.rule(name)
                        .targets(
                            Target.builder()
                                .id("q")
                                .arn(target)
                                .retryPolicy(policy -> policy.maximumRetryAttempts(0))
                                .inputPath("$.detail-type")
                                .build())));
    connectors.submitter(
        name,
        false,
        (submit, node) -> {
          // A request fails as a whole if its only entry cannot be stored.
          node.events()
              .putEvents(r ->
                  r.entries(
                      PutEventsRequestEntry.builder()
                          .source(name)
                          .detailType(submit.body())
                          .detail("{}")
                          .build()));
          return new Answer.Nothing();
        });
  }

  private String queue(String suffix) {
    LoadQueue queue = load.queue(load.standardQueue(suffix).visibility(5));
    queues.add(queue);
    load.client(
        "receive-" + suffix,
        client -> {
          receive(queue);
          client.rest();
        });
    return queue.name();
  }

  private static Answer schedule(Call.Submit submit, NodeClients node) {
    String time =
        Instant.now()
            .plusSeconds(OccurrenceChecker.DELAY_SECONDS + 1)
            .truncatedTo(ChronoUnit.SECONDS)
            .toString();
    node.scheduler()
        .createSchedule(r ->
            r.name(submit.body().replaceAll("\\W", "-"))
                .scheduleExpression("at(" + time.replace("Z", ")"))
                .flexibleTimeWindow(w -> w.mode("OFF"))
                .actionAfterCompletion("DELETE")
                .target(t ->
                    t.arn(QUEUES + submit.target())
                        .roleArn("arn:aws:iam::000000000000:role/unused")
                        .input(submit.body())));
    return new Answer.Nothing();
  }

  /** Records each message once, however often it is received. */
  private void receive(LoadQueue queue) {
    try {
      List<DeleteMessageBatchRequestEntry> receipts = new ArrayList<>();
      for (Message message :
          load.unrecorded(node ->
                  node.sqs().receiveMessage(r -> r.queueUrl(queue.url()).maxNumberOfMessages(10)))
              .messages()) {
        List<String> body = List.of(message.body().replace("\"", ""));
        if (messageIds.add(message.messageId())) {
          connectors.record(new Call.Invoke(queue.name(), body, body));
        }
        arrived.addAll(body);
        receipts.add(
            DeleteMessageBatchRequestEntry.builder()
                .id("m" + receipts.size())
                .receiptHandle(message.receiptHandle())
                .build());
      }
      if (!receipts.isEmpty()) {
        var _ =
            load.unrecorded(node ->
                node.sqs().deleteMessageBatch(r -> r.queueUrl(queue.url()).entries(receipts)));
      }
    } catch (SdkException _) {
      // The messages come again.
    }
  }

  @Override
  public void drain() {
    try {
      connectors.repeat(() -> {
        queues.forEach(this::receive);
        return connectors.areAllAmong(arrived)
            && queues.stream().allMatch(queue -> load.count(queue) == 0);
      });
    } finally {
      load.close();
    }
  }
}
