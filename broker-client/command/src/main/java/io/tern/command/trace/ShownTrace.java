package io.tern.command.trace;

import io.tern.command.output.Answer;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.proto.console.BroadcastFigures;
import io.tern.proto.trace.TraceEvent;
import io.tern.proto.trace.TraceMessageResult;
import io.tern.proto.trace.TraceState;
import io.tern.proto.trace.TracedCopy;
import io.tern.support.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The result of {@link TraceMessage} as tables and as JSON. */
final class ShownTrace {
  private ShownTrace() {}

  static Answer answer(String id, TraceMessageResult result) {
    List<String> lines = new ArrayList<>();
    if (!result.getTopicArn().isEmpty()) {
      lines.addAll(List.of("published to " + Printable.cell(result.getTopicArn()), ""));
    }
    if (!result.getEventId().isEmpty() && !result.getEventId().equalsIgnoreCase(id)) {
      lines.addAll(List.of("a copy of the event " + Printable.cell(result.getEventId()), ""));
    }
    for (Table table : List.of(copies(result.getCopiesList()), events(result.getCopiesList()))) {
      if (!table.isEmpty()) {
        lines.addAll(table.lines());
        lines.add("");
      }
    }
    lines.add(
        "copies found: %d; messages searched: %d"
            .formatted(result.getCopiesCount(), result.getLookedAt()));
    if (result.getCopiesCount() == 0) {
      lines.add("A trace takes the ID from " + TraceMessage.ID_SOURCES);
      lines.add("An event that matches no rule has no copies: see tern bus send --dry-run.");
    }
    if (!result.getRecorded()) {
      lines.add(
          "Copies that are gone appear only if they were recorded: see tern recording start.");
      if (!result.getTopicArn().isEmpty()) {
        lines.add("To see whether a filter rejects this message, use tern topic test.");
      }
    }
    result.getWarningsList().forEach(each -> lines.add("warning: " + Printable.cell(each)));
    return new Answer(
        lines,
        Value.fields()
            .with("id", id)
            .withIf(!result.getTopicArn().isEmpty(), "topicArn", result.getTopicArn())
            .withIf(!result.getEventId().isEmpty(), "eventId", result.getEventId())
            .with("copies", result.getCopiesList().stream().map(ShownTrace::value).toList())
            .with("lookedAt", result.getLookedAt())
            .with("recorded", result.getRecorded())
            .with("complete", result.getWarningsCount() == 0)
            .with("warnings", Value.texts(result.getWarningsList())));
  }

  static Table copies(List<TracedCopy> copies) {
    if (copies.stream().anyMatch(each -> !each.getSenderArn().isEmpty())) {
      return new Table(
          List.of("WHERE", "STATE", "SENT BY", "DETAILS"),
          copies.stream()
              .map(each ->
                  List.of(
                      name(each.getLocation()),
                      word(each.getState()),
                      sender(each),
                      each.getReason()))
              .toList());
    }
    return new Table(
        List.of("WHERE", "STATE", "DETAILS"),
        copies.stream()
            .map(each -> List.of(name(each.getLocation()), word(each.getState()), each.getReason()))
            .toList());
  }

  /** Such as "rule large, topic orders". */
  private static String sender(TracedCopy copy) {
    String sender = name(copy.getSenderArn()).replaceFirst("[/:]", " ");
    return copy.getTopicArn().isEmpty()
        ? sender
        : (sender.isEmpty() ? "" : sender + ", ") + "topic " + name(copy.getTopicArn());
  }

  /** All copies share the publish, which is listed once. */
  private static Table events(List<TracedCopy> copies) {
    Set<String> topics = new HashSet<>();
    return new Table(
        List.of("TIME", "WHERE", "EVENT", "DETAILS"),
        copies.stream()
            .flatMap(copy -> copy.getEventsList().stream())
            .sorted(Comparator.comparingLong(TraceEvent::getMillis))
            .filter(
                each -> each.getState() != TraceState.PUBLISHED || topics.add(each.getLocation()))
            .map(each ->
                List.of(
                    time(each.getMillis()),
                    name(each.getLocation()),
                    word(each.getState()),
                    each.getReason()))
            .toList());
  }

  private static Value value(TracedCopy copy) {
    Value.Fields fields =
        Value.fields()
            .with("location", copy.getLocation())
            .with("state", word(copy.getState()))
            .withIf(!copy.getReason().isEmpty(), "reason", copy.getReason())
            .with("messageId", copy.getMessageId())
            .withIf(!copy.getSenderArn().isEmpty(), "senderArn", copy.getSenderArn())
            .withIf(!copy.getTargetId().isEmpty(), "targetId", copy.getTargetId())
            .withIf(!copy.getTopicArn().isEmpty(), "topicArn", copy.getTopicArn())
            .withIf(
                !copy.getSubscriptionArn().isEmpty(), "subscriptionArn", copy.getSubscriptionArn());
    if (copy.hasBroadcast()) {
      fields = fields.with("broadcast", value(copy.getBroadcast()));
    }
    return (copy.getNumber() == 0
            ? fields
            : fields.with("part", copy.getPart()).with("number", copy.getNumber()))
        .with("events", copy.getEventsList().stream().map(ShownTrace::value).toList());
  }

  private static Value value(BroadcastFigures broadcast) {
    return Value.fields()
        .with("delivered", broadcast.getDelivered())
        .with("waiting", broadcast.getWaiting())
        .with("failed", broadcast.getFailed())
        .with("retried", broadcast.getRetried())
        .with("filtered", broadcast.getFiltered())
        .with("finished", broadcast.getFinished())
        .with("paused", broadcast.getPaused());
  }

  private static Value value(TraceEvent event) {
    return Value.fields()
        .with("time", time(event.getMillis()))
        .with("event", word(event.getState()))
        .with("location", event.getLocation())
        .withIf(!event.getReason().isEmpty(), "reason", event.getReason());
  }

  static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  private static String word(TraceState state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String name(String location) {
    return location.replaceFirst("^arn:([^:]*:){4}", "");
  }
}
