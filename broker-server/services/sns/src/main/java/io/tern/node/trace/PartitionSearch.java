package io.tern.node.trace;

import io.tern.disk.PeekedRow;
import io.tern.disk.PeekedRows;
import io.tern.node.config.WallClock;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.QueueLeaderTask;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.SearchCursor;
import io.tern.proto.peer.SearchCursor.Pass;
import io.tern.proto.peer.SearchQuestion;
import io.tern.state.QueueId;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.limits.GrpcLimits;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One step of the search for an ID in the queues of a led partition. A first pass reads the newest
 * messages of each queue, so that no backlog delays them; a second reads all, oldest first. Pending
 * deliveries are read between them, so that one which enters its queue meanwhile is not missed.
 */
final class PartitionSearch {
  private final Copies copies;
  private final PendingDeliveries pending;
  private final LeaderTerm term;
  private final SearchQuestion question;
  private final SearchCursor.Builder cursor;
  private final WallClock clock;
  private final long endNanos;

  PartitionSearch(Copies copies, PendingDeliveries pending, SearchQuestion question, long millis) {
    this.copies = copies;
    this.pending = pending;
    this.term = copies.term();
    this.question = question;
    this.cursor = question.getCursor().toBuilder();
    this.clock = term.ports().clock().real();
    this.endNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Makes some progress, and goes on until its time is up. */
  SearchCursor run() {
    List<Long> queues = question.getQueuesList();
    if (cursor.getPass() == Pass.NEWEST) {
      cursor.setTotal(queues.stream().mapToLong(queue -> size(queue).orElse(0L)).sum());
    }
    do {
      int index = Collections.binarySearch(queues, cursor.getQueue());
      if (cursor.getPass() == Pass.ALL && !cursor.getPendingDone()) {
        pending.search(term, question.getId(), cursor);
      } else if (index >= 0) {
        step();
      } else if (-index - 1 < queues.size()) {
        moveTo(queues.get(-index - 1));
        step();
      } else {
        cursor.setPass(cursor.getPass() == Pass.NEWEST ? Pass.ALL : Pass.DONE);
        moveTo(0);
      }
    } while (cursor.getPass() != Pass.DONE
        && hasTime()
        && cursor.getPendingCount() <= TraceLimits.COPIES);
    return cursor.build();
  }

  private void step() {
    // An empty queue can have many deleted rows, which a read would have to skip.
    if (size(cursor.getQueue()).equals(Optional.of(0L))) {
      moveTo(cursor.getQueue() + 1);
    } else if (cursor.getPass() == Pass.NEWEST) {
      read(true, 0, TraceLimits.NEWEST_MESSAGES).rows().forEach(this::check);
      moveTo(cursor.getQueue() + 1);
    } else {
      readOn();
    }
  }

  private void readOn() {
    if (cursor.getUpTo() == 0) {
      // Without a fixed end, the search of a growing queue might never finish.
      List<PeekedRow> newest = read(true, 0, 1).rows();
      cursor.setUpTo(newest.isEmpty() ? Long.MAX_VALUE : newest.getFirst().message().number());
    }
    PeekedRows found = read(false, cursor.getAfter(), TraceLimits.READ_ROWS);
    for (PeekedRow row : found.rows()) {
      check(row);
      cursor.setAfter(row.message().number()).setLookedAt(cursor.getLookedAt() + 1);
      // A small row can refer to a large body.
      if (!hasTime()) {
        break;
      }
    }
    if (found.rows().isEmpty() && !found.complete()) {
      cursor.setBlocked(true);
    }
    if (found.rows().isEmpty() || cursor.getAfter() >= cursor.getUpTo()) {
      moveTo(cursor.getQueue() + 1);
    }
  }

  private boolean hasTime() {
    return clock.monotonicNanos() - endNanos < 0;
  }

  private void moveTo(long queue) {
    cursor.setQueue(queue).clearAfter().clearUpTo();
  }

  private PeekedRows read(boolean newestFirst, long beyond, int rows) {
    return term.rows()
        .peek(
            new PeekedRows.Look(
                new QueueId(cursor.getQueue()), newestFirst, beyond, rows, GrpcLimits.PEEK_BYTES));
  }

  private void check(PeekedRow row) {
    MessageEvent.Builder copy = copies.identify(row.message().content());
    if (!Copies.isOf(copy, question.getId())) {
      return;
    }
    SubscriptionDefinition list = copies.list(cursor.getQueue()).orElse(null);
    if (list != null && SubscriberLists.isBroadcasts(list)) {
      cursor.putBroadcasts(list.subscription().number(), copies.broadcast(row.message().content()));
    } else if (list != null && !copy.getId().equals(question.getId())) {
      // Retries are only counted, in the pass that reads each row once.
      if (cursor.getPass() == Pass.ALL) {
        long number = SubscriberLists.broadcastsOf(list.subscription()).number();
        cursor.putRetries(number, cursor.getRetriesOrDefault(number, 0) + 1);
      }
    } else if (cursor.getHitsCount() <= TraceLimits.COPIES) {
      SearchCursor.Hit hit =
          SearchCursor.Hit.newBuilder()
              .setQueue(cursor.getQueue())
              .setNumber(row.message().number())
              .setId(copy.getId())
              .build();
      if (!cursor.getHitsList().contains(hit)) {
        cursor.addHits(hit);
      }
    }
  }

  private Optional<Long> size(long queue) {
    return QueueLeaderTask.of(term)
        .gauge(new QueueId(queue))
        .map(gauge -> gauge.visible() + gauge.inFlight() + gauge.delayed());
  }
}
