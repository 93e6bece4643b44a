package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.sqs.SetQueueAttributesRequest;
import io.tern.support.rpc.QueueNames;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue spread}. */
@CommandLine.Command(
    name = "spread",
    description = {
      "Spreads a standard queue over several partitions to increase its throughput.",
      "Clients still see a single queue. You cannot reduce the number of partitions later, and"
          + " Tern no longer moves or widens the queue by itself."
          + " A FIFO queue can only be spread when you create it: tern queue create NAME.fifo"
          + " --high-throughput --partitions N."
    },
    footer = "  tern queue spread orders --partitions 4")
public final class SpreadQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Option(
      names = "--partitions",
      paramLabel = "N",
      required = true,
      description = "The number of partitions. The cluster must have at least this many.")
  private int partitions;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public SpreadQueue(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          String url = QueueNames.url(session, name);
          session
              .sqs()
              .setQueueAttributes(
                  SetQueueAttributesRequest.newBuilder()
                      .setQueueUrl(url)
                      .putAttributes(QueueSettings.PARTITIONS, Integer.toString(partitions))
                      .build());
          return Answer.of(
              "queue \"" + name + "\" is spread over " + partitions + " partitions",
              Value.fields().with("name", name).with("partitions", partitions));
        });
  }
}
