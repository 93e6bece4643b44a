package io.tern.node.applications;

import io.tern.node.kinesis.SequenceNumber;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.Lineage;
import io.tern.node.streams.Streams;
import io.tern.node.tables.Table;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ShardDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Finds the stream that an application reads. In single-stream mode KCL does not note its name, so
 * the leases are compared with the streams: first with their shards, then with their registered
 * consumers, and last with their records.
 */
record StreamMatcher(Streams streams) {
  /** The tag with which a user names the stream of a table. */
  static final String TAG = "tern:stream";

  /** Those of these streams that the application may be reading. Usually that is one or none. */
  CompletableFuture<List<KinesisStream>> match(
      Table table, Application application, List<KinesisStream> all, Executor home) {
    String named =
        application.keyPrefix().isEmpty()
            ? table.tags().getOrDefault(TAG, application.stream())
            : application.stream();
    List<KinesisStream> fitting =
        all.stream()
            .filter(stream ->
                named.isEmpty() ? hasLeasedShard(application, stream) : isCalled(stream, named))
            .filter(stream -> fits(application, stream))
            .toList();
    // With enhanced fan-out, KCL by default gives its consumer and its table the same name.
    List<KinesisStream> registered =
        fitting.stream().filter(stream -> hasConsumer(stream, application.name())).toList();
    if (registered.size() == 1) {
      return CompletableFuture.completedFuture(registered);
    }
    Optional<SequenceNumber> newest = newestRecord(application);
    if (fitting.size() < 2 || fitting.size() > LagLimits.COMPARED_STREAMS || newest.isEmpty()) {
      return CompletableFuture.completedFuture(fitting);
    }
    return InTurn.available(fitting, _ -> 0, stream -> mayHave(stream, newest.get(), home), home)
        .thenApply(
            answers -> fitting.stream().filter(each -> answers.getOrDefault(each, true)).toList());
  }

  private static boolean isCalled(KinesisStream stream, String name) {
    return stream.name().name().equals(name);
  }

  private static boolean hasLeasedShard(Application application, KinesisStream stream) {
    return application.leases().keySet().stream()
        .anyMatch(index -> stream.shard(index).isPresent());
  }

  private static boolean hasConsumer(KinesisStream stream, String name) {
    return stream.definition().getConsumersList().stream()
        .anyMatch(consumer -> consumer.getName().equals(name));
  }

  /** Whether every lease is for a shard of the stream, or for one that may have expired. */
  private static boolean fits(Application application, KinesisStream stream) {
    for (Map.Entry<Integer, Lease> lease : application.leases().entrySet()) {
      if (lease.getKey() >= stream.definition().getNextShard()
          || !stream
              .shard(lease.getKey())
              .map(shard -> fits(lease.getValue(), shard))
              .orElse(true)) {
        return false;
      }
    }
    return true;
  }

  /** A sequence number contains the second in which its shard was created. */
  static boolean fits(Lease lease, ShardDefinition shard) {
    SequenceNumber number = lease.sequenceNumber();
    boolean fitsCheckpoint =
        number == null
            ? lease.hasSentinel()
            : number.shard() == shard.getIndex()
                && number.epochSeconds() == shard.getEpochSeconds();
    return fitsCheckpoint
        && (lease.firstHash().isEmpty()
            || (lease.firstHash().equals(Lineage.first(shard).toString())
                && lease.lastHash().equals(Lineage.last(shard).toString())));
  }

  /** The newest checkpoint that is the sequence number of a record. */
  private static Optional<SequenceNumber> newestRecord(Application application) {
    return application.leases().values().stream()
        .map(Lease::sequenceNumber)
        .filter(Objects::nonNull)
        .filter(each -> !each.isBetweenRecords() && each.number() > 0 && each.number() < Lease.END)
        .max(Comparator.comparingLong(SequenceNumber::seconds));
  }

  /** Whether the stream has the record with this sequence number, or may have had it. */
  private CompletableFuture<Boolean> mayHave(
      KinesisStream stream, SequenceNumber record, Executor home) {
    Optional<ShardDefinition> shard = stream.shard(record.shard());

    if (shard.isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    Position position = Position.newBuilder().setNumber(record.number()).build();
    return FirstRecord.find(streams.reader(), stream, shard.get(), position, home)
        .thenApply(first ->
            first.number() > record.number()
                || (first.exists()
                    && first.number() == record.number()
                    && first.arrivalMillis() / 1_000 == record.seconds()));
  }
}
