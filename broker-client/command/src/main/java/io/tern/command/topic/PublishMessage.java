package io.tern.command.topic;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.MessageOptions;
import io.tern.command.values.TypedAttribute;
import io.tern.proto.sns.MessageAttributeValue;
import io.tern.proto.sns.PublishRequest;
import io.tern.proto.sns.PublishResult;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern topic publish}. */
@CommandLine.Command(
    name = "publish",
    description = {
      "Publishes a message to a topic.",
      "Every subscription whose filter policy matches gets a copy. The message is the BODY"
          + " argument or the content of --file."
    },
    footer = {
      "  tern topic publish new-orders 'a cup of tea' --attribute amount:Number=3",
      "  tern topic publish bookings.fifo --file booking.json --group room-7"
    })
public final class PublishMessage implements Callable<Integer> {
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
      names = "--subject",
      paramLabel = "TEXT",
      description = "The subject line for email deliveries.")
  private @Nullable String subject;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PublishMessage(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    String text = message.body(body);
    if (text == null) {
      throw CommandFailure.usage("give the message as an argument or as --file");
    }
    return client.ask(
        console,
        session -> {
          String arn = TopicNames.arn(session, name);
          PublishResult result = session.sns().publish(request(arn, text));
          return Answer.of(
              "published message " + result.getMessageId() + " to \"" + TopicNames.of(arn) + "\"",
              Value.fields()
                  .with("topic", TopicNames.of(arn))
                  .with("messageId", result.getMessageId())
                  .withIf(
                      !result.getSequenceNumber().isEmpty(),
                      "sequenceNumber",
                      result.getSequenceNumber()));
        });
  }

  private PublishRequest request(String arn, String text) {
    PublishRequest.Builder request = PublishRequest.newBuilder().setTopicArn(arn).setMessage(text);
    if (subject != null) {
      request.setSubject(subject);
    }
    if (message.group() != null) {
      request.setMessageGroupId(message.group());
    }
    if (message.deduplicationId() != null) {
      request.setMessageDeduplicationId(message.deduplicationId());
    }
    message.attributes().forEach(each -> request.putMessageAttributes(each.name(), value(each)));
    return request.build();
  }

  static MessageAttributeValue value(TypedAttribute attribute) {
    MessageAttributeValue.Builder value =
        MessageAttributeValue.newBuilder().setDataType(attribute.dataType());
    return attribute.isBinary()
        ? value.setBinaryValue(attribute.bytes()).build()
        : value.setStringValue(attribute.value()).build();
  }
}
