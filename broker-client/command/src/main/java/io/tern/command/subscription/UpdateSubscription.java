package io.tern.command.subscription;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.sns.SetSubscriptionAttributesRequest;
import io.tern.proto.sns.Subscription;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.RpcLimits;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern subscription update}. */
@CommandLine.Command(
    name = "update",
    description = "Changes the given settings of a subscription, one after the other.",
    footer =
        "  tern subscription update new-orders --queue review --filter '{\"kind\": [\"tea\"]}'")
public final class UpdateSubscription implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "ARN",
      description =
          "The subscription's ARN, as tern subscription list shows it. With --queue, name the topic instead.")
  private String arnOrTopic = "";

  @CommandLine.Option(
      names = "--queue",
      paramLabel = "NAME",
      description = "Selects the topic's subscription for this queue.")
  private @Nullable String queue;

  @CommandLine.Mixin private SubscriptionSettings settings = new SubscriptionSettings();
  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public UpdateSubscription(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (settings.attributes().isEmpty()) {
      throw CommandFailure.usage("give at least one setting to change");
    }
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    String arn = queue == null ? arnOrTopic : subscriptionOf(session, queue);
    List<String> changed = new ArrayList<>();
    try {
      settings
          .attributes()
          .forEach((name, value) -> {
            session
                .sns()
                .setSubscriptionAttributes(
                    SetSubscriptionAttributesRequest.newBuilder()
                        .setSubscriptionArn(arn)
                        .setAttributeName(name)
                        .setAttributeValue(value)
                        .build());
            changed.add(name);
          });
    } catch (StatusRuntimeException refusal) {
      throw changed.isEmpty()
          ? Missing.orRefused(refusal, arn)
          : Failures.at("changed only " + String.join(", ", changed), refusal);
    }
    return Answer.of("subscription \"" + arn + "\" is updated", Value.fields().with("arn", arn));
  }

  private String subscriptionOf(Session session, String queueName) {
    String topicArn = TopicNames.arn(session, arnOrTopic);
    String queueArn = QueueNames.arn(session, queueName);
    return TopicNames.subscriptionsOf(session, topicArn, RpcLimits.LISTED).stream()
        .filter(each -> each.getEndpoint().equals(queueArn))
        .map(Subscription::getSubscriptionArn)
        .findFirst()
        .orElseThrow(() ->
            CommandFailure.refused(
                "found no subscription of \"%s\" for the queue \"%s\""
                    .formatted(arnOrTopic, queueName)));
  }
}
