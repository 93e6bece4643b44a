package io.tern.node.streams;

import io.tern.node.config.WallClock;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.fanout.Claim;
import io.tern.proto.fanout.ClaimResult;
import io.tern.proto.streams.ConsumerPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Which subscription each consumer has to each shard of a partition. Only the leader knows it, in
 * memory: after an election the subscriptions renew their claims, and of two the later one wins.
 * The claims also say how far each consumer has come, which is kept after a subscription ends.
 */
public final class SubscriptionClaims implements LeaderTask {
  public static final LeaderCall<Claim, ClaimResult> CALL =
      LeaderCall.of(
          "kinesis.claim",
          Codec.of(Claim.parser()),
          Codec.of(ClaimResult.parser()),
          (term, claim, _) -> {
            boolean isGranted = term.leaderTask(SubscriptionClaims.class).decide(claim);
            return CompletableFuture.completedFuture(
                ClaimResult.newBuilder().setGranted(isGranted).build());
          });

  private record Place(long stream, int shard, String consumer) {}

  private record Holder(long id, long beganMillis, long renewedMillis) {}

  private final WallClock clock;
  private final Supplier<Set<String>> registered;

  /** The one that was renewed longest ago comes first. */
  private final SequencedMap<Place, Holder> holders = new LinkedHashMap<>();

  /** The next number to send, in the same order. */
  private final SequencedMap<Place, Long> positions = new LinkedHashMap<>();

  /** The positions of deregistered consumers are dropped whenever the map has doubled since. */
  private int positionsAfterSweep;

  /**
   * @param registered the IDs of all streams' consumers
   */
  SubscriptionClaims(WallClock clock, Supplier<Set<String>> registered) {
    this.clock = clock;
    this.registered = registered;
  }

  /** Gives each term of a data partition a table of its own. */
  public static LeaderComponent component(WallClock clock, StreamDirectory streams) {
    return new LeaderComponent() {
      @Override
      public void join(LeaderTerm term) {
        if (!term.partition().isCatalogue()) {
          term.add(new SubscriptionClaims(clock, () -> consumerIds(streams)));
        }
      }

      @Override
      public List<LeaderCall<?, ?>> calls() {
        return List.of(CALL);
      }
    };
  }

  /** Whether the subscription may begin, or go on. */
  synchronized boolean decide(Claim claim) {
    long now = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    while (!holders.isEmpty()
        && now - holders.firstEntry().getValue().renewedMillis() > FanOutLimits.CLAIM_MILLIS) {
      holders.pollFirstEntry();
    }
    Place place = new Place(claim.getStream(), claim.getShard(), claim.getConsumer());
    Holder holder = holders.get(place);
    long beganMillis = now - claim.getAgeMillis();
    if (holder != null && holder.id() != claim.getId()) {
      boolean takesOver =
          switch (claim.getStep()) {
            case BEGIN -> now - holder.beganMillis() >= FanOutLimits.TAKEOVER_MILLIS;
            case RENEW -> beganMillis > holder.beganMillis();
            case END, UNRECOGNIZED -> false;
          };
      if (!takesOver) {
        return false;
      }
    }
    if (claim.getStep() == Claim.Step.END) {
      holders.remove(place);
    } else if (holder == null && holders.size() >= FanOutLimits.CLAIMS) {
      throw RaftFailure.unavailable("The shards of this partition have too many subscriptions");
    } else {
      holders.putLast(place, new Holder(claim.getId(), beganMillis, now));
    }
    if (claim.getNextNumber() > 0) {
      if (positions.size() > 2 * positionsAfterSweep + 1) {
        Set<String> consumers = registered.get();
        positions.keySet().removeIf(each -> !consumers.contains(each.consumer()));
        positionsAfterSweep = positions.size();
      }
      positions.putLast(place, claim.getNextNumber());
      if (positions.size() > FanOutLimits.CLAIMS) {
        positions.pollFirstEntry();
      }
    }
    return true;
  }

  synchronized List<ConsumerPosition> positions(Set<Long> streams) {
    return positions.entrySet().stream()
        .filter(entry -> streams.contains(entry.getKey().stream()))
        .map(entry ->
            ConsumerPosition.newBuilder()
                .setShard(entry.getKey().shard())
                .setConsumer(entry.getKey().consumer())
                .setNextNumber(entry.getValue())
                .build())
        .toList();
  }

  private static Set<String> consumerIds(StreamDirectory streams) {
    return streams.all().stream()
        .flatMap(stream -> stream.definition().getConsumersList().stream())
        .map(consumer -> consumerId(consumer.getName(), consumer.getCreatedMillis() / 1_000))
        .collect(Collectors.toSet());
  }

  /** What claims call a consumer. One that is registered again is another one. */
  public static String consumerId(String name, long createdSeconds) {
    return name + ":" + createdSeconds;
  }
}
