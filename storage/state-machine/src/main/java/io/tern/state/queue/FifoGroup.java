package io.tern.state.queue;

import io.tern.state.index.NumberSet;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.queue.QueueImage.GroupImage;
import java.util.Comparator;
import java.util.List;

/**
 * The messages of one group of a FIFO queue, in their order. A receive may take those before the
 * first one that is in flight or delayed; while the head is in flight the group is locked.
 */
final class FifoGroup extends MessageGroup {
  static final long NO_TURN = 0;

  /** Those with a turn come first, and the others by name. */
  static final Comparator<FifoGroup> IMAGE_ORDER =
      Comparator.<FifoGroup>comparingLong(
              group -> group.turn == NO_TURN ? Long.MAX_VALUE : group.turn)
          .thenComparing(FifoGroup::name);

  /** Its place among the groups that a receive would serve. */
  long turn = NO_TURN;

  private final NumberSet inFlight;
  private boolean countedInFlight;

  FifoGroup(RowSpace space, String name) {
    super(space, name);
    this.inFlight = new NumberSet(space);
  }

  GroupImage image() {
    return new GroupImage(name(), messages().stream().boxed().toList(), 0, 0);
  }

  NumberSet inFlight() {
    return inFlight;
  }

  /**
   * What the queue's count of groups with messages in flight must change by since it last asked: 1,
   * 0 or -1.
   */
  int inFlightChange() {
    boolean before = countedInFlight;
    countedInFlight = !inFlight.isEmpty();
    return (countedInFlight ? 1 : 0) - (before ? 1 : 0);
  }

  /**
   * A receive may take its messages below this number, given the first delayed number of the queue.
   */
  long blockedFrom(long firstDelayed) {
    return Math.min(inFlight.first(), firstDelayed);
  }

  /** Adds what a receive may take between the two numbers, until the list has that many. */
  void addCandidates(long floor, long end, int max, List<Candidate> found) {
    long blocked = blockedFrom(end);
    for (long number = messages().above(floor);
        number < blocked && found.size() < max;
        number = messages().above(number)) {
      found.add(new Candidate(number, name()));
    }
  }

  Presence presence(long number, long firstDelayed) {
    if (!messages().contains(number)) {
      return Presence.ABSENT;
    }
    if (inFlight.contains(number)) {
      return Presence.IN_FLIGHT;
    }
    if (number >= firstDelayed) {
      return Presence.DELAYED;
    }
    return number > inFlight.first() ? Presence.LOCKED : Presence.READY;
  }

  @Override
  boolean isUnused() {
    return messages().isEmpty();
  }

  @Override
  protected long heapBytes() {
    return super.heapBytes() + inFlight.heapBytes();
  }

  @Override
  protected void write(RowWriter out) {
    super.write(out);
    inFlight.write(out);
    out.number(turn);
  }

  @Override
  void read(RowReader in) {
    super.read(in);
    inFlight.read(in);
    turn = in.number();
    countedInFlight = !inFlight.isEmpty();
  }
}
