package io.tern.node.streams;

import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderTask;
import io.tern.node.shards.ShardKey;
import io.tern.proto.streams.ShardDemand;
import io.tern.proto.streams.ThroughputReply;
import io.tern.proto.streams.ThroughputRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The token buckets of the shards that have throughput limits, kept by their leader. They are not
 * replicated, so a new leader begins with full buckets. Any thread may call.
 */
final class ShardBudgets implements LeaderTask {
  static final LeaderCall<ThroughputRequest, ThroughputReply> CALL =
      LeaderCall.of(
          "kinesis.throughput",
          Codec.of(ThroughputRequest.parser()),
          Codec.of(ThroughputReply.parser()),
          (term, request, _) ->
              CompletableFuture.completedFuture(term.leaderTask(ShardBudgets.class).take(request)));

  private final LongSupplier nanos;
  private final Map<ShardKey, Budget> budgets = new HashMap<>();

  /** Holds one second's worth. A larger amount passes when it is full, and leaves it in debt. */
  private static final class Bucket {
    private final int perSecond;
    private double balance;

    Bucket(int perSecond) {
      this.perSecond = perSecond;
      this.balance = perSecond;
    }

    void refill(long elapsedNanos) {
      balance = Math.min(perSecond, balance + perSecond * (elapsedNanos / 1e9));
    }

    boolean has(int amount) {
      return balance >= Math.min(amount, perSecond);
    }

    boolean take(int amount) {
      boolean has = has(amount);
      if (has) {
        balance -= amount;
      }
      return has;
    }
  }

  private static final class Budget {
    private final Bucket writtenBytes = new Bucket(ThroughputLimits.WRITTEN_BYTES);
    private final Bucket writtenRecords = new Bucket(ThroughputLimits.WRITTEN_RECORDS);
    private final Bucket returnedBytes = new Bucket(ThroughputLimits.RETURNED_BYTES);
    private final Bucket reads = new Bucket(ThroughputLimits.READ_CALLS);
    private final Bucket iterators = new Bucket(ThroughputLimits.READ_CALLS);
    private final List<Bucket> all =
        List.of(writtenBytes, writtenRecords, returnedBytes, reads, iterators);
    private long refilledNanos;

    Budget(long nowNanos) {
      this.refilledNanos = nowNanos;
    }

    Budget refilled(long nowNanos) {
      all.forEach(bucket -> bucket.refill(nowNanos - refilledNanos));
      refilledNanos = nowNanos;
      return this;
    }

    boolean isFull() {
      return all.stream().allMatch(bucket -> bucket.has(bucket.perSecond));
    }

    boolean take(ThroughputRequest.Kind kind, int bytes) {
      return switch (kind) {
        case WRITE -> writtenRecords.has(1) && writtenBytes.take(bytes) && writtenRecords.take(1);
        case READ -> returnedBytes.has(0) && reads.take(1);
        case RETURNED -> {
          returnedBytes.balance -= bytes;
          yield true;
        }
        case ITERATOR -> iterators.take(1);
        case UNRECOGNIZED -> true;
      };
    }
  }

  /**
   * @param nanos a clock that never goes back
   */
  ShardBudgets(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** After a record is refused, so are the later ones of its shard, which keeps their order. */
  synchronized ThroughputReply take(ThroughputRequest request) {
    long nowNanos = nanos.getAsLong();
    ThroughputReply.Builder reply = ThroughputReply.newBuilder();
    for (ShardDemand demand : request.getShardsList()) {
      Budget budget =
          budgets
              .computeIfAbsent(
                  new ShardKey(request.getStream(), demand.getShard()), _ -> new Budget(nowNanos))
              .refilled(nowNanos);
      int allowed = 0;
      while (allowed < demand.getBytesCount()
          && budget.take(request.getKind(), demand.getBytes(allowed))) {
        allowed++;
      }
      reply.addAllowed(allowed);
    }
    return reply.build();
  }

  /** Forgets the shards whose buckets are full, so that only shards in use take memory. */
  synchronized void forgetIdle() {
    long nowNanos = nanos.getAsLong();
    budgets.values().removeIf(budget -> budget.refilled(nowNanos).isFull());
  }
}
