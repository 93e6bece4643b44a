package io.tern.command.imports;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.CommandFailure;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.Failures;
import io.tern.command.rpc.QueueNames;
import io.tern.command.rpc.Session;
import io.tern.command.rpc.TopicNames;
import io.tern.command.stream.StreamSettings;
import io.tern.command.stream.StreamSetup;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.RedrivePolicy;
import io.tern.proto.sns.CreateTopicRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.proto.sqs.CreateQueueRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Carries a {@link Plan} out on a cluster, or says what that would do. For {@link ImportCommand}.
 */
final class Importing {
  /** What became of one thing of the plan. */
  private enum Outcome {
    CREATED,
    EXISTS,
    CHANGED,
    WOULD_CREATE,
    WOULD_CHANGE;

    String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private record Step(String kind, String name, Outcome outcome) {}

  private final Session session;
  private final Plan plan;
  private final boolean dryRun;
  private final Adjusting adjusting;
  private final List<Step> steps = new ArrayList<>();

  Importing(Session session, Plan plan, boolean dryRun) {
    this.session = session;
    this.plan = plan;
    this.dryRun = dryRun;
    this.adjusting = new Adjusting(session, dryRun);
  }

  /**
   * Makes what is missing, dead-letter queues first.
   *
   * @throws CommandFailure before anything is made when a queue is nowhere that others need
   */
  Answer run() {
    List<Plan.Queue> queues = inOrder();
    for (String outside : plan.queuesOutside()) {
      if (QueueNames.find(session, outside).isEmpty()) {
        throw CommandFailure.refused(
            "dead-letter queue \"" + outside + "\" is neither in the file nor in the cluster");
      }
    }
    queues.forEach(this::queue);
    plan.topics().forEach(this::topic);
    plan.subscriptions().forEach(this::subscription);
    plan.streams().forEach(this::stream);
    return answer();
  }

  private List<Plan.Queue> inOrder() {
    try {
      return plan.queuesInOrder();
    } catch (IllegalArgumentException circle) {
      throw CommandFailure.refused(String.valueOf(circle.getMessage()));
    }
  }

  private void queue(Plan.Queue queue) {
    Optional<String> url = QueueNames.find(session, queue.name());
    if (url.isEmpty() && !dryRun) {
      make(
          "queue \"" + queue.name() + "\"",
          () -> {
            var _ =
                session
                    .sqs()
                    .createQueue(
                        CreateQueueRequest.newBuilder()
                            .setQueueName(queue.name())
                            .putAllAttributes(attributes(queue))
                            .putAllTags(queue.tags())
                            .build());
          });
    }
    step("queue", queue.name(), url, there -> adjusting.queue(there, attributes(queue)));
  }

  private Map<String, String> attributes(Plan.Queue queue) {
    Map<String, String> attributes = new LinkedHashMap<>(queue.attributes());
    queue
        .deadLetters()
        // Nothing has an ARN that would only be created.
        .filter(letters -> !dryRun || QueueNames.find(session, letters.queue()).isPresent())
        .ifPresent(letters ->
            attributes.put(
                "RedrivePolicy",
                RedrivePolicy.text(
                    QueueNames.arn(session, letters.queue()), letters.maxReceives())));
    return attributes;
  }

  private void topic(Plan.Topic topic) {
    Optional<String> arn = TopicNames.find(session, topic.name());
    if (arn.isEmpty() && !dryRun) {
      CreateTopicRequest.Builder request =
          CreateTopicRequest.newBuilder()
              .setName(topic.name())
              .putAllAttributes(topic.attributes());
      if (topic.name().endsWith(".fifo")) {
        request.putAttributes("FifoTopic", "true");
      }
      make(
          "topic \"" + topic.name() + "\"",
          () -> {
            var _ = session.sns().createTopic(request.build());
          });
    }
    step("topic", topic.name(), arn, there -> adjusting.topic(there, topic.attributes()));
  }

  private void subscription(Plan.Subscription subscription) {
    Optional<String> arn = find(subscription);
    if (arn.isEmpty() && !dryRun) {
      make(
          "subscription of " + subscription.target() + " to " + subscription.topic(),
          () -> {
            var _ =
                session
                    .sns()
                    .subscribe(
                        SubscribeRequest.newBuilder()
                            .setTopicArn(TopicNames.arn(session, subscription.topic()))
                            .setProtocol(subscription.protocol())
                            .setEndpoint(endpoint(subscription))
                            .putAllAttributes(subscription.attributes())
                            .build());
          });
    }
    step(
        "subscription",
        subscription.topic() + " -> " + subscription.target(),
        arn,
        there -> adjusting.subscription(there, subscription.attributes()));
  }

  private void stream(StreamSettings stream) {
    StreamSetup setup = new StreamSetup(session, stream);
    Optional<String> arn = setup.find();
    if (arn.isEmpty() && !dryRun) {
      make("stream \"" + stream.name() + "\"", setup::create);
    }
    step(
        "stream",
        stream.name(),
        arn,
        _ -> !(dryRun ? setup.differences() : setup.update()).isEmpty());
  }

  /** A refusal in the middle names the thing, and says that others are there already. */
  private void make(String what, Runnable making) {
    try {
      making.run();
    } catch (StatusRuntimeException refusal) {
      long made = steps.stream().filter(step -> step.outcome() == Outcome.CREATED).count();
      throw Failures.at(
          made == 0 ? what : what + ", after " + made + " others were created", refusal);
    }
  }

  /** The ARN of a subscription to the same endpoint, if there is one. */
  private Optional<String> find(Plan.Subscription subscription) {
    Optional<String> topic = TopicNames.find(session, subscription.topic());
    boolean queueIsThere =
        subscription.queue().isEmpty()
            || QueueNames.find(session, subscription.queue()).isPresent();
    if (topic.isEmpty() || !queueIsThere) {
      return Optional.empty();
    }
    String endpoint = endpoint(subscription);
    return TopicNames.subscriptionsOf(session, topic.get(), CommandLimits.LISTED).stream()
        .filter(each -> each.getProtocol().equals(subscription.protocol()))
        .filter(each -> each.getEndpoint().equals(endpoint))
        .map(each -> each.getSubscriptionArn())
        .findFirst();
  }

  private String endpoint(Plan.Subscription subscription) {
    return subscription.queue().isEmpty()
        ? subscription.endpoint()
        : QueueNames.arn(session, subscription.queue());
  }

  /** What exists is changed here, if the file is one that may. */
  private void step(String kind, String name, Optional<String> there, Predicate<String> change) {
    Outcome outcome;
    if (there.isEmpty()) {
      outcome = dryRun ? Outcome.WOULD_CREATE : Outcome.CREATED;
    } else if (plan.changesWhatExists()
        && changed(kind + " \"" + name + "\"", change, there.get())) {
      outcome = dryRun ? Outcome.WOULD_CHANGE : Outcome.CHANGED;
    } else {
      outcome = Outcome.EXISTS;
    }
    steps.add(new Step(kind, name, outcome));
  }

  private static boolean changed(String what, Predicate<String> change, String there) {
    try {
      return change.test(there);
    } catch (StatusRuntimeException refusal) {
      throw Failures.at(what, refusal);
    }
  }

  private Answer answer() {
    List<List<String>> rows =
        steps.stream()
            .map(step -> List.of(step.kind(), step.name(), step.outcome().words()))
            .toList();
    List<Value> values =
        steps.stream()
            .<Value>map(step ->
                Value.fields()
                    .with("kind", step.kind())
                    .with("name", step.name())
                    .with("result", step.outcome().words()))
            .toList();
    Answer answer =
        Answer.of(
            new Table(List.of("KIND", "NAME", "RESULT"), rows),
            "the file defines no queues, topics, subscriptions or streams",
            Value.fields()
                .with("format", plan.format())
                .with("dryRun", dryRun)
                .with("results", values)
                .with("notes", Value.texts(plan.notes())));
    for (String note : plan.notes()) {
      answer = answer.andLine("note: " + note);
    }
    return answer;
  }
}
