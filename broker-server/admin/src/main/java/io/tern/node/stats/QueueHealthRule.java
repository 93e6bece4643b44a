package io.tern.node.stats;

import io.tern.node.api.Pauses;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.Severity;
import io.tern.proto.readings.PartReading;
import io.tern.proto.readings.Redelivered;
import io.tern.state.Arn;
import io.tern.state.limits.Limits;
import io.tern.state.limits.StatsLimits;
import io.tern.state.queue.MoveTask;
import java.util.List;
import java.util.stream.Stream;

/**
 * Why a queue may need care: pure functions of its definition and a reading. The overview, the
 * commands and the metrics all ask these. They are in the order of {@link Urgency}.
 */
enum QueueHealthRule {
  EXPIRING("retention", "TernMessagesExpiring"),
  EXPIRED("retention", "TernMessagesExpired"),
  DEAD_LETTERS("dead-letters", "TernDeadLetters"),
  PAUSED("paused", "TernQueuePaused"),
  MOVES_WAIT("moves-wait", "TernMovesWaiting"),
  GROUP_BLOCKED("group-blocked", "TernGroupBlocked"),
  POISON("poison-message", "TernPoisonMessage"),
  IN_FLIGHT("in-flight", "TernInFlightLimit"),
  NO_RECEIVER("no-receiver", "TernNoConsumers"),
  FALLS_BEHIND("falls-behind", "TernConsumersBehind"),
  OLD("retention", "TernMessagesOld"),
  DEAD_LETTER_QUEUE_GONE("dead-letter-queue-gone", "TernDeadLetterQueueMissing"),
  MOVE_FAILED("move-failed", "TernRedriveFailed"),
  OLD_DEAD_LETTERS("dead-letters", "");

  static final List<QueueHealthRule> ALL = List.of(values());
  private static final int NEW_SECONDS = 3_600;
  private static final int UNASKED_SECONDS = 300;
  private static final int BEHIND_SECONDS = 600;

  private final String text;
  private final String alert;

  QueueHealthRule(String text, String alert) {
    this.text = text;
    this.alert = alert;
  }

  /** As Prometheus calls it; empty if it has no alert. */
  String alert() {
    return alert;
  }

  /** Whether a consumer that fails for every message would cause this. */
  static boolean followsFromFailure(CareReason reason) {
    return Stream.of(GROUP_BLOCKED, POISON, NO_RECEIVER, FALLS_BEHIND)
        .anyMatch(rule -> rule.alert.equals(reason.getAlert()));
  }

  /** The worst that any rule finds. */
  static Severity worst(QueueFacts queue, PartReading reading) {
    Severity worst = Severity.WELL;
    for (QueueHealthRule rule : ALL) {
      if (worst != Severity.BAD && rule.applies(queue, reading)) {
        worst = rule.severity();
      }
    }
    return worst;
  }

  /** The position of the most urgent rule that applies. */
  static long rank(QueueFacts queue, PartReading reading) {
    return ALL.stream().takeWhile(rule -> !rule.applies(queue, reading)).count();
  }

  /** All that they find, in words, the most urgent first. */
  static List<CareReason> reasons(QueueFacts queue, PartReading reading) {
    return ALL.stream()
        .filter(rule -> rule.applies(queue, reading))
        .map(rule -> rule.reason(queue, reading))
        .toList();
  }

  /** Of one part: each may have the whole number in flight. */
  static boolean isCrowded(long inFlight) {
    return inFlight * 10 > Limits.IN_FLIGHT_MESSAGES * 9L;
  }

  boolean applies(QueueFacts queue, PartReading now) {
    boolean hasMessages = PartStats.messages(now) > 0;
    boolean hasGrown = PartStats.grownSeconds(now) < NEW_SECONDS;
    return switch (this) {
      case EXPIRING ->
          (now.getExpired() > 0 && isAging(queue, now))
              || PartStats.retainedSeconds(now) * 10L > queue.retentionSeconds() * 9;
      case EXPIRED -> now.getExpired() > 0 && !isAging(queue, now);
      case OLD -> isAging(queue, now) && !EXPIRING.applies(queue, now);
      case DEAD_LETTERS -> queue.takesDeadLetters() && hasMessages && hasGrown;
      case OLD_DEAD_LETTERS -> queue.takesDeadLetters() && hasMessages && !hasGrown;
      case GROUP_BLOCKED -> hasPoison(queue, now) && Arn.isFifo(queue.name());
      case POISON -> hasPoison(queue, now) && !Arn.isFifo(queue.name());
      case PAUSED -> queue.pausedUntilMillis() > 0;
      case MOVES_WAIT -> now.getMovesWait();
      case IN_FLIGHT -> now.getCrowded();
      case NO_RECEIVER -> awaitsConsumers(queue, now) && isUnasked(queue, now);
      case FALLS_BEHIND ->
          awaitsConsumers(queue, now) && !isUnasked(queue, now) && isBehind(queue, now);
      case DEAD_LETTER_QUEUE_GONE -> !queue.goneDeadLetterQueue().isEmpty();
      case MOVE_FAILED -> !now.getMove().getFailure().isEmpty() && hasMessages;
    };
  }

  private Severity severity() {
    return this == EXPIRING || this == DEAD_LETTERS ? Severity.BAD : Severity.LOOK;
  }

  private static boolean isAging(QueueFacts queue, PartReading now) {
    return PartStats.retainedSeconds(now) * 2L > queue.retentionSeconds();
  }

  /** Most dead-letter queues have no consumers, but a queue for retries does. */
  private static boolean expectsConsumers(QueueFacts queue, PartReading now) {
    return queue.pausedUntilMillis() == 0
        && (!queue.takesDeadLetters()
            || queue.waitSeconds() > 0
            || now.getReceived() + now.getInFlight() > 0);
  }

  private static boolean hasPoison(QueueFacts queue, PartReading now) {
    return expectsConsumers(queue, now)
        && now.getRedelivered().getReceives()
            >= (queue.hasDeadLetterQueue()
                ? StatsLimits.POISON_RECEIVES_WITH_REDRIVE
                : StatsLimits.POISON_RECEIVES);
  }

  private static boolean awaitsConsumers(QueueFacts queue, PartReading now) {
    return now.getVisible() > 0 && expectsConsumers(queue, now);
  }

  private static boolean isUnasked(QueueFacts queue, PartReading now) {
    long seconds = queue.waitSeconds() > 0 ? queue.waitSeconds() : UNASKED_SECONDS;
    return now.getUnaskedSeconds() >= seconds && now.getReceived() == 0;
  }

  private static boolean isBehind(QueueFacts queue, PartReading now) {
    return queue.waitSeconds() > 0
        ? now.getOldestSeconds() >= queue.waitSeconds()
        : now.getBehindSeconds() >= BEHIND_SECONDS;
  }

  private CareReason reason(QueueFacts queue, PartReading now) {
    CareReason.Builder reason =
        CareReason.newBuilder()
            .setRule(text)
            .setAlert(alert)
            .setSeverity(severity())
            .setText(words(queue, now))
            .setAdvice(advice(queue, now.getRedelivered()));
    if (this == POISON || this == GROUP_BLOCKED) {
      reason
          .setMessage(now.getRedelivered().getNumber())
          .setPart(now.getRedelivered().getPart())
          .setGroup(this == POISON ? "" : now.getRedelivered().getGroup());
    }
    return reason.build();
  }

  private String advice(QueueFacts queue, Redelivered message) {
    return switch (this) {
      case EXPIRING, EXPIRED, OLD ->
          (queue.pausedUntilMillis() > 0 ? "Resume the queue" : "Start or add consumers")
              + ", or increase the message retention period.";
      case PAUSED ->
          "When its consumers are ready, resume it in the console or with \"tern queue resume -- %s\"."
              .formatted(queue.name());
      case DEAD_LETTERS, OLD_DEAD_LETTERS ->
          "View the messages to find out why they failed, fix the cause, and redrive them.";
      case GROUP_BLOCKED, POISON ->
          ("Fix the consumer, or move the message away, in the console or with"
                  + " \"tern queue move-messages --to QUEUE --part %d --in-flight -- %s %d\"."
                  + " Best choose a dead-letter queue; a redrive policy moves such messages by itself.")
              .formatted(message.getPart(), queue.name(), message.getNumber());
      case MOVES_WAIT ->
          "Enlarge the disks, or consume or purge the largest queues. If they have room, check that every partition has a leader.";
      case IN_FLIGHT -> "Check that consumers delete each message after processing it.";
      case NO_RECEIVER ->
          "Check that its consumers are running. If they run in batches, set the queue's tag tern:max-wait-seconds.";
      case FALLS_BEHIND -> "Add consumers, or make them faster.";
      case DEAD_LETTER_QUEUE_GONE ->
          "Undelete that queue if it had messages, create it again, or choose another one.";
      case MOVE_FAILED -> "Start the redrive again, with a different destination if necessary.";
    };
  }

  /** The text continues the name of the queue. */
  private String words(QueueFacts queue, PartReading now) {
    return switch (this) {
      case EXPIRING, EXPIRED, OLD -> retention(queue, now, this == EXPIRING);
      case DEAD_LETTERS, OLD_DEAD_LETTERS -> deadLetters(queue, now);
      case PAUSED -> paused(queue, now);
      case GROUP_BLOCKED -> "has a blocked message group: " + receives(now.getRedelivered());
      case POISON -> "has a message that keeps coming back: " + receives(now.getRedelivered());
      case MOVES_WAIT ->
          "has dead letters or a redrive that cannot leave: the disks are full, or the destination is unavailable";
      case MOVE_FAILED -> "has a failed redrive: " + failure(now.getMove().getFailure());
      case NO_RECEIVER ->
          "has no active consumers: messages have been waiting for "
              + TextFormats.span(now.getUnaskedSeconds());
      case FALLS_BEHIND ->
          queue.waitSeconds() > 0 || now.getSent() <= now.getDeleted()
              ? "is falling behind: its oldest message is "
                  + TextFormats.span(now.getOldestSeconds())
                  + " old"
              : "is falling behind: %s sent, %s deleted"
                  .formatted(TextFormats.rate(now.getSent()), TextFormats.rate(now.getDeleted()));
      case IN_FLIGHT ->
          "has "
              + TextFormats.number(now.getInFlight())
              + " messages in flight, close to the limit at which receives stop";
      case DEAD_LETTER_QUEUE_GONE ->
          "uses the dead-letter queue " + queue.goneDeadLetterQueue() + ", which does not exist";
    };
  }

  private static String paused(QueueFacts queue, PartReading now) {
    long leftSeconds = Math.max(0, queue.retentionSeconds() - PartStats.retainedSeconds(now));
    return "is "
        + Pauses.until(queue.pausedUntilMillis()).map(Pauses::words).orElseThrow()
        + (PartStats.messages(now) == 0
            ? ""
            : ", and its oldest message expires in " + TextFormats.span(leftSeconds));
  }

  private static String receives(Redelivered message) {
    return "message %d was received %s times"
        .formatted(message.getNumber(), TextFormats.number(message.getReceives()));
  }

  private static String retention(QueueFacts queue, PartReading now, boolean isBad) {
    long oldest = PartStats.retainedSeconds(now);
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
        text.append(" from ").append(source);
        if (now.getDeadLetterReceives() > 0) {
          text.append(" after ").append(TextFormats.count(now.getDeadLetterReceives(), "receive"));
        }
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
