package io.tern.node.streams;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.memory.BoundedMaps;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.DefinitionReader;
import io.tern.node.shards.ShardLimits;
import io.tern.node.shards.ShardMachine;
import io.tern.proto.streams.ShardDefinition;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds streams in this node's mirror of the catalogue. Any thread may ask. */
public final class StreamDirectory extends DefinitionReader<KinesisStream> {
  private static final String PREFIX =
      ServiceDefinitions.prefix(ShardMachine.STORAGE.number()) + StreamName.PREFIX;

  /** The highest epoch of the streams that were deleted last. */
  private final Map<ResourceKey, Long> deletedEpochs = BoundedMaps.of(ShardLimits.DELETED_STREAMS);

  /**
   * @param barrier completes when the mirror has everything acknowledged before, or fails in time
   */
  public StreamDirectory(CatalogueMirror mirror, Supplier<CompletableFuture<Void>> barrier) {
    super(mirror, barrier, PREFIX, KinesisStream::new);
    mirror.resources().onRemoval(this::removed);
  }

  private void removed(ResourceDefinition resource) {
    if (resource.key().kind() == ResourceKind.SERVICE_DEFINITION
        && resource.key().name().startsWith(PREFIX)) {
      long epochSeconds =
          new KinesisStream(resource)
              .openShards().stream()
                  .mapToLong(ShardDefinition::getEpochSeconds)
                  .reduce(0, Math::max);
      deletedEpochs.put(resource.key(), epochSeconds);
    }
  }

  /** From this epoch on, sequence numbers differ from those of a stream that was just deleted. */
  long unusedEpochSeconds(StreamName name) {
    return deletedEpochs.getOrDefault(name.key(), -1L) + 1;
  }

  /** The stream for reading or writing records. Only a miss waits for the mirror. */
  public CompletableFuture<KinesisStream> find(StreamName name, Executor home) {
    return known(name).map(CompletableFuture::completedFuture).orElseGet(() -> fresh(name, home));
  }

  /** The newest revision of this very stream, and not of a later one with its name. */
  public CompletableFuture<KinesisStream> refresh(KinesisStream stream, Executor home) {
    return upToDate(home)
        .thenApply(_ ->
            known(stream.name())
                .filter(newest -> newest.id() == stream.id())
                .orElseThrow(stream.name()::notFound));
  }

  /**
   * Runs an operation on the stream that the mirror knows. If that ends in ResourceNotFound and the
   * mirror was behind, the operation runs once more: clients take that error as final.
   */
  public <T> CompletableFuture<T> use(
      StreamName name, Executor home, Function<KinesisStream, CompletableFuture<T>> operation) {
    Optional<KinesisStream> known = known(name);
    if (known.isEmpty()) {
      return fresh(name, home).thenCompose(operation);
    }
    return CompletableFuture.completedFuture(known.get())
        .thenCompose(operation)
        .exceptionallyCompose(failure ->
            RaftFailure.causeOf(failure) instanceof TernException error
                    && error.code() == KinesisError.NOT_FOUND
                ? fresh(name, home).thenCompose(operation)
                : CompletableFuture.failedFuture(failure));
  }

  /** Leaves out hidden streams. */
  @Override
  public List<KinesisStream> list(String region, String account, String after, int most) {
    return super.list(region, account, after, most).stream()
        .filter(stream -> !stream.name().name().startsWith(StreamName.HIDDEN))
        .toList();
  }
}
