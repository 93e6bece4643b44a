package io.tern.definitions;

import io.grpc.StatusRuntimeException;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.definitions.setup.Named;
import io.tern.definitions.setup.RedrivePolicy;
import io.tern.definitions.setup.Setup;
import io.tern.definitions.setup.StreamSettings;
import io.tern.definitions.setup.StreamSetup;
import io.tern.proto.firehose.DeliveryStreamDescription;
import io.tern.proto.sns.CreateTopicRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Carries a {@link Plan} out on a cluster, or says what that would do. For the command and the
 * node.
 */
public final class Importing {
  /** The order of the results. */
  private static final List<String> KINDS =
      Stream.of(Setup.Kind.values()).map(Setup.Kind::words).toList();

  /** What became of one thing of the plan. */
  public enum Outcome {
    CREATED,
    EXISTS,
    CHANGED,
    WOULD_CREATE,
    WOULD_CHANGE,
    SKIPPED;

    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** One resource, and what became of it. */
  public record Step(String kind, String name, Outcome outcome) {}

  /** The calls for one resource. */
  private record Task(String title, Supplier<Step> calls) {}

  private final Session session;
  private final Plan plan;
  private final boolean dryRun;
  private final Adjusting adjusting;
  private final Concurrently concurrently;
  private final List<Step> steps = new ArrayList<>();

  /** The queues and topics that are known to exist, by name. */
  private final Map<String, String> queueUrls = new ConcurrentHashMap<>();

  private final Map<String, String> topicArns = new ConcurrentHashMap<>();

  private final ExistingSubscriptions existing;

  private final Skipping skipping;

  public Importing(Session session, Plan plan, boolean dryRun, Progress progress) {
    this.session = session;
    this.plan = plan;
    this.dryRun = dryRun;
    this.existing = new ExistingSubscriptions(plan);
    this.skipping = new Skipping(session, plan);
    this.adjusting = new Adjusting(session, dryRun);
    this.concurrently =
        new Concurrently(ImportLimits.CONCURRENT_STEPS, progress, dryRun ? "compared" : "imported");
  }

  /**
   * Creates what is missing, in stages: each resource after those that it refers to.
   *
   * @throws CommandFailure before anything is created, if a resource that others need is nowhere
   */
  public List<Step> run() {
    findOutside();
    skipping.requireBusesOfDenies();
    concurrently.expect(plan.size());
    List<List<Plan.Queue>> queues = plan.queuesInStages();
    int subscribing = plan.stageOfSubscriptions(queues);
    for (int stage = 0; stage < Math.max(queues.size(), subscribing + 1); stage++) {
      List<Task> tasks = new ArrayList<>();
      if (stage < queues.size()) {
        queues.get(stage).forEach(each -> tasks.add(new Task(each.title(), () -> queue(each))));
      }
      if (stage == 0) {
        plan.topics().forEach(each -> tasks.add(new Task(each.title(), () -> topic(each))));
        plan.streams().forEach(each -> tasks.add(new Task(Plan.title(each), () -> stream(each))));
      }
      if (stage == subscribing) {
        Stream.of(Setup.Kind.values())
            .filter(Setup.Kind::precedesSubscriptions)
            .forEach(this::setUp);
        plan.subscriptions()
            .forEach(each -> tasks.add(new Task(each.title(), () -> subscription(each))));
      }
      runTogether(tasks);
    }
    Stream.of(Setup.Kind.values())
        .filter(kind -> !kind.precedesSubscriptions())
        .forEach(this::setUp);
    steps.sort(Comparator.comparingInt(step -> KINDS.indexOf(step.kind())));
    return steps;
  }

  /** Skips the resources of kinds that the cluster cannot store yet. */
  void postpone(Set<Setup.Kind> kinds) {
    skipping.postpone(kinds);
  }

  /** A sentence for each resource that was skipped, and for each alarm that has a problem. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(skipping.notes());
    List<Setup> alarms =
        plan.setups().stream().filter(each -> each.kind() == Setup.Kind.ALARM).toList();
    Map<String, String> problems =
        dryRun || alarms.isEmpty() ? Map.of() : AlarmSetup.problems(session);
    for (Setup each : alarms) {
      String problem = problems.get(each.name());
      if (problem != null) {
        notes.add(plan.at(each.title()) + AlarmSetup.warning(each.name(), problem));
      }
    }
    return notes;
  }

  /** Looks up the queues and topics that the file refers to and does not define. */
  private void findOutside() {
    Set<String> queues = new HashSet<>(plan.queues().stream().map(Plan.Queue::name).toList());
    Set<String> topics = new HashSet<>(plan.topics().stream().map(Plan.Topic::name).toList());
    for (Plan.Queue queue : plan.queues()) {
      String target = queue.deadLetters().map(Plan.DeadLetters::queue).orElse(queue.name());
      String policy = Plan.Queue.redriveTitle(queue.name());
      if (queues.contains(target) || findQueue(target).isPresent()) {
        queues.add(target);
      } else if (plan.changesWhatExists()) {
        throw nowhere(policy, "dead-letter queue", target);
      } else {
        skipping.skip(policy, "its dead-letter queue \"" + target + "\" does not exist");
      }
    }
    BiConsumer<String, Named> require =
        (user, needed) -> {
          String name = needed.name();
          boolean isNowhere =
              needed.kind() == Named.Kind.QUEUE
                  ? queues.add(name) && findQueue(name).isEmpty()
                  : topics.add(name) && findTopic(name).isEmpty();
          if (isNowhere) {
            throw nowhere(user, needed.kind().word(), name);
          }
        };
    for (Plan.Subscription each : plan.subscriptions()) {
      if (!each.isOptional()) {
        each.needs().forEach(it -> require.accept(each.title(), it));
      }
    }
    plan.setups().forEach(each -> each.needs().forEach(it -> require.accept(each.title(), it)));
  }

  private CommandFailure nowhere(String user, String kind, String name) {
    return CommandFailure.refused(
        "%s%s \"%s\" is neither in the file nor in the cluster"
            .formatted(plan.at(user), kind, name));
  }

  /** A refusal names the resource, and says how many others are there already. */
  private void runTogether(List<Task> tasks) {
    List<Future<Step>> begun = concurrently.run(tasks, task -> task.calls().get());
    begun.stream()
        .filter(each -> each.state() == Future.State.SUCCESS)
        .forEach(each -> steps.add(each.resultNow()));
    for (int i = 0; i < begun.size(); i++) {
      if (begun.get(i).state() == Future.State.FAILED) {
        throw failure(tasks.get(i).title(), begun.get(i).exceptionNow());
      }
    }
  }

  private RuntimeException failure(String title, Throwable cause) {
    long created = steps.stream().filter(step -> step.outcome() == Outcome.CREATED).count();
    String others = created == 0 ? "" : ", after " + created + " others were created";
    return switch (cause) {
      case StatusRuntimeException refusal -> Failures.at(plan.at(title) + title + others, refusal);
      case RuntimeException other -> other;
      default -> new IllegalStateException(cause);
    };
  }

  private Optional<String> findQueue(String name) {
    Optional<String> url = QueueNames.find(session, name);
    url.ifPresent(found -> queueUrls.put(name, found));
    return url;
  }

  /** Empty for a queue that a dry run would create. */
  private Optional<String> queueArn(String name) {
    return queueUrls.containsKey(name)
        ? Optional.of(QueueNames.arn(session, name))
        : Optional.empty();
  }

  private Step queue(Plan.Queue queue) {
    Map<String, String> attributes = new LinkedHashMap<>(queue.attributes());
    queue
        .deadLetters()
        .flatMap(letters ->
            queueArn(letters.queue()).map(arn -> RedrivePolicy.text(arn, letters.maxReceives())))
        .ifPresent(policy -> attributes.put(Attributes.REDRIVE_POLICY, policy));
    Optional<String> url = findQueue(queue.name());
    if (url.isEmpty() && !dryRun) {
      CreateQueueRequest request =
          CreateQueueRequest.newBuilder()
              .setQueueName(queue.name())
              .putAllAttributes(attributes)
              .putAllTags(queue.tags())
              .build();
      queueUrls.put(queue.name(), session.sqs().createQueue(request).getQueueUrl());
    }
    return step("queue", queue.name(), url, there -> adjusting.queue(there, attributes));
  }

  private Optional<String> findTopic(String name) {
    Optional<String> arn = TopicNames.find(session, name);
    if (arn.isPresent()) {
      topicArns.put(name, arn.get());
      existing.read(session, name, arn.get());
    }
    return arn;
  }

  private Step topic(Plan.Topic topic) {
    Optional<String> arn = findTopic(topic.name());
    if (arn.isEmpty() && !dryRun) {
      CreateTopicRequest.Builder request =
          CreateTopicRequest.newBuilder()
              .setName(topic.name())
              .putAllAttributes(topic.attributes());
      if (topic.name().endsWith(Plan.FIFO)) {
        request.putAttributes("FifoTopic", "true");
      }
      topic.tags().forEach((key, value) -> request.addTagsBuilder().setKey(key).setValue(value));
      topicArns.put(topic.name(), session.sns().createTopic(request.build()).getTopicArn());
    }
    return step("topic", topic.name(), arn, there -> adjusting.topic(there, topic.attributes()));
  }

  private Step subscription(Plan.Subscription subscription) {
    String name = subscription.topic() + " -> " + subscription.target();
    String stream = "delivery stream \"" + QueueNames.of(subscription.endpoint()) + "\"";
    if (subscription.protocol().equals("firehose") && skipping.isSkipped(stream)) {
      skipping.skip(subscription.title(), stream + " is skipped");
      return new Step("subscription", name, Outcome.SKIPPED);
    }
    if (!subscription.isOptional()) {
      return subscribe(name, subscription);
    }
    return skipping
        .attempt(
            subscription.title(),
            null,
            () -> {
              subscription.needs().forEach(this::requireKnown);
              return subscribe(name, subscription);
            })
        .orElseGet(() -> new Step("subscription", name, Outcome.SKIPPED));
  }

  private void requireKnown(Named needed) {
    if (!plan.places().containsKey(needed.toString())
        && (needed.kind() == Named.Kind.QUEUE ? findQueue(needed.name()) : findTopic(needed.name()))
            .isEmpty()) {
      throw CommandFailure.refused(needed + " does not exist");
    }
  }

  private Step subscribe(String name, Plan.Subscription subscription) {
    String endpoint =
        queueArn(subscription.queue())
            .or(() -> deliveryStreamArn(subscription))
            .orElse(subscription.endpoint());
    Optional<String> arn = existing.arn(subscription.topic(), subscription.protocol(), endpoint);
    if (arn.isEmpty() && !dryRun) {
      var _ =
          session
              .sns()
              .subscribe(
                  SubscribeRequest.newBuilder()
                      .setTopicArn(Objects.requireNonNull(topicArns.get(subscription.topic())))
                      .setProtocol(subscription.protocol())
                      .setEndpoint(endpoint)
                      .putAllAttributes(subscription.attributes())
                      .build());
    }
    return step(
        "subscription",
        name,
        arn,
        // One that waits for its confirmation is listed without an ARN.
        there ->
            there.startsWith("arn:") && adjusting.subscription(there, subscription.attributes()));
  }

  private Step stream(StreamSettings stream) {
    StreamSetup setup = new StreamSetup(session, stream);
    Optional<String> arn = setup.find();
    if (arn.isEmpty() && !dryRun) {
      setup.create();
    }
    return step(
        "stream",
        stream.name(),
        arn,
        _ -> !(dryRun ? setup.differences() : setup.update()).isEmpty());
  }

  /** Our own file names a delivery stream, and the others give its ARN. */
  private Optional<String> deliveryStreamArn(Plan.Subscription subscription) {
    if (!subscription.protocol().equals("firehose") || subscription.endpoint().startsWith("arn:")) {
      return Optional.empty();
    }
    Optional<String> arn =
        DeliveryStreamSetup.find(session, subscription.endpoint())
            .map(DeliveryStreamDescription::getDeliveryStreamArn);
    if (arn.isEmpty() && !dryRun) {
      throw nowhere(subscription.title(), "delivery stream", subscription.endpoint());
    }
    return arn;
  }

  private void setUp(Setup.Kind kind) {
    runTogether(
        plan.setups().stream()
            .filter(each -> each.kind() == kind)
            .map(each -> new Task(each.title(), () -> apply(each)))
            .toList());
  }

  private Step apply(Setup setup) {
    Optional<Setup.Found> found =
        skipping.attempt(setup.title(), setup.policy(), () -> setup.apply(session, dryRun));
    return new Step(
        setup.kind().words(), setup.name(), found.map(this::outcome).orElse(Outcome.SKIPPED));
  }

  /** What exists is changed here, if the file is one that may. */
  private Step step(String kind, String name, Optional<String> there, Predicate<String> change) {
    Setup.Found found =
        there
            .map(it -> Setup.Found.differing(plan.changesWhatExists() && change.test(it)))
            .orElse(Setup.Found.NOTHING);
    return new Step(kind, name, outcome(found));
  }

  private Outcome outcome(Setup.Found found) {
    return switch (found) {
      case NOTHING -> dryRun ? Outcome.WOULD_CREATE : Outcome.CREATED;
      case DIFFERENT -> dryRun ? Outcome.WOULD_CHANGE : Outcome.CHANGED;
      case SAME -> Outcome.EXISTS;
    };
  }
}
