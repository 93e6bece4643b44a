package io.tern.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Message;
import io.tern.proto.console.BrowseMessagesResult;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetSeriesResult;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.ListRoutesResult;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.trace.TraceMessageResult;
import io.tern.proto.trace.TraceState;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A resource whose route has failed to deliver one record, and what the tools must say about it.
 */
final class SendingResource {
  private static final String SQS = "arn:aws:sqs:us-east-1:000000000000:";
  private static final String URL = "http://localhost/000000000000/";
  private static final Pattern ID =
      Pattern.compile("(?:message_id|event_id|messageIds)\\W+([\\w-]{36})");

  private final ContractNode node;
  private final Sample sample;
  private final String user;
  private final Instance resource;
  private final String answers;

  SendingResource(ContractNode node, Sample sample, String prefix) {
    this.node = node;
    this.sample = sample;
    user = node.user(ContractNode.ALL);
    resource = node.create(user, sample, prefix);
    call("sqs.Sqs/CreateQueue queue_name: '{name}-dead'");
    run("route");
    answers = run(sample.has("send") ? "send" : "feed");
    run("break");
  }

  /** The checks that apply. They change nothing, and may pass only after a while. */
  Map<String, Runnable> clauses() {
    Map<String, Runnable> clauses =
        new TreeMap<>(
            Map.of(
                "trace",
                this::isTraced,
                "dead letters",
                this::hasDeadLetterQueue,
                "failure",
                this::isNamedAsFailing,
                "topology",
                this::isInTheTopology,
                "warning",
                this::isListedAsSender));
    clauses.keySet().removeIf(sample::isExempt);
    return clauses;
  }

  boolean hasRedrive() {
    return !sample.isExempt("dead letters") && !sample.isExempt("redrive");
  }

  private void isTraced() {
    Matcher id = ID.matcher(sample.has("traced") ? browse(value("traced")).toString() : answers);
    assertThat(id.find()).as("an ID to trace").isTrue();
    TraceMessageResult found = trace(id.group(1));
    if (sample.has("traced")) {
      assertThat(found.getEventId()).as("the ID of its origin").isNotEmpty();
      found = trace(found.getEventId());
      assertThat(found.getCopiesList())
          .allMatch(each -> each.getSenderArn().contains(resource.name()));
    }
    assertThat(found.getCopiesList())
        .as("the traced copies")
        .anyMatch(each ->
            each.getNumber() > 0 && (!hasRedrive() || each.getState() == TraceState.DEAD_LETTERED));
  }

  private TraceMessageResult trace(String id) {
    return (TraceMessageResult) call("trace.Trace/TraceMessage message_id: '" + id + "'");
  }

  private void hasDeadLetterQueue() {
    QueueFigures queue =
        ((GetSeriesResult) call("console.Console/GetSeries queue_url: '{url}{name}-dead'"))
            .getQueue();
    assertThat(queue.getTakesDeadLetters()).as("marked as a dead-letter queue").isTrue();
    assertThat(senders(ContractNode.OWNER, filled("{dead}"))).hasSize(1);
    if (hasRedrive()) {
      assertThat(queue.getReasonsList()).extracting(CareReason::getRule).contains("dead-letters");
    }
  }

  private void isNamedAsFailing() {
    assertThat(problems()).as("the overview").containsPattern(value("failure"));
  }

  private String problems() {
    return ((GetOverviewResult) call("console.Console/GetOverview with_problems: true"))
        .getProblemsList().stream()
            .map(each -> each.getName() + ": " + each.getNote())
            .collect(Collectors.joining("\n"));
  }

  private void isInTheTopology() {
    GetTopologyResult graph =
        (GetTopologyResult)
            call(
                "console.Console/GetTopology with_connectors: true around: '"
                    + resource.arn()
                    + "'");
    String target = value("target");
    assertThat(graph.getLinksList())
        .as("the links to its target")
        .filteredOn(link -> link.getFrom() == 0)
        .map(link -> graph.getPlaces(link.getTo()))
        .anyMatch(place ->
            (place.getArn().equals(target) || place.getName().endsWith(target))
                && (place.getGone() || !target.endsWith("-to")));
    if (sample.has("condition")) {
      assertThat(graph.getLinksList())
          .as("the conditions")
          .map(link -> link.getLabel())
          .contains(value("condition"));
    }
  }

  private void isListedAsSender() {
    assertThat(senders(ContractNode.OWNER, value("target")))
        .as("the senders")
        .contains(resource.arn());
    assertThat(
            senders(
                node.user(
                    "{'Effect':'Allow','Action':['sqs:List*','sns:List*','events:List*','scheduler:List*','lambda:List*'],'Resource':'*'}"),
                value("target")))
        .isEmpty();
  }

  private List<String> senders(String caller, String arn) {
    return ((ListRoutesResult) node.call(caller, "console.Console/ListRoutes to: '" + arn + "'"))
        .getSendersList().stream().map(ResourceSummary::getArn).toList();
  }

  void repairAndRedrive() throws IOException {
    run("repair");
    node.tern("queue", "redrive", filled("{name}-dead"));
  }

  void isRedriven() {
    assertThat(browse(value("redriven")).getMessagesList())
        .singleElement()
        .asString()
        .contains(filled("{record}"));
    assertThat(browse("{name}-dead").getMessagesList()).isEmpty();
    assertThat(problems()).doesNotContainPattern(value("failure"));
  }

  private BrowseMessagesResult browse(String queue) {
    return (BrowseMessagesResult)
        call("console.Console/BrowseMessages queue_url: '{url}" + queue + "'");
  }

  @CanIgnoreReturnValue
  private String run(String key) {
    return resource.calls(key).stream()
        .filter(line -> !line.equals("none"))
        .map(line -> line.startsWith("POST ") ? post(line.substring(5)) : call(line).toString())
        .collect(Collectors.joining());
  }

  private String post(String path) {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.sendAsync(
              HttpRequest.newBuilder(node.process().address().endpoint().resolve(path))
                  .header("Authorization", "Bearer " + resource.secret())
                  .POST(HttpRequest.BodyPublishers.ofString(filled("{record}")))
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .join()
          .body();
    }
  }

  @CanIgnoreReturnValue
  private Message call(String line) {
    return node.call(ContractNode.OWNER, filled(line));
  }

  private String value(String key) {
    return filled(resource.call(key));
  }

  private String filled(String line) {
    return line.replace("{dead}", "{sqs}{name}-dead")
        .replace("{record}", Destination.RECORD + "{name}")
        .replace("{sqs}", SQS)
        .replace("{url}", URL)
        .replace("{user}", user)
        .replace("{name}", resource.name());
  }

  @Override
  public String toString() {
    return sample.type();
  }
}
