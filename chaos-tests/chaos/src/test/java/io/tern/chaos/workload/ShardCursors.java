package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Where one reader stands in each shard of a stream. It follows the lineage: a child is read when
 * all its parents have ended. For one thread at a time.
 */
public final class ShardCursors {
  private final String stream;
  private final Map<String, String> positions = new HashMap<>();
  private final Set<String> ended = new HashSet<>();
  private final Set<String> caughtUp = new HashSet<>();

  /** The shards that have not ended, with the one that has waited longest first. */
  private final Deque<String> readable = new ArrayDeque<>();

  /** At the start of a stream that was created with that many shards. */
  public ShardCursors(String stream, int firstShards) {
    this.stream = stream;
    IntStream.range(0, firstShards).mapToObj(ListedShard::idOf).forEach(readable::add);
  }

  /** The next read. Shards take turns, and those that were not at their tail come first. */
  public Call.GetRecords next() {
    String shard =
        readable.stream()
            .filter(each -> !caughtUp.contains(each))
            .findFirst()
            .orElseGet(readable::getFirst);
    readable.remove(shard);
    readable.addLast(shard);
    return new Call.GetRecords(stream, shard, positions.get(shard));
  }

  /** Moves past what a read has returned. Does nothing if it failed. */
  public void note(Operation read) {
    if (!(read.call() instanceof Call.GetRecords call
        && read.answer() instanceof Answer.Records page)) {
      return;
    }
    page.records().forEach(record -> positions.put(call.shard(), record.sequenceNumber()));
    // A closed shard names its children only in an empty page.
    if (page.caughtUp() && page.records().isEmpty()) {
      caughtUp.add(call.shard());
    } else {
      caughtUp.remove(call.shard());
    }
    if (page.endsShard() && ended.add(call.shard())) {
      readable.remove(call.shard());
      new TreeMap<>(page.children())
          .forEach((child, parents) -> {
            if (ended.containsAll(parents)) {
              readable.add(child);
            }
          });
    }
  }

  /** Whether the last read of every shard was empty and at its tail. */
  public boolean isCaughtUp() {
    return caughtUp.containsAll(readable);
  }

  /** Forgets which shards were at their tail, because more may have been written since. */
  public void recheck() {
    caughtUp.clear();
  }
}
