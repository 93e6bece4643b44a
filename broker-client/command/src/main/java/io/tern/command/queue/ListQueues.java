package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.command.values.NamePrefix;
import io.tern.proto.console.ListQueueFiguresRequest;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.GetQueueAttributesResult;
import io.tern.support.rpc.OtherAccounts;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern queue list}. */
@CommandLine.Command(
    name = "list",
    description = {
      "Lists queues with their message counts.",
      "The counts are of messages that are available, in flight (received but not yet"
          + " deleted) and delayed. Each is exact when its queue is asked."
    },
    footer = {
      "  tern queue list --prefix order",
      "  tern queue list --sort waiting --limit 10",
      "  tern queue list --output json"
    })
public final class ListQueues implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private NamePrefix prefix = new NamePrefix();

  @CommandLine.Mixin private ListLimit limit = new ListLimit();

  @CommandLine.Option(
      names = "--sort",
      paramLabel = "BY",
      description =
          "Sorts by "
              + SortedQueues.ORDERS
              + ", with the highest value first. Also shows ages and rates. All values are a few"
              + " seconds old.")
  private @Nullable String sort;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListQueues(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = limit.checked();
    ListQueueFiguresRequest.Sort order = sort == null ? null : SortedQueues.order(sort);
    return client.ask(
        console,
        session -> {
          Answer answer =
              order == null
                  ? list(session, most)
                  : SortedQueues.list(session, order, prefix.text(), most);
          return OtherAccounts.note(session).map(answer::andLine).orElse(answer);
        });
  }

  private Answer list(Session session, int most) {
    List<String> urls = QueueNames.urls(session, prefix.text(), most);
    Listed<String> listed = Listed.first(most, urls);
    List<String> shown = listed.rows();
    List<Optional<GetQueueAttributesResult>> answers =
        session.each(shown, url -> session.sqsAtOnce().getQueueAttributes(countsOf(url)));
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < shown.size(); i++) {
      String name = QueueNames.of(shown.get(i));
      answers
          .get(i)
          .map(answer -> Counts.of(answer.getAttributesMap()))
          .ifPresent(counts -> {
            rows.add(
                List.of(
                    name,
                    Long.toString(counts.visible()),
                    Long.toString(counts.inFlight()),
                    Long.toString(counts.delayed())));
            values.add(Value.fields().with("name", name).with("messages", counts.fields()));
          });
    }
    return listed.answer(
        new Table(List.of("QUEUE", "READY", "IN FLIGHT", "DELAYED"), rows),
        "no queues",
        "queues",
        values);
  }

  private static GetQueueAttributesRequest countsOf(String url) {
    return GetQueueAttributesRequest.newBuilder()
        .setQueueUrl(url)
        .addAttributeNames("ApproximateNumberOfMessages")
        .addAttributeNames("ApproximateNumberOfMessagesNotVisible")
        .addAttributeNames("ApproximateNumberOfMessagesDelayed")
        .build();
  }
}
