package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.sqs.SetQueueAttributesRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue update}. */
@CommandLine.Command(
    name = "update",
    description =
        "Changes the given settings of a queue. The others keep their values; defaults apply only to new queues.",
    footer = {"  tern queue update orders --dead-letter-queue failed --max-receives 5"})
public final class UpdateQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Mixin private QueueSettings settings = new QueueSettings();
  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public UpdateQueue(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    settings.check(name);
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    Map<String, String> attributes = settings.attributes(session);
    if (attributes.isEmpty()) {
      throw CommandFailure.usage("give at least one setting to change");
    }
    session
        .sqs()
        .setQueueAttributes(
            SetQueueAttributesRequest.newBuilder()
                .setQueueUrl(QueueNames.url(session, name))
                .putAllAttributes(attributes)
                .build());
    return Answer.of("queue \"" + name + "\" is updated", Value.fields().with("name", name));
  }
}
