package io.tern.definitions;

import io.tern.definitions.setup.StreamSettings;
import io.tern.support.rpc.RpcLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the cluster would refuse in the middle of an import, found before anything is made. For
 * {@link ConfigurationFile}.
 */
final class PlanChecks {
  private static final Pattern QUEUE =
      Pattern.compile("[A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}\\.fifo");
  private static final Pattern TOPIC =
      Pattern.compile("[A-Za-z0-9_-]{1,256}|[A-Za-z0-9_-]{1,251}\\.fifo");
  private static final int MOST_RECEIVES = 1_000;
  static final String MAX_RECEIVES = "maxReceiveCount";
  private static final int SHOWN = 10;

  private record Range(long least, long most) {}

  private static final Map<String, Range> NUMBERS =
      Map.of(
          MAX_RECEIVES,
          new Range(1, MOST_RECEIVES),
          "VisibilityTimeout",
          new Range(0, 43_200),
          "DelaySeconds",
          new Range(0, 900),
          "ReceiveMessageWaitTimeSeconds",
          new Range(0, RpcLimits.POLL_SECONDS),
          "MaximumMessageSize",
          new Range(1_024, RpcLimits.BODY_BYTES),
          "MessageRetentionPeriod",
          new Range(60, 1_209_600));

  private final Plan plan;
  private final Set<String> titles = new HashSet<>();
  private final List<String> mistakes = new ArrayList<>();

  private PlanChecks(Plan plan) {
    this.plan = plan;
  }

  /**
   * Looks at everything once.
   *
   * @throws IllegalArgumentException naming what the cluster would refuse
   */
  static void check(Plan plan) {
    if (plan.size() > RpcLimits.LISTED) {
      throw new IllegalArgumentException(
          "it defines %d queues, topics, subscriptions and streams; one import can create at most %d"
              .formatted(plan.size(), RpcLimits.LISTED));
    }
    PlanChecks checks = new PlanChecks(plan);
    plan.queues().forEach(checks::queue);
    plan.topics().forEach(checks::topic);
    plan.streams().forEach(checks::stream);
    plan.setups().forEach(setup -> checks.once(setup.title()));
    if (!checks.mistakes.isEmpty()) {
      int more = checks.mistakes.size() - SHOWN;
      throw new IllegalArgumentException(
          "nothing was created: "
              + String.join("; ", checks.mistakes.stream().limit(SHOWN).toList())
              + (more > 0 ? "; and " + more + " more" : ""));
    }
    var _ = plan.queuesInStages();
  }

  private void queue(Plan.Queue queue) {
    String title = queue.title();
    once(title);
    name(title, "queue", queue.name(), QUEUE, 80);
    queue
        .attributes()
        .forEach((attribute, value) -> {
          Range range = NUMBERS.get(attribute);
          String setting = attribute + " of " + title;
          if (range != null && !isWithin(range, value)) {
            add(
                setting,
                "%s is %s, but must be a whole number from %d to %d"
                    .formatted(setting, value, range.least(), range.most()));
          }
        });
    queue.deadLetters().ifPresent(letters -> deadLetters(queue, letters));
  }

  private void deadLetters(Plan.Queue queue, Plan.DeadLetters letters) {
    String policy = Plan.Queue.redriveTitle(queue.name());
    if (letters.queue().endsWith(Plan.FIFO) != queue.name().endsWith(Plan.FIFO)) {
      add(
          policy,
          "%s and its dead-letter queue \"%s\" must both be FIFO queues or neither"
              .formatted(queue.title(), letters.queue()));
    }
    if (letters.maxReceives() < 1 || letters.maxReceives() > MOST_RECEIVES) {
      add(
          policy,
          "the maximum receive count of %s is %d, but must be from 1 to %d"
              .formatted(queue.title(), letters.maxReceives(), MOST_RECEIVES));
    }
  }

  private void topic(Plan.Topic topic) {
    name(topic.title(), "topic", topic.name(), TOPIC, 256);
    if (Boolean.parseBoolean(topic.attributes().get("FifoTopic"))
        && !topic.name().endsWith(Plan.FIFO)) {
      add(topic.title(), topic.title() + " is a FIFO topic, so its name must end in .fifo");
    }
    // A goaws file may list a topic again, with more subscriptions.
    if (plan.changesWhatExists()) {
      once(topic.title());
    }
  }

  private void stream(StreamSettings stream) {
    once(Plan.title(stream));
    stream.mistakes().forEach(mistake -> add(Plan.title(stream), mistake));
  }

  private void once(String title) {
    if (!titles.add(title)) {
      add(title, title + " is defined twice");
    }
  }

  private void name(String title, String kind, String name, Pattern allowed, int length) {
    if (!allowed.matcher(name).matches()) {
      add(
          title,
          ("\"%s\" is not a valid %s name: it must have 1 to %d letters from A to Z,"
                  + " digits, hyphens and underscores")
              .formatted(name, kind, length));
    }
  }

  private void add(String title, String mistake) {
    mistakes.add(plan.at(title) + mistake);
  }

  /** False for a number that a queue cannot have. */
  static boolean isInRange(String attribute, String value) {
    Range range = NUMBERS.get(attribute);
    return range == null || isWithin(range, value);
  }

  /** The value itself, unless it is a number that a queue cannot have. */
  static String nearest(String attribute, String value) {
    Range range = NUMBERS.get(attribute);
    return range == null || !value.matches("-?\\d{1,18}")
        ? value
        : Long.toString(Math.clamp(Long.parseLong(value), range.least(), range.most()));
  }

  static boolean isQueueName(String name) {
    return QUEUE.matcher(name).matches();
  }

  static boolean isTopicName(String name) {
    return TOPIC.matcher(name).matches();
  }

  private static boolean isWithin(Range range, String value) {
    return value.strip().matches("\\d{1,15}")
        && Long.parseLong(value.strip()) >= range.least()
        && Long.parseLong(value.strip()) <= range.most();
  }
}
