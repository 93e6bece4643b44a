package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.ListedShard;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.services.kinesis.model.ScalingType;

/** Now and then lists a stream's shards, and splits one, merges two or sets a new count. */
final class Reshard implements Step {
  private static final int MOST_OPEN_SHARDS = 4;

  /** Closed ones included. The final reads visit each of them through every node. */
  private static final int MOST_SHARDS = 40;

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(4);
  private static final int NEW_COUNT_PERCENT = 20;

  private final String stream;
  private long nextNanos = System.nanoTime();

  Reshard(String stream) {
    this.stream = stream;
  }

  @Override
  public void run(Client client) {
    if (System.nanoTime() - nextNanos < 0) {
      client.rest();
      return;
    }
    if (client.kinesis().list(stream).answer() instanceof Answer.Shards(List<ListedShard> shards)) {
      if (shards.size() < MOST_SHARDS) {
        change(
            client,
            shards.stream()
                .filter(ListedShard::isOpen)
                .sorted(Comparator.comparing(ListedShard::firstHash))
                .toList());
      }
      nextNanos = System.nanoTime() + PAUSE_NANOS;
    }
  }

  private void change(Client client, List<ListedShard> open) {
    boolean grows = open.size() == 1 || (open.size() < MOST_OPEN_SHARDS && client.happens(50));
    if (client.happens(NEW_COUNT_PERCENT)) {
      int count = open.size() + (grows ? 1 : -1);
      client
          .kinesis()
          .reshard(
              stream,
              count + " shards",
              sdk ->
                  sdk.updateShardCount(r ->
                      r.streamName(stream)
                          .targetShardCount(count)
                          .scalingType(ScalingType.UNIFORM_SCALING)));
    } else if (grows) {
      ListedShard parent = client.oneOf(open);
      String middle = parent.firstHash().add(parent.lastHash()).shiftRight(1).toString();
      client
          .kinesis()
          .reshard(
              stream,
              "split " + parent.id(),
              sdk ->
                  sdk.splitShard(r ->
                      r.streamName(stream).shardToSplit(parent.id()).newStartingHashKey(middle)));
    } else {
      int first = client.random().nextInt(open.size() - 1);
      String lower = open.get(first).id();
      String upper = open.get(first + 1).id();
      client
          .kinesis()
          .reshard(
              stream,
              "merge " + lower + " and " + upper,
              sdk ->
                  sdk.mergeShards(
                      r -> r.streamName(stream).shardToMerge(lower).adjacentShardToMerge(upper)));
    }
  }
}
