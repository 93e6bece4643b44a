package io.tern.node.figures;

import io.tern.proto.console.CareReason;
import io.tern.proto.console.Severity;
import io.tern.proto.readings.PartReading;
import io.tern.state.limits.Limits;
import io.tern.state.queue.MoveTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Why a queue may need care: pure functions of its definition and a reading. */
enum CareRule {
  RETENTION("retention"),
  DEAD_LETTERS("dead-letters"),
  MOVE_FAILED("move-failed"),
  NO_RECEIVER("no-receiver"),
  FALLS_BEHIND("falls-behind"),
  IN_FLIGHT("in-flight"),
  DEAD_LETTER_QUEUE_GONE("dead-letter-queue-gone");

  private static final List<CareRule> ALL = List.of(values());
  private static final int NEW_SECONDS = 3_600;
  private static final int UNASKED_SECONDS = 300;
  private static final int BEHIND_SECONDS = 600;

  private final String text;

  CareRule(String text) {
    this.text = text;
  }

  /** The worst that any rule finds. */
  static Severity worst(QueueFacts queue, PartReading reading) {
    Severity worst = Severity.WELL;
    for (CareRule rule : ALL) {
      Severity found = rule.severity(queue, reading);
      worst = found.getNumber() > worst.getNumber() ? found : worst;
    }
    return worst;
  }

  /** All that they find, in words, worst first. */
  static List<CareReason> reasons(QueueFacts queue, PartReading reading) {
    List<CareReason> reasons = new ArrayList<>();
    for (CareRule rule : ALL) {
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

  /** A reason as it goes on after the name of its queue. */
  static String predicate(CareReason reason) {
    String words = reason.getText();
    if (Character.isDigit(words.charAt(0))) {
      return "has " + words;
    }
    return words.startsWith("loses") || words.startsWith("falls") ? words : "needs care: " + words;
  }

  /** Of one part: each may have the whole number in flight. */
  static boolean isCrowded(long inFlight) {
    return inFlight * 10 > Limits.IN_FLIGHT_MESSAGES * 9L;
  }

  private Severity severity(QueueFacts queue, PartReading now) {
    return switch (this) {
      case RETENTION ->
          level(
              now.getOldestSeconds() * 2L > queue.retentionSeconds(),
              now.getOldestSeconds() * 10L > queue.retentionSeconds() * 9);
      case DEAD_LETTERS ->
          level(
              queue.takesDeadLetters() && PartReadings.messages(now) > 0,
              PartReadings.grownSeconds(now) < NEW_SECONDS);
      case MOVE_FAILED ->
          level(!now.getMove().getFailure().isEmpty() && PartReadings.messages(now) > 0, false);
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

  private String words(QueueFacts queue, PartReading now, boolean isBad) {
    return switch (this) {
      case RETENTION -> retention(now.getOldestSeconds(), queue.retentionSeconds(), isBad);
      case DEAD_LETTERS -> deadLetters(queue, now);
      case MOVE_FAILED -> "its redrive failed: " + failure(now.getMove().getFailure());
      case NO_RECEIVER ->
          "messages wait, and nobody has received for " + Words.span(now.getUnaskedSeconds());
      case FALLS_BEHIND ->
          "falls behind: %s in and %s out a minute"
              .formatted(Words.number(now.getSent()), Words.number(now.getDeleted()));
      case IN_FLIGHT ->
          Words.number(now.getInFlight())
              + " messages in flight, near the limit at which receives stop";
      case DEAD_LETTER_QUEUE_GONE ->
          "its dead-letter queue " + queue.goneDeadLetterQueue() + " is gone";
    };
  }

  private static String retention(long oldest, long retention, boolean isBad) {
    String age = Words.span(oldest) + " old, and is kept for " + Words.span(retention);
    String when = oldest >= retention ? "now" : "in " + Words.span(retention - oldest);
    return isBad
        ? "loses messages " + when + ": the oldest is " + age
        : "the oldest message is " + age;
  }

  private static String deadLetters(QueueFacts queue, PartReading now) {
    long messages = PartReadings.messages(now);
    String all = Words.count(messages, "dead letter");
    String last = all + (messages == 1 ? "" : ", the last");
    String when = now.hasGrownSeconds() ? " " + Words.span(now.getGrownSeconds()) + " ago" : "";
    if (!now.getDeadLetterSource().isEmpty()) {
      int receives = now.getDeadLetterReceives();
      String often = receives == 1 ? "once" : receives + " times";
      return last
          + " from "
          + now.getDeadLetterSource()
          + when
          + ": received "
          + often
          + " and never deleted";
    }
    return (when.isEmpty() ? all : last + when)
        + (queue.topic().isEmpty()
            ? ""
            : ": it takes what the topic " + queue.topic() + " cannot deliver");
  }

  private static String failure(String code) {
    if (code.equals(MoveTask.NO_SOURCE)) {
      return "a message came from no other queue, so choose where it goes";
    }
    return code.equals(MoveTask.NO_DESTINATION) ? "the queue to move to is gone" : code;
  }
}
