package io.tern.state.queue;

import io.tern.state.HeldBytes;
import io.tern.state.index.CachedRow;
import io.tern.state.index.NumberSet;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;

/** The row of one message group. {@link MessageGroups} must hear of every change. */
abstract sealed class MessageGroup extends CachedRow permits FifoGroup, FairGroup {
  private final String name;
  private final NumberSet messages;

  // As its queue has last counted them.
  long listedFirst = Long.MAX_VALUE;
  long listedMessages;

  MessageGroup(RowSpace space, String name) {
    super(space, name);
    this.name = name;
    this.messages = new NumberSet(space);
  }

  final String name() {
    return name;
  }

  /** All messages of a FIFO group, and the visible ones of a fair group. */
  final NumberSet messages() {
    return messages;
  }

  /** Whether the row is no longer needed. */
  abstract boolean isUnused();

  @Override
  protected long heapBytes() {
    return HeldBytes.GROUP + HeldBytes.of(name) + messages.heapBytes();
  }

  @Override
  protected void write(RowWriter out) {
    out.number(listedFirst);
    messages.write(out);
  }

  void read(RowReader in) {
    listedFirst = in.number();
    messages.read(in);
    listedMessages = messages.size();
  }
}
