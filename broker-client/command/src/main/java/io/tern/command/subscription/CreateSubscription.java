package io.tern.command.subscription;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern subscription create}. */
@CommandLine.Command(
    name = "create",
    description = {
      "Subscribes a queue, a URL, an email address or another endpoint to a topic.",
      "Endpoints such as URLs and email addresses must confirm the subscription before"
          + " they receive messages."
    },
    footer = {
      "  tern queue create billing && tern queue create review",
      "  tern subscription create new-orders --queue billing --raw",
      "  tern subscription create new-orders --queue review \\",
      "      --filter '{\"amount\": [{\"numeric\": [\">\", 100]}]}'",
      "  tern subscription create new-orders --protocol https --address https://shop.example/hook"
    })
public final class CreateSubscription implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "TOPIC", description = "The name or ARN of the topic.")
  private String topic = "";

  @CommandLine.Option(
      names = "--queue",
      paramLabel = "NAME",
      description = "The queue to deliver messages to.")
  private @Nullable String queue;

  @CommandLine.Option(
      names = "--protocol",
      paramLabel = "PROTOCOL",
      description =
          "The protocol, if you do not use --queue: http, https, email, email-json, sms,"
              + " lambda and others.")
  private @Nullable String protocol;

  @CommandLine.Option(
      names = {"--address", "--notification-endpoint"},
      paramLabel = "ADDRESS",
      description = "The endpoint for --protocol: a URL, email address, phone number or ARN.")
  private @Nullable String address;

  @CommandLine.Mixin private SubscriptionSettings settings = new SubscriptionSettings();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateSubscription(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if ((queue == null) == (protocol == null) || (protocol == null) != (address == null)) {
      throw CommandFailure.usage("give --queue, or --protocol and --address");
    }
    return client.ask(
        console,
        session -> {
          String topicArn = TopicNames.arn(session, topic);
          String target = queue == null ? String.valueOf(address) : QueueNames.arn(session, queue);
          String arn = session.sns().subscribe(request(topicArn, target)).getSubscriptionArn();
          return Answer.of(
              "subscribed " + target + ": " + arn,
              Value.fields()
                  .with("topic", TopicNames.of(topicArn))
                  .with("protocol", protocol == null ? "sqs" : protocol)
                  .with("endpoint", target)
                  .with("arn", arn));
        });
  }

  private SubscribeRequest request(String topicArn, String target) {
    return SubscribeRequest.newBuilder()
        .setTopicArn(topicArn)
        .setProtocol(protocol == null ? "sqs" : protocol)
        .setEndpoint(target)
        .setReturnSubscriptionArn(true)
        .putAllAttributes(settings.attributes())
        .build();
  }
}
