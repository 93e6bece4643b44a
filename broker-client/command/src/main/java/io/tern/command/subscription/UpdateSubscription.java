package io.tern.command.subscription;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.sns.SetSubscriptionAttributesRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern subscription update}. */
@CommandLine.Command(
    name = "update",
    description = "Changes the given settings of a subscription, one after the other.",
    footer = {
      "  ARN=$(tern subscription list --topic new-orders | awk '$3 ~ /review$/ {print $4}')",
      "  tern subscription update \"$ARN\" --filter '{\"kind\": [\"tea\"]}'"
    })
public final class UpdateSubscription implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "ARN",
      description = "The subscription's ARN, as tern subscription list shows it.")
  private String arn = "";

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
}
