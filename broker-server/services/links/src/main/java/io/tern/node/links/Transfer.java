package io.tern.node.links;

import io.tern.node.outbound.Outcome;
import io.tern.proto.sqs.Message;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Moves one received batch: sends it to the target, and deletes at the source what has arrived.
 * While the target is away it keeps the batch hidden, so an outage adds nothing to receive counts.
 */
final class Transfer {
  private final LinkWorker link;
  private final List<OutgoingMessage> waiting = new ArrayList<>();
  private final List<Message> arrived = new ArrayList<>();
  private final Backoff backoff;
  private long hiddenNanos;
  private int mostInSend = Limits.BATCH_ENTRIES;
  private boolean hasMoved;

  Transfer(LinkWorker link, List<Message> received) {
    this.link = link;
    this.backoff = link.backoff();
    this.hiddenNanos = link.clock().monotonicNanos();
    for (Message message : received) {
      OutgoingMessage outgoing = link.outgoing(message);
      if (link.wasMoved(message) && !outgoing.isLooping()) {
        arrived.add(message);
      } else {
        waiting.add(outgoing);
      }
    }
  }

  /** Returns when the batch is done with, or the link has stopped; false if nothing was moved. */
  boolean run() {
    hasMoved = !arrived.isEmpty();
    for (OutgoingMessage outgoing : List.copyOf(waiting)) {
      if (outgoing.isLooping() && waiting.contains(outgoing)) {
        link.health().looping(outgoing.message());
        holdBack(outgoing);
      }
    }
    while (!waiting.isEmpty() && !link.isStopped() && keepHidden()) {
      Optional<String> failure = send(nextSend());
      if (failure.isPresent()) {
        link.health().failed(failure.get());
        backoff.pause();
      } else {
        link.health().recovered();
        backoff.reset();
      }
    }
    deleteArrived();
    if (!waiting.isEmpty()) {
      var _ = hide(waiting.stream().map(OutgoingMessage::message).toList(), 0);
    }
    return hasMoved;
  }

  /**
   * A send has at most one message of each FIFO group: a server may fail one entry of a batch and
   * accept the next, which would change their order.
   */
  private List<OutgoingMessage> nextSend() {
    List<OutgoingMessage> next = new ArrayList<>();
    int bytes = 0;
    for (OutgoingMessage outgoing : waiting) {
      if (next.stream().noneMatch(outgoing::follows)) {
        bytes += outgoing.message().getSerializedSize();
        if (!next.isEmpty() && (bytes > LinkLimits.SEND_BYTES || next.size() == mostInSend)) {
          break;
        }
        next.add(outgoing);
      }
    }
    return next;
  }

  /** Returns why some of them must be sent again later, if they must. */
  private Optional<String> send(List<OutgoingMessage> batch) {
    List<Outcome> outcomes;
    try {
      outcomes = link.target().send(batch);
    } catch (LinkFailure failure) {
      if (!failure.isAboutContent()) {
        return Optional.of(failure.reason());
      }
      if (batch.size() == 1) {
        refused(batch.getFirst(), failure.reason());
      }
      mostInSend = 1;
      return Optional.empty();
    }
    Optional<String> failure = Optional.empty();
    for (int i = 0; i < batch.size(); i++) {
      switch (outcomes.get(i)) {
        case Outcome.Delivered _ -> delivered(batch.get(i));
        case Outcome.Refused(_, String reason) -> refused(batch.get(i), reason);
        case Outcome.Retry(_, String reason) -> failure = Optional.of(reason);
        case Outcome.Forbidden(String reason) -> failure = Optional.of(reason);
      }
    }
    return failure;
  }

  private void delivered(OutgoingMessage outgoing) {
    waiting.remove(outgoing);
    arrived.add(outgoing.message());
    link.moved(outgoing.message());
    hasMoved = true;
  }

  private void refused(OutgoingMessage outgoing, String reason) {
    Optional<OutgoingMessage> reduced = outgoing.reduced();
    if (reduced.isPresent()) {
      waiting.set(waiting.indexOf(outgoing), reduced.get());
    } else {
      link.health().rejected(outgoing.message(), reason);
      holdBack(outgoing);
    }
  }

  /** Leaves a message hidden in the source, with those that follow it in its group. */
  private void holdBack(OutgoingMessage outgoing) {
    int index = waiting.indexOf(outgoing);
    waiting.remove(index);
    waiting.subList(index, waiting.size()).removeIf(later -> later.follows(outgoing));
  }

  /** False if the source no longer has the batch for this link, as after a purge. */
  private boolean keepHidden() {
    long nowNanos = link.clock().monotonicNanos();
    if (nowNanos - hiddenNanos < TimeUnit.MILLISECONDS.toNanos(LinkLimits.RENEWAL_MILLIS)) {
      return true;
    }
    deleteArrived();
    boolean isHeld =
        hide(waiting.stream().map(OutgoingMessage::message).toList(), LinkLimits.HIDDEN_SECONDS);
    hiddenNanos = link.clock().monotonicNanos();
    return isHeld;
  }

  /** If the source does not answer, the messages become visible by themselves. */
  private boolean hide(List<Message> messages, int seconds) {
    try {
      return link.source().hide(messages, seconds);
    } catch (LinkFailure sourceIsAway) {
      return true;
    }
  }

  /** Keeps trying: to go on receiving instead would only pile up future duplicates. */
  private void deleteArrived() {
    while (!arrived.isEmpty()) {
      try {
        List<Message> expired = link.source().delete(arrived);
        arrived.removeAll(expired);
        arrived.forEach(link::deleted);
        arrived.clear();
      } catch (LinkFailure failure) {
        if (link.isStopped()) {
          return;
        }
        link.health().failed(failure.reason());
        backoff.pause();
      }
    }
  }
}
