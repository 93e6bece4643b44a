package io.tern.node.firehose;

import com.google.protobuf.ByteString;
import io.tern.node.api.Failures;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.deliverystreams.DeliveryStreamDirectory;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.deliverystreams.FirehoseError;
import io.tern.node.deliverystreams.FirehoseLimits;
import io.tern.node.raft.RaftFailure;
import io.tern.node.streams.HashKey;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.NewRecord;
import io.tern.node.streams.PutOutcome;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.Streams;
import io.tern.proto.streams.StreamDefinition;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The hidden streams that hold directly put records until they are delivered. Each has one shard,
 * is created with its first record, and has its delivery stream's id in its name.
 */
final class Buffers {
  private static final HashKey ANY_HASH = new HashKey(0, 0);
  private static final StreamDefinition SETTINGS =
      StreamDefinition.newBuilder().setRetentionHours(FirehoseLimits.BUFFER_HOURS).build();

  private final Streams streams;
  private final DeliveryStreamDirectory directory;
  private final FirehoseMeters meters;

  /** Many first records may come at once, and they share one creation. */
  private final Map<StreamName, CompletableFuture<Void>> creating = new ConcurrentHashMap<>();

  /** What became of each record. At least one has been written. */
  record Put(DeliveryStream stream, List<PutOutcome> outcomes) {}

  Buffers(Streams streams, DeliveryStreamDirectory directory, FirehoseMeters meters) {
    this.streams = streams;
    this.directory = directory;
    this.meters = meters;
  }

  /** Writes records. The mirror may be behind, so a refusal is only final once it has caught up. */
  CompletableFuture<Put> put(DeliveryStreamName name, List<ByteString> data, Executor home) {
    Supplier<CompletableFuture<Put>> afresh =
        () -> directory.fresh(name, home).thenCompose(stream -> put(stream, data, home));
    return directory
        .known(name)
        .filter(stream -> stream.sourceArn().isEmpty())
        .map(stream ->
            put(stream, data, home)
                .exceptionallyCompose(failure ->
                    isNotFound(failure) ? afresh.get() : CompletableFuture.failedFuture(failure)))
        .orElseGet(afresh);
  }

  private CompletableFuture<Put> put(DeliveryStream stream, List<ByteString> data, Executor home) {
    if (stream.sourceArn().isPresent()) {
      throw FirehoseError.INVALID_ARGUMENT.with(
          "This operation is not permitted on " + stream.type() + " delivery stream type.");
    }
    List<NewRecord> records =
        data.stream().map(each -> new NewRecord(ByteString.EMPTY, each, ANY_HASH)).toList();
    return buffer(stream, home)
        .thenCompose(buffer -> streams.writer().write(buffer, records, home))
        .thenApply(outcomes -> {
          // The commands for one shard go in order, and a failure ends them.
          int written =
              (int) outcomes.stream().filter(PutOutcome.Written.class::isInstance).count();
          meters.countIncoming(stream, data.subList(0, written), data.size() - written);
          if (outcomes.getFirst() instanceof PutOutcome.Failed(TernException error)) {
            throw isNotFound(error) ? stream.name().notFound() : unavailable(error);
          }

          return new Put(stream, outcomes);
        });
  }

  /** Firehose has one error for all that a producer should retry. */
  static TernException unavailable(TernException cause) {
    return FirehoseError.UNAVAILABLE.with(
        cause.detail().isEmpty() ? cause.code().text() : cause.detail());
  }

  private CompletableFuture<KinesisStream> buffer(DeliveryStream stream, Executor home) {
    StreamName name = stream.stream();
    return streams
        .directory()
        .known(name)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() ->
            create(name)
                .thenCompose(_ -> directory.fresh(stream.name(), home))
                .thenApply(newest ->
                    streams
                        .directory()
                        .known(name)
                        .filter(_ -> newest.id() == stream.id())
                        .orElseThrow(stream.name()::notFound)));
  }

  private CompletableFuture<Void> create(StreamName name) {
    CompletableFuture<Void> created =
        creating.computeIfAbsent(
            name,
            _ ->
                streams
                    .edits()
                    .create(name, SETTINGS, 1, Thread::startVirtualThread)
                    .exceptionally(failure -> {
                      TernException error = Failures.told(failure);
                      if (error.code() != KinesisError.IN_USE) {
                        throw unavailable(error);
                      }
                      return null;
                    }));
    return created.whenComplete((_, _) -> creating.remove(name, created));
  }

  /** Deletes a buffer, if there is one. After a failure, {@link #deleteUnused} does it later. */
  CompletableFuture<Void> delete(StreamName buffer, Executor home) {
    return streams.edits().delete(buffer, home, _ -> {}).exceptionally(_ -> null);
  }

  /**
   * A buffer is defined after its delivery stream, so a mirror that has the one has had the other.
   */
  CompletableFuture<?> deleteUnused() {
    Set<StreamName> unused =
        streams.directory().all().stream()
            .map(KinesisStream::name)
            .filter(name -> name.name().startsWith(DeliveryStream.BUFFER_PREFIX))
            .collect(Collectors.toCollection(HashSet::new));
    directory.all().forEach(stream -> unused.remove(stream.stream()));
    return CompletableFuture.allOf(
        unused.stream()
            .map(name -> delete(name, streams.node().timer()))
            .toArray(CompletableFuture<?>[]::new));
  }

  private static boolean isNotFound(Throwable failure) {
    return RaftFailure.causeOf(failure) instanceof TernException error
        && error.code().equivalent() == ErrorCode.RESOURCE_NOT_FOUND;
  }
}
