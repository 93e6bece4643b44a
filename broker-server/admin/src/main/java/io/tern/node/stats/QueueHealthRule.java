package io.tern.node.stats;

import io.tern.proto.console.CareReason;
import io.tern.proto.console.Severity;
import io.tern.proto.readings.PartReading;
import io.tern.state.limits.Limits;
import io.tern.state.queue.MoveTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Why a queue may need care: pure functions of its definition and a reading. */
enum QueueHealthRule {
  RETENTION("retention"),
  DEAD_LETTERS("dead-letters"),
  MOVE_FAILED("move-failed"),
  NO_RECEIVER("no-receiver"),
  FALLS_BEHIND("falls-behind"),
  IN_FLIGHT("in-flight"),
  DEAD_LETTER_QUEUE_GONE("dead-letter-queue-gone");

  private static final List<QueueHealthRule> ALL = List.of(values());
  private static final int NEW_SECONDS = 3_600;
  private static final int UNASKED_SECONDS = 300;
  private static final int BEHIND_SECONDS = 600;

  private final String text;

  QueueHealthRule(String text) {
    this.text = text;
  }

  /** The worst that any rule finds. */
  static Severity worst(QueueFacts queue, PartReading reading) {
    Severity worst = Severity.WELL;
    for (QueueHealthRule rule : ALL) {
      Severity found = rule.severity(queue, reading);
      worst = found.getNumber() > worst.getNumber() ? found : worst;
    }
    return worst;
  }

  /** All that they find, in words, worst first. */
  static List<CareReason> reasons(QueueFacts queue, PartReading reading) {
    List<CareReason> reasons = new ArrayList<>();
    for (QueueHealthRule rule : ALL) {
      Severity severity = rule.severity(queue, reading);
      if (severity != Severity.WELL) {
        reasons.add(
            CareReason.newBuilder()
                .setRule(rule.text)
                .setSeverity(severity)
                .setText(rule.words(queue, reading, severity == Severity.BAD))
                .build());
      }
    }
    reasons.sort(Comparator.comparingInt(reason -> -reason.getSeverityValue()));
    return reasons;
  }

  /** Of one part: each may have the whole number in flight. */
  static boolean isCrowded(long inFlight) {
    return inFlight * 10 > Limits.IN_FLIGHT_MESSAGES * 9L;
  }

  private Severity severity(QueueFacts queue, PartReading now) {
    return switch (this) {
      case RETENTION ->
          level(
              now.getExpired() > 0 || isAging(queue, now),
              isLosing(queue, now) || now.getOldestSeconds() * 10L > queue.retentionSeconds() * 9);
      case DEAD_LETTERS ->
          level(
              queue.takesDeadLetters() && PartStats.messages(now) > 0,
              PartStats.grownSeconds(now) < NEW_SECONDS);
      case MOVE_FAILED ->
          level(!now.getMove().getFailure().isEmpty() && PartStats.messages(now) > 0, false);
      case NO_RECEIVER -> level(awaitsConsumers(queue, now) && isUnasked(now), false);
      case FALLS_BEHIND ->
          level(
              awaitsConsumers(queue, now)
                  && !isUnasked(now)
                  && now.getBehindSeconds() >= BEHIND_SECONDS
                  && now.getSent() > now.getDeleted(),
              false);
      case IN_FLIGHT -> level(now.getCrowded(), false);
      case DEAD_LETTER_QUEUE_GONE -> level(!queue.goneDeadLetterQueue().isEmpty(), false);
    };
  }

  private static boolean isAging(QueueFacts queue, PartReading now) {
    return now.getOldestSeconds() * 2L > queue.retentionSeconds();
  }

  /** Messages have expired recently, and more are about to. */
  static boolean isLosing(QueueFacts queue, PartReading now) {
    return now.getExpired() > 0 && isAging(queue, now);
  }

  private static boolean awaitsConsumers(QueueFacts queue, PartReading now) {
    return now.getVisible() > 0 && !queue.takesDeadLetters();
  }

  private static boolean isUnasked(PartReading now) {
    return now.getUnaskedSeconds() >= UNASKED_SECONDS && now.getReceived() == 0;
  }

  private static Severity level(boolean applies, boolean isBad) {
    if (!applies) {
      return Severity.WELL;
    }
    return isBad ? Severity.BAD : Severity.LOOK;
  }

  /** The text continues the name of the queue. */
  private String words(QueueFacts queue, PartReading now, boolean isBad) {
    return switch (this) {
      case RETENTION -> retention(queue, now, isBad);
      case DEAD_LETTERS -> deadLetters(queue, now);
      case MOVE_FAILED -> "has a failed redrive: " + failure(now.getMove().getFailure());
      case NO_RECEIVER ->
          "has no active consumers: messages have been waiting for "
              + TextFormats.span(now.getUnaskedSeconds());
      case FALLS_BEHIND ->
          "is falling behind: %s sent, %s deleted"
              .formatted(TextFormats.rate(now.getSent()), TextFormats.rate(now.getDeleted()));
      case IN_FLIGHT ->
          "has "
              + TextFormats.number(now.getInFlight())
              + " messages in flight, close to the limit at which receives stop";
      case DEAD_LETTER_QUEUE_GONE ->
          "uses the dead-letter queue " + queue.goneDeadLetterQueue() + ", which does not exist";
    };
  }

  private static String retention(QueueFacts queue, PartReading now, boolean isBad) {
    long oldest = now.getOldestSeconds();
    long retention = queue.retentionSeconds();
    if (now.getExpired() > 0) {
      return "%s messages: %s expired in the last hour"
          .formatted(isBad ? "is losing" : "has lost", TextFormats.number(now.getExpired()));
    }
    String age =
        "the oldest is %s old and the retention period is %s"
            .formatted(TextFormats.span(oldest), TextFormats.span(retention));
    if (oldest >= retention) {
      return "is losing messages: " + age;
    }
    return isBad
        ? "will lose messages in " + TextFormats.span(retention - oldest) + ": " + age
        : "has old messages: " + age;
  }

  private static String deadLetters(QueueFacts queue, PartReading now) {
    long messages = PartStats.messages(now);
    StringBuilder text = new StringBuilder("has " + TextFormats.count(messages, "dead letter"));
    String source = now.getDeadLetterSource();
    if (source.isEmpty() && !queue.sender().isEmpty() && queue.onlyForDeliveries()) {
      text.append(" from failed deliveries of the ").append(queue.sender());
    }
    if (now.hasGrownSeconds()) {
      text.append(messages == 1 ? "; it" : "; the newest")
          .append(" arrived ")
          .append(TextFormats.span(now.getGrownSeconds()))
          .append(" ago");
      if (!source.isEmpty()) {
        text.append(
            " from %s after %s"
                .formatted(source, TextFormats.count(now.getDeadLetterReceives(), "receive")));
      }
    }
    return text.toString();
  }

  private static String failure(String code) {
    if (code.equals(MoveTask.NO_SOURCE)) {
      return "a message has no source queue, so you must choose a destination";
    }
    return code.equals(MoveTask.NO_DESTINATION) ? "the destination queue does not exist" : code;
  }
}
