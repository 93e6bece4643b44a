package io.tern.command.topic;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.GetTopologyRequest;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.Link;
import io.tern.proto.console.Place;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern topology}. */
@CommandLine.Command(
    name = "topology",
    description =
        "Shows how topics, queues, streams, connectors and their destinations are connected.",
    footer = {"  tern topology", "  tern topology --queue billing --hops 1"})
public final class ShowTopology implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--topic",
      paramLabel = "NAME",
      description = "Shows only what the topic with this name or ARN delivers to.")
  private @Nullable String topic;

  @CommandLine.Option(
      names = "--queue",
      paramLabel = "NAME",
      description = "Shows only the connections to and from this queue.")
  private @Nullable String queue;

  @CommandLine.Option(
      names = "--hops",
      paramLabel = "N",
      description =
          "How many connections to follow from that topic or queue, from 1 to 10. Default: 2.")
  private int hops = 2;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ShowTopology(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (topic != null && queue != null) {
      throw CommandFailure.usage("give --topic or --queue, not both");
    }
    if (hops < 1) {
      throw CommandFailure.usage("--hops must be at least 1");
    }
    return client.ask(console, session -> answer(session.console().getTopology(request(session))));
  }

  private GetTopologyRequest request(Session session) {
    GetTopologyRequest.Builder request =
        GetTopologyRequest.newBuilder().setHops(hops).setWithConnectors(true);
    if (topic != null) {
      request.setAround(TopicNames.arn(session, topic));
    } else if (queue != null) {
      request.setAround(QueueNames.arn(session, queue));
    }
    return request.build();
  }

  private static Answer answer(GetTopologyResult result) {
    List<List<String>> rows = sourceRows(result);
    List<Value> links = new ArrayList<>();
    for (Link link : result.getLinksList()) {
      Place from = result.getPlaces(link.getFrom());
      Place to = result.getPlaces(link.getTo());
      String what =
          link.getDenied() ? "?" : link.getLabel().isEmpty() ? unlabelled(from) : link.getLabel();
      rows.add(row(named(from), what, to));
      links.add(
          Value.fields()
              .with("from", link.getFrom())
              .with("to", link.getTo())
              .with("kind", word(link.getKind()))
              .withIf(!link.getDenied(), "label", link.getLabel())
              .withIf(
                  !link.getSubscriptionArn().isEmpty(), "subscription", link.getSubscriptionArn()));
    }
    Answer answer =
        Answer.of(
            new Table(List.of("FROM", "WHAT", "TO", "WAITING", "NOTE"), rows),
            "no subscriptions and no dead-letter queues",
            Value.fields()
                .with("places", result.getPlacesList().stream().map(ShowTopology::value).toList())
                .with("links", links)
                .with("more", result.getCut()));
    return result.getCut()
        ? answer.andLine("there is more: narrow it with --topic, --queue or --hops")
        : answer;
  }

  /** The connectors that no link leads to. Schedules, rules and alarms then send by themselves. */
  private static List<List<String>> sourceRows(GetTopologyResult result) {
    List<List<String>> rows = new ArrayList<>();
    Set<Integer> reached =
        result.getLinksList().stream().map(Link::getTo).collect(Collectors.toSet());
    Set<Integer> sending =
        result.getLinksList().stream().map(Link::getFrom).collect(Collectors.toSet());
    for (int at = 0; at < result.getPlacesCount(); at++) {
      Place place = result.getPlaces(at);
      // Only the right side of a row shows a status.
      if (place.getKind() == Place.Kind.CONNECTOR && !reached.contains(at)) {
        boolean isSource = place.getArn().matches("arn:[^:]*:(scheduler|events|cloudwatch):.*");
        if (!isSource) {
          rows.add(row("outside", "everything", place));
        } else if (!sending.contains(at) || place.getCount() > 0 || !place.getNote().isEmpty()) {
          rows.add(
              List.of(
                  named(place),
                  "-",
                  "-",
                  place.hasCount() ? Long.toString(place.getCount()) : "-",
                  place.getNote()));
        }
      }
    }
    return rows;
  }

  private static List<String> row(String from, String what, Place to) {
    boolean hasNoCount =
        to.getGone() || !to.getNoun().isEmpty() || to.getKind() == Place.Kind.EXTERNAL;
    return List.of(
        from,
        what,
        to.getNoun().isEmpty() ? to.getName() : named(to),
        to.hasCount() ? Long.toString(to.getCount()) : hasNoCount ? "-" : "?",
        to.getNote());
  }

  private static String unlabelled(Place from) {
    return switch (from.getNoun()) {
      case "rule" -> "matching events";
      case "alarm" -> "notifications";
      default -> "everything";
    };
  }

  private static String named(Place place) {
    return (place.getNoun().isEmpty() ? word(place.getKind()) : place.getNoun())
        + " "
        + place.getName();
  }

  private static Value value(Place place) {
    Value.Fields fields =
        Value.fields()
            .with("kind", word(place.getKind()))
            .withIf(!place.getNoun().isEmpty(), "noun", place.getNoun())
            .with("name", place.getName())
            .with("arn", place.getArn())
            .with("gone", place.getGone())
            .with("severity", word(place.getSeverity()))
            .withIf(!place.getNote().isEmpty(), "note", place.getNote());
    return place.hasCount() ? fields.with("count", place.getCount()) : fields;
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
