package io.tern.command.queue;

import io.tern.command.output.Console;
import io.tern.command.output.ItemStream;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.Seconds;
import io.tern.proto.sqs.BatchResultErrorEntry;
import io.tern.proto.sqs.DeleteMessageBatchRequest;
import io.tern.proto.sqs.DeleteMessageBatchRequestEntry;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.RpcLimits;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern queue receive}. */
@CommandLine.Command(
    name = "receive",
    description = {
      "Receives messages and prints them.",
      "The messages are hidden from other consumers for the visibility timeout and then"
          + " become available again, unless you pass --delete."
    },
    footer = {
      "  tern queue receive orders --wait 20s",
      "  tern queue receive orders --max 10 --delete --output json",
      "  tern queue receive orders --follow --max 100"
    })
public final class ReceiveMessages implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Option(
      names = "--max",
      paramLabel = "N",
      description =
          "The maximum number of messages to receive (default: 1); required with --follow.")
  private @Nullable Integer max;

  @CommandLine.Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = Seconds.Converter.class,
      description =
          "How long to wait for a message, up to 20s. If you omit it, the queue's setting"
              + " applies.")
  private @Nullable Seconds wait;

  @CommandLine.Option(
      names = "--visibility",
      paramLabel = "TIME",
      converter = Seconds.Converter.class,
      description =
          "The visibility timeout for these messages. If you omit it, the queue's setting"
              + " applies.")
  private @Nullable Seconds visibility;

  @CommandLine.Option(
      names = "--delete",
      description = "Deletes the messages after they are printed.")
  private boolean delete;

  @CommandLine.Option(
      names = "--follow",
      description = "Keeps polling when the queue is empty, until --max messages have arrived.")
  private boolean follow;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private long received;

  public ReceiveMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = most();
    return client.run(session -> {
      String url = QueueNames.url(session, name);
      ItemStream items =
          ItemStream.begin(
              client.output(), console.out(), Value.fields().with("queue", name), "messages");
      boolean isEmpty = false;
      try {
        receive(session, url, most, items);
        isEmpty = received == 0;
      } finally {
        items.end(
            isEmpty ? List.of("no messages") : List.of(),
            Value.fields().with("received", received).with("deleted", delete));
      }
      return 0;
    });
  }

  private int most() {
    if (follow && max == null) {
      throw CommandFailure.usage("--follow needs --max, to know when to end");
    }
    int most = max == null ? 1 : max;
    if (most < 1 || most > CommandLimits.MESSAGES) {
      throw CommandFailure.usage("--max must be from 1 to " + CommandLimits.MESSAGES);
    }
    if (wait != null && wait.count() > RpcLimits.POLL_SECONDS) {
      throw CommandFailure.usage("--wait must be at most " + RpcLimits.POLL_SECONDS + "s");
    }
    return most;
  }

  private void receive(Session session, String url, int most, ItemStream items) throws IOException {
    while (received < most) {
      int wanted = (int) Math.min(most - received, 10);
      List<Message> messages =
          Throttling.retry(
                  () -> session.sqs(RpcLimits.POLL_SECONDS).receiveMessage(request(url, wanted)))
              .getMessagesList();
      for (Message message : messages) {
        ReceivedMessage printed = new ReceivedMessage(message);
        items.item(printed.lines(""), printed.value());
        received++;
      }
      if (delete && !messages.isEmpty()) {
        delete(session, url, messages);
      }
      if (messages.isEmpty() && !follow) {
        return;
      }
    }
  }

  private ReceiveMessageRequest request(String url, int count) {
    ReceiveMessageRequest.Builder request =
        ReceiveMessageRequest.newBuilder()
            .setQueueUrl(url)
            .setMaxNumberOfMessages(count)
            .addMessageSystemAttributeNames("All")
            .addMessageAttributeNames("All");
    if (visibility != null) {
      request.setVisibilityTimeout(visibility.count());
    }
    // What came already is shown; more is taken only if it is there.
    if (follow) {
      request.setWaitTimeSeconds(RpcLimits.POLL_SECONDS);
    } else if (received > 0) {
      request.setWaitTimeSeconds(0);
    } else if (wait != null) {
      request.setWaitTimeSeconds(wait.count());
    }
    return request.build();
  }

  static void delete(Session session, String url, List<Message> messages) {
    DeleteMessageBatchRequest.Builder request =
        DeleteMessageBatchRequest.newBuilder().setQueueUrl(url);
    for (int i = 0; i < messages.size(); i++) {
      request.addEntries(
          DeleteMessageBatchRequestEntry.newBuilder()
              .setId(Integer.toString(i))
              .setReceiptHandle(messages.get(i).getReceiptHandle()));
    }
    List<BatchResultErrorEntry> failed =
        Throttling.retry(() -> session.sqs().deleteMessageBatch(request.build())).getFailedList();
    if (!failed.isEmpty()) {
      throw CommandFailure.refused(
          failed.size() + " messages were not deleted: " + failed.getFirst().getMessage());
    }
  }
}
