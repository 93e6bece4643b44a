package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Delivery;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import io.tern.client.Consumer;
import io.tern.client.ReceivedMessage;
import io.tern.client.TernClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A step of one client that takes what a consumer of the Java client has, acknowledges most of it
 * and rejects the rest. An error that ends the consumer ends the workload: there is none that may.
 */
final class ReceiveByClient implements Step {
  /** What a consumer holds at most. */
  static final int WINDOW = 8;

  private static final Duration WAIT = Duration.ofMillis(500);
  private static final int REJECT_PERCENT = 10;
  private static final int MAX_DELAY_SECONDS = 2;

  private final LoadQueue queue;
  private final Supplier<Consumer> opener;
  private Consumer consumer;
  private @Nullable Grants grants;

  /** A poll reports a failure that may have ended the consumer at any time since then. */
  private Recorder.@Nullable Begun lastWorking;

  ReceiveByClient(LoadQueue queue, Supplier<Consumer> opener) {
    this.queue = queue;
    this.opener = opener;
    this.consumer = opener.get();
  }

  @Override
  public void run(Client client) {
    Grants room = room(client);
    Recorder.Begun polled = client.begin(JavaClientWorkload.NODE);
    Recorder.Begun since = lastWorking == null ? polled : lastWorking;
    lastWorking = polled;
    List<ReceivedMessage> messages;
    try {
      messages = consumer.poll(WAIT);
    } catch (TernClientException ended) {
      if (!String.valueOf(ended.getMessage()).contains("Signature expired")) {
        throw ended;
      }
      // A consumer ends when a node with a wrong clock rejects it, so the application opens
      // another.
      since.notOk(
          Outcome.FAIL,
          ended.code(),
          new Call.Receive(queue.name(), WINDOW, queue.fact().visibilitySeconds(), 0));
      consumer.close();
      client.rest();
      lastWorking = client.begin(JavaClientWorkload.NODE);
      consumer = opener.get();
      return;
    }
    if (messages.isEmpty()) {
      return;
    }
    List<Delivery> deliveries =
        messages.stream().map(each -> GrpcMessages.delivery(each.message())).toList();
    room.take(deliveries)
        .ok(
            new Call.Receive(queue.name(), WINDOW, queue.fact().visibilitySeconds(), 0),
            new Answer.Received(deliveries));
    long received = System.nanoTime();
    int done =
        client.happens(REJECT_PERCENT) ? client.random().nextInt(messages.size()) : messages.size();
    List<CompletableFuture<Operation>> ends = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      client.awaitTurn();
      room.add(1);
      ReceivedMessage message = messages.get(i);
      ends.add(
          i < done ? acknowledge(client, message, received) : reject(client, message, received));
    }
    ends.forEach(CompletableFuture::join);
  }

  /** All of it is free when the consumer begins. */
  private Grants room(Client client) {
    Grants known = grants;
    if (known == null) {
      known = new Grants(client, JavaClientWorkload.NODE);
      known.add(WINDOW);
      grants = known;
    }
    return known;
  }

  private CompletableFuture<Operation> acknowledge(
      Client client, ReceivedMessage message, long received) {
    Call call = new Call.Delete(queue.name(), message.messageId(), message.receiptHandle());
    Settlement settlement = settlement(client, call, received);
    return consumer.acknowledge(message).handle((_, error) -> end(settlement, error));
  }

  private CompletableFuture<Operation> reject(
      Client client, ReceivedMessage message, long received) {
    int seconds = client.random().nextInt(MAX_DELAY_SECONDS + 1);
    Call call =
        new Call.ChangeVisibility(
            queue.name(), message.messageId(), message.receiptHandle(), seconds);
    Settlement settlement = settlement(client, call, received);
    return consumer
        .reject(message, Duration.ofSeconds(seconds))
        .handle((_, error) -> end(settlement, error));
  }

  private Settlement settlement(Client client, Call call, long received) {
    return new Settlement(client.begin(JavaClientWorkload.NODE), call, queue, received);
  }

  private static Operation end(Settlement settlement, @Nullable Throwable error) {
    return error == null ? settlement.done() : settlement.inDoubt(error.toString());
  }

  void close() {
    consumer.close();
  }
}
