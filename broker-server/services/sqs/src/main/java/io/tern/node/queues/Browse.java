package io.tern.node.queues;

import com.google.protobuf.ByteString;
import io.tern.disk.PeekedRow;
import io.tern.disk.PeekedRows;
import io.tern.disk.StoredContent;
import io.tern.disk.StoredMessage;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.proto.content.MessageContent;
import io.tern.proto.content.MessageOrigin;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.protocols.MessageSearch;
import io.tern.state.Bytes;
import io.tern.state.QueueId;
import io.tern.state.limits.BrowseLimits;
import io.tern.state.limits.GrpcLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** One call's way through the rows of a queue, at its leader; {@link BrowseLane} gives it turns. */
final class Browse {
  private final LeaderTerm term;
  private final MessageBodies bodies;
  private final EncryptedMessages contents;
  private final BrowseCall call;
  private final QueueId queue;
  private final MessageSearch search;
  private final Iterator<Long> chosen;
  private final long begunNanos;
  private final BrowseAnswer.Builder answer;
  private long beyond;
  private long readBytes;
  private long foundBytes;

  Browse(
      LeaderTerm term,
      MessageBodies bodies,
      EncryptedMessages contents,
      BrowseCall call,
      long total) {
    this.term = term;
    this.bodies = bodies;
    this.contents = contents;
    this.call = call;
    this.queue = new QueueId(call.getQueue());
    this.search = new MessageSearch(call.getContains());
    this.begunNanos = term.ports().clock().monotonicNanos();
    this.answer = BrowseAnswer.newBuilder().setTotal(total);
    this.beyond = call.getBeyond();
    TreeSet<Long> numbers = new TreeSet<>(call.getNumbersList());
    NavigableSet<Long> inOrder = call.getNewestFirst() ? numbers.descendingSet() : numbers;
    this.chosen = (beyond == 0 ? inOrder : inOrder.tailSet(beyond, false)).iterator();
  }

  /** Looks at the next few messages; reads the disk. Empty while there is more to do. */
  Optional<BrowseAnswer> turn() {
    PeekedRows next = read();
    if (next.rows().isEmpty()) {
      return Optional.of(answer.setIncomplete(!next.complete()).build());
    }
    for (PeekedRow row : next.rows()) {
      if (isFull() || isSpent()) {
        return Optional.of(answer.setNext(beyond).build());
      }
      look(row);
      beyond = row.message().number();
      answer.setLookedAt(answer.getLookedAt() + 1);
    }
    return Optional.empty();
  }

  private PeekedRows read() {
    if (call.getNumbersCount() == 0) {
      return term.rows()
          .peek(
              new PeekedRows.Look(
                  queue,
                  call.getNewestFirst(),
                  beyond,
                  BrowseLimits.BROWSE_TURN_ROWS,
                  GrpcLimits.PEEK_BYTES));
    }
    List<PeekedRow> rows = new ArrayList<>();
    long bytes = 0;
    while (chosen.hasNext() && bytes < GrpcLimits.PEEK_BYTES) {
      PeekedRow row = term.rows().peek(queue, chosen.next()).orElse(null);
      if (row != null) {
        rows.add(row);
        bytes += row.message().content().bytes();
      }
    }
    return new PeekedRows(rows, true);
  }

  private boolean isFull() {
    return answer.getMessagesCount() >= call.getMaxMessages()
        || foundBytes >= GrpcLimits.PEEK_BYTES;
  }

  /** Each call gets one message further at least. */
  private boolean isSpent() {
    long millis = TimeUnit.NANOSECONDS.toMillis(term.ports().clock().monotonicNanos() - begunNanos);
    return answer.getLookedAt() > 0
        && (answer.getLookedAt() >= BrowseLimits.BROWSE_ROWS
            || readBytes >= BrowseLimits.BROWSE_BYTES
            || millis >= BrowseLimits.BROWSE_MILLIS);
  }

  private void look(PeekedRow row) {
    long nowMillis = term.batcher().queueMillis();
    StoredMessage stored =
        isInState(PeekedMessages.of(row, row.message(), nowMillis))
            ? bodies.plain(queue, row.message()).orElse(null)
            : null;
    readBytes += (stored == null ? row.message() : stored).content().bytes();
    if (stored == null) {
      return;
    }
    MessageContent content = contents.ofQueue(stored.plainContent());
    if (!isSought(row, content)) {
      return;
    }
    if (call.getCountOnly()) {
      answer.setMatches(answer.getMatches() + 1);
      return;
    }
    StoredMessage shown =
        call.getPreviewBytes() == 0 ? stored : MessageBodies.with(stored, preview(content));
    foundBytes += shown.content().bytes();
    MessageOrigin origin = origin(row, content);
    answer
        .addMessagesBuilder()
        .setPeeked(PeekCodec.message(PeekedMessages.of(row, shown, nowMillis)))
        .setBodyBytes(content.getBodyUtf8().size())
        .setPublishedId(origin.getPublishedId())
        .setTopicArn(origin.getTopicArn())
        .setSubscription(subscriptionOf(row.message().content()));
  }

  private static long subscriptionOf(StoredContent content) {
    return switch (content) {
      case StoredContent.Plain _ -> 0;
      case StoredContent.Reference reference -> reference.notification().subscription().number();
      case StoredContent.Inline inline ->
          StoredNotifications.content(inline.content()).getSubscription();
    };
  }

  private boolean isSought(PeekedRow row, MessageContent content) {
    long sentMillis =
        content.getFirstSentMillis() > 0
            ? content.getFirstSentMillis()
            : row.message().sentMillis();
    return search.finds(
        content,
        row.message().group(),
        sentMillis,
        id -> Origins.includes(origin(row, content), id));
  }

  private MessageOrigin origin(PeekedRow row, MessageContent content) {
    return bodies
        .notification(row.message().content())
        .map(whole -> Origins.of(whole.getMessage(), whole.getSubscription()))
        .orElse(content.getOrigin());
  }

  private boolean isInState(PeekedMessages.Message message) {
    return switch (call.getState()) {
      case ANY -> true;
      case VISIBLE -> message.hiddenMillis() == 0;
      case IN_FLIGHT -> message.hiddenMillis() > 0 && !message.delayed();
      case DELAYED -> message.delayed();
      case UNRECOGNIZED -> false;
    };
  }

  /** The cut is between two characters. */
  private Bytes preview(MessageContent content) {
    ByteString body = content.getBodyUtf8();
    int end = Math.min(call.getPreviewBytes(), body.size());
    while (end < body.size() && (body.byteAt(end) & 0xC0) == 0x80) {
      end--;
    }
    return contents.seal(
        content.toBuilder()
            .setBodyUtf8(body.substring(0, end))
            .clearAttributes()
            .clearTraceHeader()
            .build());
  }
}
