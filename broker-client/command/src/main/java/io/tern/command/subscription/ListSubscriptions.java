package io.tern.command.subscription;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.proto.sns.Subscription;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern subscription list}. */
@CommandLine.Command(
    name = "list",
    description = {
      "Lists the subscriptions of one topic or of all topics.",
      "Subscriptions whose queue does not exist in this cluster are marked, because they"
          + " receive nothing.",
      "To see filters, use tern subscription describe or tern topic test."
    },
    footer = {"  tern subscription list", "  tern subscription list --topic new-orders"})
public final class ListSubscriptions implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--topic",
      paramLabel = "NAME",
      description = "Lists only the subscriptions of the topic with this name or ARN.")
  private @Nullable String topic;

  @CommandLine.Mixin private ListLimit limit = new ListLimit();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListSubscriptions(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = limit.checked();
    return client.ask(
        console,
        session -> {
          List<Subscription> found = find(session, most);
          return answer(found, MissingQueues.among(session, found), most);
        });
  }

  private List<Subscription> find(Session session, int most) {
    return topic == null
        ? TopicNames.subscriptions(session, most)
        : TopicNames.subscriptionsOf(session, TopicNames.arn(session, topic), most);
  }

  static Answer answer(List<Subscription> found, Set<String> missingQueues, int most) {
    List<String> heads = List.of("TOPIC", "PROTOCOL", "ENDPOINT", "ARN", "NOTE");
    int columns = missingQueues.isEmpty() ? heads.size() - 1 : heads.size();
    Listed<Subscription> listed = Listed.first(most, found);
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (Subscription each : listed.rows()) {
      String name = TopicNames.of(each.getTopicArn());
      boolean isMissing = missingQueues.contains(each.getEndpoint());
      String note = isMissing ? "queue not in this cluster" : "";
      rows.add(
          List.of(name, each.getProtocol(), each.getEndpoint(), each.getSubscriptionArn(), note)
              .subList(0, columns));
      values.add(
          Value.fields()
              .with("topic", name)
              .with("protocol", each.getProtocol())
              .with("endpoint", each.getEndpoint())
              .with("arn", each.getSubscriptionArn())
              .with("confirmed", each.getSubscriptionArn().startsWith("arn:"))
              .with("queueMissing", isMissing));
    }
    return listed.answer(
        new Table(heads.subList(0, columns), rows), "no subscriptions", "subscriptions", values);
  }
}
