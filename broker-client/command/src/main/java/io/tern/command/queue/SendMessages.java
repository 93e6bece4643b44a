package io.tern.command.queue;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.MessageOptions;
import io.tern.command.values.Seconds;
import io.tern.proto.sqs.SendMessageBatchRequestEntry;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern queue send}. */
@CommandLine.Command(
    name = "send",
    description = {
      "Sends messages to a queue.",
      "The body is the BODY argument or the content of --file. If you give neither, each"
          + " line of standard input is sent as a separate message."
    },
    footer = {
      "  tern queue send orders 'one tea, please'",
      "  tern queue send orders --file order.json --attribute kind=tea --attribute cups:Number=2",
      "  tern queue send orders.fifo 'one tea' --group table-7 --deduplication-id 4711",
      "  seq 1000 | tern queue send orders"
    })
public final class SendMessages implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "BODY",
      description = "The message body.")
  private @Nullable String body;

  @CommandLine.Mixin private MessageOptions message = new MessageOptions();

  @CommandLine.Option(
      names = "--count",
      paramLabel = "N",
      defaultValue = "1",
      description = "How many times to send the message (default: 1).")
  private int count = 1;

  @CommandLine.Option(
      names = "--delay",
      paramLabel = "TIME",
      converter = Seconds.Converter.class,
      description = "The delivery delay, up to 15m. If you omit it, the queue's setting applies.")
  private @Nullable Seconds delay;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public SendMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    Bodies bodies = bodies();
    if (message.deduplicationId() != null && bodies.count() != 1) {
      throw CommandFailure.usage("--deduplication-id can only be used with a single message");
    }
    return client.run(session -> {
      String url = QueueNames.url(session, name);
      new Sending(session, console, client.output(), name, url).send(bodies, pattern());
      return 0;
    });
  }

  private Bodies bodies() throws IOException {
    if (count < 1 || count > CommandLimits.MESSAGES) {
      throw CommandFailure.usage("--count must be from 1 to " + CommandLimits.MESSAGES);
    }
    String given = message.body(body);
    if (given != null) {
      return Bodies.copies(given, count);
    }
    if (count != 1) {
      throw CommandFailure.usage("--count needs a message as an argument or as --file");
    }
    if (console.terminal().getAsBoolean()) {
      throw CommandFailure.usage("no message; give it as an argument, as --file, or pipe lines");
    }
    return Bodies.lines(console.in());
  }

  /** What all messages of this call have in common. */
  private SendMessageBatchRequestEntry pattern() {
    SendMessageBatchRequestEntry.Builder entry = SendMessageBatchRequestEntry.newBuilder();
    entry.putAllMessageAttributes(MessageAttributes.values(message.attributes()));
    if (message.group() != null) {
      entry.setMessageGroupId(message.group());
    }
    if (message.deduplicationId() != null) {
      entry.setMessageDeduplicationId(message.deduplicationId());
    }
    if (delay != null) {
      entry.setDelaySeconds(delay.count());
    }
    return entry.build();
  }
}
