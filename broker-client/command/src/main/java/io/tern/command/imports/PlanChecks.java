package io.tern.command.imports;

import io.tern.command.values.CommandLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What the cluster would refuse in the middle of an import, found before anything is made. For
 * {@link ConfigurationFile}.
 */
final class PlanChecks {
  private static final String FIFO = ".fifo";
  private static final Pattern QUEUE =
      Pattern.compile("[A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}\\.fifo");
  private static final Pattern TOPIC =
      Pattern.compile("[A-Za-z0-9_-]{1,256}|[A-Za-z0-9_-]{1,251}\\.fifo");
  private static final int MOST_RECEIVES = 1_000;
  private static final int SHOWN = 10;

  private record Range(long least, long most) {}

  private static final Map<String, Range> NUMBERS =
      Map.of(
          "VisibilityTimeout", new Range(0, 43_200),
          "DelaySeconds", new Range(0, 900),
          "ReceiveMessageWaitTimeSeconds", new Range(0, CommandLimits.POLL_SECONDS),
          "MaximumMessageSize", new Range(1_024, CommandLimits.BODY_BYTES),
          "MessageRetentionPeriod", new Range(60, 1_209_600));

  private final List<String> mistakes = new ArrayList<>();

  private PlanChecks() {}

  /**
   * Looks at everything once.
   *
   * @throws IllegalArgumentException naming what the cluster would refuse
   */
  static void check(Plan plan) {
    int things =
        plan.queues().size()
            + plan.topics().size()
            + plan.subscriptions().size()
            + plan.streams().size();
    if (things > CommandLimits.LISTED) {
      throw new IllegalArgumentException(
          "it defines %d queues, topics, subscriptions and streams; one import can create at most %d"
              .formatted(things, CommandLimits.LISTED));
    }
    PlanChecks checks = new PlanChecks();
    Map<String, Integer> times = new HashMap<>();
    plan.queues().forEach(queue -> times.merge(queue.name(), 1, Integer::sum));
    times.forEach((name, count) -> {
      if (count > 1) {
        checks.mistakes.add("queue \"" + name + "\" is defined " + count + " times");
      }
    });
    plan.queues().forEach(checks::queue);
    plan.topics().forEach(topic -> checks.name("topic", topic.name(), TOPIC, 256));
    plan.streams().forEach(stream -> checks.mistakes.addAll(stream.mistakes()));
    if (!checks.mistakes.isEmpty()) {
      int more = checks.mistakes.size() - SHOWN;
      throw new IllegalArgumentException(
          "nothing was created: "
              + String.join("; ", checks.mistakes.stream().limit(SHOWN).toList())
              + (more > 0 ? "; and " + more + " more" : ""));
    }
  }

  private void queue(Plan.Queue queue) {
    name("queue", queue.name(), QUEUE, 80);
    String where = " of queue \"" + queue.name() + "\"";
    queue
        .attributes()
        .forEach((attribute, value) -> {
          Range range = NUMBERS.get(attribute);
          if (range != null && !isWithin(range, value)) {
            mistakes.add(
                "%s%s is %s, but must be from %d to %d"
                    .formatted(attribute, where, value, range.least(), range.most()));
          }
        });
    queue
        .deadLetters()
        .ifPresent(letters -> {
          if (letters.queue().endsWith(FIFO) != queue.name().endsWith(FIFO)) {
            mistakes.add(
                "queue \"%s\" and its dead-letter queue \"%s\" must both be FIFO queues or neither"
                    .formatted(queue.name(), letters.queue()));
          }
          if (letters.maxReceives() < 1 || letters.maxReceives() > MOST_RECEIVES) {
            mistakes.add(
                "the maximum receive count%s is %d, but must be from 1 to %d"
                    .formatted(where, letters.maxReceives(), MOST_RECEIVES));
          }
        });
  }

  private void name(String kind, String name, Pattern allowed, int length) {
    if (!allowed.matcher(name).matches()) {
      mistakes.add(
          ("\"%s\" is not a valid %s name: it must have 1 to %d letters from A to Z,"
                  + " digits, hyphens and underscores")
              .formatted(name, kind, length));
    }
  }

  private static boolean isWithin(Range range, String value) {
    return value.strip().matches("\\d{1,15}")
        && Long.parseLong(value.strip()) >= range.least()
        && Long.parseLong(value.strip()) <= range.most();
  }
}
