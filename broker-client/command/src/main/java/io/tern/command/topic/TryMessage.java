package io.tern.command.topic;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.MessageOptions;
import io.tern.proto.console.FilterVerdict;
import io.tern.proto.console.TestPublishRequest;
import io.tern.proto.console.TestPublishResult;
import io.tern.support.CommandFailure;
import io.tern.support.Printable;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern topic test}. */
@CommandLine.Command(
    name = "test",
    description = {
      "Shows which subscriptions would receive a message, and why the others would not.",
      "Nothing is published. The message is the BODY argument or the content of --file. If"
          + " you give neither, it is empty."
    },
    footer = {
      "  tern topic test new-orders 'a cup of tea' --attribute amount:Number=3",
      "  tern topic test new-orders --attribute kind=tea --filter '{\"kind\":[\"coffee\"]}'"
    })
public final class TryMessage implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The name or ARN of the topic.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "BODY",
      description = "The message body.")
  private @Nullable String body;

  @CommandLine.Mixin private MessageOptions message = new MessageOptions();

  @CommandLine.Option(
      names = "--filter",
      paramLabel = "JSON",
      description = "A filter policy to test instead of the topic's subscriptions.")
  private String filter = "";

  @CommandLine.Option(
      names = "--filter-body",
      description = "Applies --filter to the message body instead of the message attributes.")
  private boolean filterBody;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public TryMessage(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (filterBody && filter.isEmpty()) {
      throw CommandFailure.usage("--filter-body needs --filter");
    }
    TestPublishRequest.Builder request =
        TestPublishRequest.newBuilder()
            .setMessage(Objects.requireNonNullElse(message.body(body), ""))
            .setFilterPolicy(filter)
            .setFilterPolicyScope(filterBody ? "MessageBody" : "");
    message
        .attributes()
        .forEach(each -> request.putMessageAttributes(each.name(), PublishMessage.value(each)));
    return client.ask(
        console,
        session -> {
          request.setTopicArn(TopicNames.arn(session, name));
          TestPublishResult result = session.console().testPublish(request.build());
          return filter.isEmpty() ? ofTopic(result) : ofFilter(result.getVerdicts(0));
        });
  }

  private static Answer ofFilter(FilterVerdict verdict) {
    return Answer.of(
        verdict.getGets() ? "it matches" : "it does not match: " + Printable.cell(verdict.getWhy()),
        fields(verdict));
  }

  private static Answer ofTopic(TestPublishResult result) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (FilterVerdict each : result.getVerdictsList()) {
      rows.add(
          List.of(
              each.getGets() ? "yes" : "no",
              each.getProtocol(),
              each.getEndpoint(),
              each.getWhy()));
      values.add(
          fields(each)
              .with("protocol", each.getProtocol())
              .with("endpoint", each.getEndpoint())
              .with("arn", each.getSubscriptionArn()));
    }
    Answer answer =
        Answer.of(
            new Table(List.of("GETS", "PROTOCOL", "ENDPOINT", "WHY NOT"), rows),
            "no subscriptions",
            Value.fields()
                .with("subscriptions", result.getSubscriptions())
                .with("matching", result.getMatching())
                .with("verdicts", values));
    int listed =
        result.getVerdictsList().stream()
            .mapToInt(each -> Math.max(1, each.getSubscribers()))
            .sum();
    String shown = listed < result.getSubscriptions() ? "; " + listed + " are shown" : "";
    return rows.isEmpty()
        ? answer
        : answer.andLine(
            result.getMatching() + " of " + result.getSubscriptions() + " would get it" + shown);
  }

  private static Value.Fields fields(FilterVerdict verdict) {
    return Value.fields()
        .with("gets", verdict.getGets())
        .withIf(!verdict.getGets(), "why", verdict.getWhy())
        .withIf(!verdict.getFilter().isEmpty(), "filter", verdict.getFilter());
  }
}
