package io.tern.command.schedule;

import io.tern.command.output.Answer;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.values.Seconds;
import io.tern.command.values.Stopwatch;
import io.tern.definitions.setup.ResourcePages;
import io.tern.definitions.setup.Setup;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.support.rpc.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The recent failed deliveries of one schedule, rule or alarm, as commands print them. */
public record ShownFailures(List<DeliveryFailure> all) {

  public static final ShownFailures NONE = new ShownFailures(List.of());

  /** Those of one rule or alarm. */
  public static ShownFailures of(Session session, String arn) {
    return byArn(session, ListResourcesRequest.newBuilder().setArn(arn)).getOrDefault(arn, NONE);
  }

  /** Those of all rules or all alarms, by ARN. */
  public static Map<String, ShownFailures> of(Session session, Setup.Kind kind) {
    return byArn(session, ListResourcesRequest.newBuilder().setType(kind.type()));
  }

  private static Map<String, ShownFailures> byArn(
      Session session, ListResourcesRequest.Builder request) {
    Map<String, ShownFailures> found = new HashMap<>();
    ResourcePages.readable(session, request)
        .forEach(each ->
            found.put(each.getArn(), new ShownFailures(each.getStatus().getFailuresList())));
    return found;
  }

  public boolean isFailing() {
    return all.stream().anyMatch(each -> !each.getResolved());
  }

  /** The first unresolved failure with its age; empty if there is none. */
  public String summary() {
    return all.stream()
        .filter(each -> !each.getResolved())
        .findFirst()
        .map(each -> age(each) + ": " + each.getReason())
        .orElse("");
  }

  /** A list whose rows end with their summaries. That column appears only if one is failing. */
  public static Table table(List<String> headings, List<List<String>> rows) {
    return rows.stream().allMatch(row -> row.getLast().isEmpty())
        ? new Table(headings, rows.stream().map(row -> row.subList(0, headings.size())).toList())
        : new Table(Stream.concat(headings.stream(), Stream.of("FAILING")).toList(), rows);
  }

  /**
   * The answer with a table of them, and with the field "failures".
   *
   * @param item the heading for what was sent, such as EVENT
   */
  public Answer addTo(Answer answer, String item, Session session) {
    List<String> lines = new ArrayList<>();
    if (!all.isEmpty()) {
      ShortArns arns = ShortArns.of(session);
      int first = all.getFirst().getDueMillis() == 0 ? 1 : 0;
      List<String> headings = List.of("DUE", "FAILED", "TARGET", item, "REASON");
      lines.add("");
      lines.addAll(
          new Table(
                  headings.subList(first, headings.size()),
                  all.stream()
                      .map(each -> row(each, arns).subList(first, headings.size()))
                      .toList())
              .lines());
    }
    return answer.and(lines, "failures", all.stream().map(ShownFailures::value).toList());
  }

  private static List<String> row(DeliveryFailure failure, ShortArns arns) {
    return List.of(
        time(failure.getDueMillis()),
        age(failure),
        arns.shortened(failure.getTarget()),
        outcome(failure),
        (failure.getResolved() ? "(resolved) " : "") + failure.getReason());
  }

  private static Value value(DeliveryFailure failure) {
    return Value.fields()
        .withIf(failure.getDueMillis() != 0, "due", time(failure.getDueMillis()))
        .with("failed", time(failure.getFailedMillis()))
        .with("target", failure.getTarget())
        .with("outcome", outcome(failure))
        .with("reason", failure.getReason())
        .with("resolved", failure.getResolved());
  }

  private static String outcome(DeliveryFailure failure) {
    return failure.getOutcome().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String age(DeliveryFailure failure) {
    return Seconds.age(Stopwatch.millisSince(failure.getFailedMillis())) + " ago";
  }

  private static String time(long millis) {
    return Instant.ofEpochSecond(millis / 1_000).toString();
  }
}
