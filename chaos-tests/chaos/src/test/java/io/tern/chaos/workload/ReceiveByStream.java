package io.tern.chaos.workload;

import io.grpc.ManagedChannel;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Delivery;
import io.tern.chaos.history.Outcome;
import io.tern.proto.messaging.ConsumeResponse;
import io.tern.proto.messaging.NegativeAcknowledgement;
import io.tern.proto.messaging.OpenConsume;
import io.tern.proto.messaging.Settle;
import io.tern.proto.messaging.SettleFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A step that opens a stream of {@code Consume} for one of some queues, at any node, and settles
 * what it brings, until it breaks or has lived for a while. Then it is half-closed, which gives
 * back what came too late.
 */
final class ReceiveByStream implements Step {
  /** A node and the connection to it. */
  record Node(String name, ManagedChannel channel) {}

  private static final int WINDOW = 10;
  private static final long LIVES_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final long WAIT_MILLIS = 300;
  private static final long END_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int REJECT_PERCENT = 10;
  private static final int MAX_DELAY_SECONDS = 2;

  private final List<LoadQueue> queues;
  private final List<Node> nodes;

  ReceiveByStream(List<LoadQueue> queues, List<Node> nodes) {
    this.queues = List.copyOf(queues);
    this.nodes = List.copyOf(nodes);
  }

  @Override
  public void run(Client client) {
    Node node = client.oneOf(nodes);
    new Stream(client, client.oneOf(queues), node).pass();
  }

  /** One stream from its opening to its end. */
  private static final class Stream {
    private final Client client;
    private final LoadQueue queue;
    private final Node node;
    private final Grants grants;
    private final ConsumeCall call;
    private final Map<Long, Settlement> asked = new HashMap<>();

    Stream(Client client, LoadQueue queue, Node node) {
      this.client = client;
      this.queue = queue;
      this.node = node;
      this.grants = new Grants(client, node.name());
      this.call =
          ConsumeCall.open(
              node.channel(),
              OpenConsume.newBuilder()
                  .setQueueUrl(queue.url())
                  .addAllMessageSystemAttributeNames(GrpcMessages.SYSTEM_ATTRIBUTES)
                  .addMessageAttributeNames("All")
                  .build());
    }

    void pass() {
      grant(WINDOW);
      long opened = System.nanoTime();
      while (!call.isOver() && !client.stopped() && System.nanoTime() - opened < LIVES_NANOS) {
        ConsumeResponse answer = call.next(WAIT_MILLIS);
        if (answer != null) {
          settled(answer);
          work(answer);
        }
      }
      if (!call.isOver()) {
        finish();
      }
      asked.values().forEach(each -> each.inDoubt(call.reason()));
      if (call.isBroken()) {
        if (!grants.isEmpty()) {
          // Messages may have been on their way.
          grants.take(1).notOk(Outcome.UNKNOWN, call.reason(), receive());
        }
        client.rest();
      }
    }

    private void grant(int messages) {
      grants.add(messages);
      call.credit(messages);
    }

    private Call.Receive receive() {
      return new Call.Receive(queue.name(), WINDOW, queue.fact().visibilitySeconds(), 0);
    }

    private List<Delivery> received(ConsumeResponse answer) {
      List<Delivery> deliveries =
          answer.getDeliveriesList().stream()
              .map(each -> GrpcMessages.delivery(each.getMessage()))
              .toList();
      if (!deliveries.isEmpty()) {
        grants.take(deliveries).ok(receive(), new Answer.Received(deliveries));
      }
      return deliveries;
    }

    /** Acknowledges all, or the first ones and rejects the others. */
    private void work(ConsumeResponse answer) {
      List<Delivery> deliveries = received(answer);
      if (deliveries.isEmpty()) {
        return;
      }
      long received = System.nanoTime();
      int done =
          client.happens(REJECT_PERCENT)
              ? client.random().nextInt(deliveries.size())
              : deliveries.size();
      Settle.Builder settle = Settle.newBuilder();
      for (int i = 0; i < deliveries.size(); i++) {
        client.awaitTurn();
        long number = answer.getDeliveries(i).getDelivery();
        Delivery delivery = deliveries.get(i);
        if (i < done) {
          settle.addAcknowledged(number);
          ask(
              number,
              new Call.Delete(queue.name(), delivery.messageId(), delivery.receipt()),
              received);
        } else {
          int seconds = client.random().nextInt(MAX_DELAY_SECONDS + 1);
          settle.addRejected(
              NegativeAcknowledgement.newBuilder()
                  .setDelivery(number)
                  .setVisibleAfterSeconds(seconds));
          ask(number, visibleAfter(delivery, seconds), received);
        }
      }
      call.settle(settle.build());
      grant(deliveries.size());
    }

    private void ask(long number, Call settlement, long received) {
      asked.put(number, new Settlement(client.begin(node.name()), settlement, queue, received));
    }

    private Call visibleAfter(Delivery delivery, int seconds) {
      return new Call.ChangeVisibility(
          queue.name(), delivery.messageId(), delivery.receipt(), seconds);
    }

    private void settled(ConsumeResponse answer) {
      for (long number : answer.getSettled().getDoneList()) {
        Settlement done = asked.remove(number);
        if (done != null) {
          done.done();
        }
      }
      for (SettleFailure failure : answer.getSettled().getFailedList()) {
        Settlement failed = asked.remove(failure.getDelivery());
        if (failed != null) {
          Outcome outcome = failure.getError().getSenderFault() ? Outcome.FAIL : Outcome.UNKNOWN;
          failed.begun().notOk(outcome, failure.getError().getMessage(), failed.call());
        }
      }
    }

    /** What is delivered from now on is given back at once. */
    private void finish() {
      Grants returns = new Grants(client, node.name());
      returns.add(WINDOW);
      call.halfClose();
      long since = System.nanoTime();
      while (!call.isOver() && System.nanoTime() - since < END_WITHIN_NANOS) {
        ConsumeResponse answer = call.next(WAIT_MILLIS);
        if (answer != null) {
          settled(answer);
          received(answer)
              .forEach(late ->
                  returns
                      .take(1)
                      .notOk(Outcome.UNKNOWN, "came after the half-close", visibleAfter(late, 0)));
        }
      }
      if (!call.isOver()) {
        call.cancel();
      }
    }
  }
}
