package io.tern.command.topic;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.sns.CreateTopicRequest;
import io.tern.proto.sns.Tag;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern topic create}. */
@CommandLine.Command(
    name = "create",
    description = "Creates a topic. If the topic already exists, nothing changes.",
    footer = {
      "  tern topic create new-orders",
      "  tern topic create bookings.fifo --content-based-deduplication"
    })
public final class CreateTopic implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the topic.")
  private String name = "";

  @CommandLine.Option(
      names = "--fifo",
      description =
          "Creates a FIFO topic. Its name must end in .fifo, and such a name implies this"
              + " option.")
  private boolean fifo;

  @CommandLine.Option(
      names = "--content-based-deduplication",
      description = "For FIFO topics: treats messages with the same body as duplicates.")
  private boolean contentBasedDeduplication;

  @CommandLine.Option(
      names = "--display-name",
      paramLabel = "TEXT",
      description = "The sender name that is shown in emails.")
  private @Nullable String displayName;

  @CommandLine.Option(
      names = "--attribute",
      paramLabel = "NAME=VALUE",
      description = "Sets any other topic attribute, by its name in the SNS API.")
  private Map<String, String> attributes = new LinkedHashMap<>();

  @CommandLine.Option(
      names = "--tag",
      paramLabel = "KEY=VALUE",
      description = "A tag for the topic. You can repeat this option.")
  private Map<String, String> tags = new LinkedHashMap<>();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateTopic(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    CreateTopicRequest request = request();
    return client.ask(
        console,
        session -> {
          String arn = session.sns().createTopic(request).getTopicArn();
          return Answer.of(
              "topic \"" + name + "\" is ready: " + arn,
              Value.fields().with("name", name).with("arn", arn));
        });
  }

  private CreateTopicRequest request() {
    boolean isFifo = name.endsWith(".fifo");
    if (fifo && !isFifo) {
      throw CommandFailure.usage("the name of a FIFO topic must end in .fifo: " + name + ".fifo");
    }
    if (contentBasedDeduplication && !isFifo) {
      throw CommandFailure.usage("--content-based-deduplication is only for FIFO topics");
    }
    CreateTopicRequest.Builder request = CreateTopicRequest.newBuilder().setName(name);
    if (isFifo) {
      request.putAttributes("FifoTopic", "true");
    }
    if (contentBasedDeduplication) {
      request.putAttributes("ContentBasedDeduplication", "true");
    }
    if (displayName != null) {
      request.putAttributes("DisplayName", displayName);
    }
    request.putAllAttributes(attributes);
    tags.forEach((key, value) -> request.addTags(Tag.newBuilder().setKey(key).setValue(value)));
    return request.build();
  }
}
