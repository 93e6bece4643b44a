package io.tern.node.partition;

import io.tern.state.PartitionId;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.ServiceCrossing;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Makes the load of one call of a relay whole, with the help of those who own the {@link
 * OutboxPayload}.
 */
final class OutboxLoader {
  /** More than an entry takes besides its content. */
  private static final long HEAD_BYTES = 1_024;

  private final List<OutboxPayload> kinds = new CopyOnWriteArrayList<>();

  void add(OutboxPayload payload) {
    kinds.add(payload);
  }

  /** All of these entries, whole, if memory has them and they are small; otherwise none. */
  List<OutboxEntry> recall(PartitionId destination, List<OutboxEntry> entries) {
    List<OutboxEntry> load =
        load(
            entries,
            ClusterLimits.QUICK_CALL_BYTES,
            (payload, entry) ->
                payload
                    .recall(destination, entry)
                    .filter(whole -> whole.bytes() <= ClusterLimits.QUICK_CALL_BYTES));
    return load.size() == entries.size() ? load : List.of();
  }

  /**
   * The first of these entries, whole, as many as one call may carry. Ends before an entry whose
   * row is not there; empty when that is the first.
   */
  List<OutboxEntry> read(PartitionId destination, List<OutboxEntry> entries) {
    return load(
        entries,
        Limits.CROSSING_BYTES_PER_CALL,
        (payload, entry) ->
            payload.recall(destination, entry).or(() -> payload.read(destination, entry)));
  }

  private List<OutboxEntry> load(
      List<OutboxEntry> entries,
      long mostBytes,
      BiFunction<OutboxPayload, OutboxEntry, Optional<OutboxPayload.Whole>> source) {
    List<OutboxEntry> load = new ArrayList<>(entries.size());
    long bytes = 0;
    for (OutboxEntry entry : entries) {
      OutboxPayload payload = owner(entry.crossing());
      Optional<OutboxPayload.Whole> whole =
          payload == null
              ? Optional.of(
                  new OutboxPayload.Whole(entry.crossing(), inlineBytes(entry.crossing())))
              : source.apply(payload, entry);
      if (whole.isEmpty()) {
        break;
      }
      bytes += HEAD_BYTES + whole.get().bytes();
      if (bytes > mostBytes && !load.isEmpty()) {
        break;
      }
      load.add(new OutboxEntry(entry.number(), whole.get().crossing()));
    }
    return load;
  }

  /** Of the crossings that wait with their content, only those of services can be large. */
  private static long inlineBytes(Crossing crossing) {
    return crossing instanceof ServiceCrossing service ? service.bytes() : 0;
  }

  void arrived(PartitionId destination, long upTo) {
    kinds.forEach(payload -> payload.arrived(destination, upTo));
  }

  private @Nullable OutboxPayload owner(Crossing crossing) {
    for (OutboxPayload payload : kinds) {
      if (payload.owns(crossing)) {
        return payload;
      }
    }
    return null;
  }
}
