package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import io.tern.client.OutgoingMessage;
import io.tern.client.Producer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A step that sends some messages at once by producers of the Java client, and waits for them. What
 * fails the producer tries again, so a failure that comes here is in doubt.
 */
final class SendByClient implements Step {
  private static final int MESSAGES = 12;
  private static final int GROUPS = 5;

  /** A queue and what sends to it. */
  record Target(LoadQueue queue, Producer producer) {}

  private final List<Target> targets;

  SendByClient(List<Target> targets) {
    this.targets = List.copyOf(targets);
  }

  @Override
  public void run(Client client) {
    Target target = client.oneOf(targets);
    List<CompletableFuture<Operation>> ends = new ArrayList<>();
    for (int left = client.random().nextInt(1, MESSAGES + 1); left > 0; left--) {
      client.awaitTurn();
      ends.add(send(client, target));
    }
    ends.forEach(CompletableFuture::join);
  }

  private static CompletableFuture<Operation> send(Client client, Target target) {
    LoadQueue queue = target.queue();
    Outgoing small = Send.small(client, queue);
    OutgoingMessage message = OutgoingMessage.of(small.body());
    Call.Send call = new Call.Send(queue.name(), small.body(), 0, null, null);
    if (queue.fifo()) {
      String group = "g" + client.random().nextInt(GROUPS);
      String id = client.nextKey();
      message = message.withGroup(group).withDeduplicationId(id);
      call = new Call.Send(queue.name(), small.body(), 0, group, id);
    }
    Call.Send sending = call;
    Recorder.Begun begun = client.begin(JavaClientWorkload.NODE);
    return target
        .producer()
        .send(message)
        .handle((sent, error) -> {
          if (error != null) {
            return begun.notOk(Outcome.UNKNOWN, error.toString(), sending);
          }
          String number = sent.sequenceNumber();
          return begun.ok(
              sending, new Answer.Stored(sent.messageId(), null, number.isEmpty() ? null : number));
        });
  }
}
