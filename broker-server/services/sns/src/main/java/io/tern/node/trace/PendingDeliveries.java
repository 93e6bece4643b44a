package io.tern.node.trace;

import io.tern.node.partition.LeaderTerm;
import io.tern.proto.peer.SearchCursor;

/** Lets a trace search the deliveries that wait in the timer store, which is in another module. */
public interface PendingDeliveries {
  /**
   * Reads one page of a led partition, adds the copies of that event to the cursor, and advances
   * it.
   */
  void search(LeaderTerm term, String id, SearchCursor.Builder cursor);
}
