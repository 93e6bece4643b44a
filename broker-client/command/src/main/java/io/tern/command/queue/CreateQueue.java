package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue create}. */
@CommandLine.Command(
    name = "create",
    description = {
      "Creates a queue.",
      "If the queue already exists with the same settings, nothing changes. If it exists"
          + " with different settings, the command fails."
    },
    footer = {
      "  tern queue create orders --visibility-timeout 1m --retention 7d",
      "  tern queue create orders.fifo",
      "  tern queue create failed",
      "  tern queue create work --dead-letter-queue failed --max-receives 5"
    })
public final class CreateQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Option(
      names = "--fifo",
      description =
          "Creates a FIFO queue. Its name must end in .fifo, and such a name implies this"
              + " option.")
  private boolean fifo;

  @CommandLine.Mixin private QueueSettings settings = new QueueSettings();

  @CommandLine.Option(
      names = "--tag",
      paramLabel = "KEY=VALUE",
      description = "A tag for the queue. You can repeat this option.")
  private Map<String, String> tags = new LinkedHashMap<>();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateQueue(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (fifo && !name.endsWith(".fifo")) {
      throw CommandFailure.usage("the name of a FIFO queue must end in .fifo: " + name + ".fifo");
    }
    settings.check(name);
    return client.ask(
        console,
        session -> {
          String url =
              session
                  .sqs()
                  .createQueue(
                      CreateQueueRequest.newBuilder()
                          .setQueueName(name)
                          .putAllAttributes(
                              name.endsWith(".fifo") ? Map.of("FifoQueue", "true") : Map.of())
                          .putAllAttributes(settings.attributes(session))
                          .putAllTags(tags)
                          .build())
                  .getQueueUrl();
          return Answer.of(
              "queue \"" + name + "\" is ready: " + url,
              Value.fields().with("name", name).with("url", url));
        });
  }
}
