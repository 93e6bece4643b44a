package io.tern.state.queue;

import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.queue.QueueImage.GroupImage;

/**
 * The messages of one group of a standard queue, and how much of its consumers the group uses.
 * {@link FairGroups} changes it.
 */
final class FairGroup extends MessageGroup {
  int inFlight;
  int delayed;
  ConsumerTime used = ConsumerTime.NONE;

  /** False while the row only counts delayed messages. */
  boolean isActive;

  FairGroup(RowSpace space, String name) {
    super(space, name);
  }

  GroupImage image() {
    return new GroupImage(
        name(), messages().stream().boxed().toList(), used.millis(), used.slice());
  }

  @Override
  boolean isUnused() {
    return !isActive && delayed == 0;
  }

  @Override
  protected void write(RowWriter out) {
    super.write(out);
    out.number(inFlight);
    out.number(delayed);
    used.write(out);
    out.flag(isActive);
  }

  @Override
  void read(RowReader in) {
    super.read(in);
    inFlight = in.count();
    delayed = in.count();
    used = ConsumerTime.read(in);
    isActive = in.flag();
  }
}
