package io.tern.state.queue;

import io.tern.state.Arrival;
import io.tern.state.QueueName;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.queue.QueueImage.TouchedMessage;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one queue that are more than ready, by number, and the hidden ones by the time
 * they become visible.
 */
final class TouchedMessages {
  private final PagedMap<Touched> byNumber;
  private final PagedMap<Boolean> byTime;
  private int inFlight;
  private @Nullable QueueName lastSource;

  TouchedMessages(RowSpace space) {
    this.byNumber = new PagedMap<>(space, Touched.FORMAT);
    this.byTime = new PagedMap<>(space, PageFormat.PAIRS);
  }

  @Nullable Touched get(long number) {
    return byNumber.get(number);
  }

  /** Adds, replaces or removes a message. Null stands for one that is not here. */
  void replace(@Nullable Touched before, @Nullable Touched after) {
    if (before != null && before.isHidden()) {
      byTime.remove(before.visibleAtMillis(), before.number());
      inFlight -= before.isInFlight() ? 1 : 0;
    }
    if (after != null && after.isHidden()) {
      byTime.put(after.visibleAtMillis(), after.number(), true);
      inFlight += after.isInFlight() ? 1 : 0;
    }
    if (after != null) {
      byNumber.put(after.number(), after);
    } else if (before != null) {
      byNumber.remove(before.number());
    }
  }

  long size() {
    return byNumber.size();
  }

  long hidden() {
    return byTime.size();
  }

  int inFlight() {
    return inFlight;
  }

  /** {@link Long#MAX_VALUE} if there is none. */
  long firstNumber() {
    return byNumber.firstKey();
  }

  Touched first() {
    return byNumber.first().value();
  }

  /** {@link TimeHeap#NEVER} if none is hidden. */
  long nextVisibleAtMillis() {
    return byTime.firstKey();
  }

  Touched nextVisible() {
    return Objects.requireNonNull(get(byTime.first().subkey()));
  }

  Stream<Touched> upTo(long number) {
    return byNumber.upTo(number).map(PagedMap.Entry::value);
  }

  List<TouchedMessage> image() {
    return byNumber.list(entry -> entry.value().image());
  }

  /** Dead letters come from few queues: they share the name, which each brings along. */
  Arrival shared(Arrival arrival) {
    QueueName source = arrival.deadLetterSource();
    if (source == null) {
      return arrival;
    }
    if (!source.equals(lastSource)) {
      lastSource = source;
    }
    return new Arrival(lastSource, arrival.receiveCount(), arrival.firstReceivedMillis());
  }

  void clear() {
    byNumber.clear();
    byTime.clear();
    inFlight = 0;
  }

  void write(RowWriter out) {
    byNumber.write(out);
    byTime.write(out);
    out.number(inFlight);
  }

  void read(RowReader in) {
    byNumber.read(in);
    byTime.read(in);
    inFlight = in.count();
  }
}
