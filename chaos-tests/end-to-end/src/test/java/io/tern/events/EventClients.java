package io.tern.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.chaos.AwsClients;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.services.eventbridge.EventBridgeClient;
import software.amazon.awssdk.services.eventbridge.model.PutEventsRequestEntry;
import software.amazon.awssdk.services.eventbridge.model.PutEventsResultEntry;
import software.amazon.awssdk.services.scheduler.SchedulerClient;
import software.amazon.awssdk.services.scheduler.model.CreateScheduleRequest;
import software.amazon.awssdk.services.scheduler.model.Target;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** The AWS SDK's clients for schedules, buses and queues, and the calls that their tests repeat. */
public record EventClients(SchedulerClient scheduler, EventBridgeClient events, SqsClient sqs)
    implements AutoCloseable {
  public static final Duration WITHIN = Duration.ofMinutes(2);
  public static final String AT_ONCE = "at(2020-01-01T00:00:00)";

  public static EventClients of(URI endpoint, AwsCredentials key) {
    return new EventClients(
        AwsClients.client(SchedulerClient.builder(), endpoint, key),
        AwsClients.client(EventBridgeClient.builder(), endpoint, key),
        AwsClients.client(SqsClient.builder(), endpoint, key));
  }

  public static String arn(String service, String resource) {
    return "arn:aws:" + service + ":us-east-1:000000000000:" + resource;
  }

  static String at(Instant time) {
    return "at(" + time.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", ")");
  }

  /** Creates it, and returns its ARN. */
  public String queue(String name) {
    sqs.createQueue(r ->
        r.queueName(name)
            .attributesWithStrings(
                name.endsWith(".fifo")
                    ? Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true")
                    : Map.of()));
    return arn("sqs", name);
  }

  /** Of a schedule, with a role that does not exist. */
  public static Target.Builder target(String arn) {
    return Target.builder().arn(arn).roleArn("arn:aws:iam::000000000000:role/unused");
  }

  public static CreateScheduleRequest.Builder request(
      String name, String expression, Target.Builder target) {
    return CreateScheduleRequest.builder()
        .name(name)
        .scheduleExpression(expression)
        .flexibleTimeWindow(w -> w.mode("OFF"))
        .target(target.build());
  }

  public void schedule(String name, String expression, Target.Builder target) {
    scheduler.createSchedule(request(name, expression, target).build());
  }

  /** A rule of the default bus for events whose source is its name. */
  public void rule(
      String name,
      Consumer<software.amazon.awssdk.services.eventbridge.model.Target.Builder> target) {
    events.putRule(r -> r.name(name).eventPattern("{\"source\":[\"" + name + "\"]}"));
    var builder =
        software.amazon.awssdk.services.eventbridge.model.Target.builder()
            .id("t")
            .applyMutation(target);
    events.putTargets(r -> r.rule(name).targets(builder.build()));
  }

  @CanIgnoreReturnValue
  public PutEventsResultEntry put(String source, String detail) {
    return events
        .putEvents(r ->
            r.entries(
                PutEventsRequestEntry.builder()
                    .source(source)
                    .detailType("Sold")
                    .detail(detail)
                    .build()))
        .entries()
        .getFirst();
  }

  /** Takes all messages that are there now. */
  public List<Message> take(String queue) {
    List<Message> all = new ArrayList<>();
    List<Message> some;
    do {
      some =
          sqs.receiveMessage(r ->
                  r.queueUrl(url(queue))
                      .maxNumberOfMessages(10)
                      .messageAttributeNames("All")
                      .messageSystemAttributeNamesWithStrings("All"))
              .messages();
      some.forEach(each ->
          sqs.deleteMessage(r -> r.queueUrl(url(queue)).receiptHandle(each.receiptHandle())));
    } while (all.addAll(some));
    return all;
  }

  public List<String> bodies(String queue) {
    return take(queue).stream().map(Message::body).toList();
  }

  /** Waits for the only message. */
  public Message next(String queue) {
    List<Message> found =
        await()
            .atMost(WITHIN)
            .pollDelay(Duration.ZERO)
            .until(() -> take(queue), all -> !all.isEmpty());
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  public static Map<String, String> attributes(Message message) {
    return message.messageAttributes().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().stringValue()));
  }

  public static String url(String queue) {
    return "http://localhost/000000000000/" + queue;
  }

  @Override
  public void close() {
    scheduler.close();
    events.close();
    sqs.close();
  }
}
