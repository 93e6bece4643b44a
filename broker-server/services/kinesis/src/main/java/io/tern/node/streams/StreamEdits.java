package io.tern.node.streams;

import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.RandomIds;
import io.tern.node.config.WallClock;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamDefinition;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.BusyPartitions;
import io.tern.state.catalogue.DataPartitions;
import io.tern.state.catalogue.PackedPartitions;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, changes and deletes streams. A change that data partitions must know takes three steps:
 * the catalogue records it, the partitions adopt it, and the catalogue marks it as done. Anybody
 * may repeat the last two, and the catalogue's leader does so when a request was interrupted.
 */
public final class StreamEdits {
  private static final Logger LOG = LoggerFactory.getLogger(StreamEdits.class);

  /** One change of a definition. It runs again if another change comes between. */
  @FunctionalInterface
  public interface Edit {
    /**
     * Alters the copy. Planned shards and a new retention period reach the partitions by
     * themselves.
     *
     * @throws TernException to refuse the change
     */
    void apply(KinesisStream current, StreamDefinition.Builder next);
  }

  private final CatalogueMirror mirror;
  private final WallClock clock;
  private final StreamDirectory directory;
  private final StreamCommands commands;

  public StreamEdits(
      CatalogueMirror mirror, WallClock clock, StreamDirectory directory, StreamCommands commands) {
    this.mirror = mirror;
    this.clock = clock;
    this.directory = directory;
    this.commands = commands;
  }

  /**
   * Plans shards for that definition. A stream's id picks the partition of its first shard. The
   * partitions that queues share come last, because large writes would delay them.
   */
  public Lineage lineage(StreamDefinition.Builder stream) {
    List<PartitionId> existing = mirror.cluster().existing();
    List<PartitionId> ofQueues =
        !mirror.cluster().packsQueues()
            ? List.of()
            : PackedPartitions.of(mirror.resource(PackedPartitions.KEY).orElse(null)).usable();
    long turn = stream.getId() + stream.getNextShard();
    List<Integer> partitions =
        DataPartitions.ranked(
                existing,
                mirror.resource(BusyPartitions.KEY).orElse(null),
                each ->
                    Math.floorMod(each.number() - 1 - turn, existing.size())
                        + (ofQueues.contains(each) ? existing.size() : 0))
            .stream()
            .map(PartitionId::number)
            .toList();
    return new Lineage(stream, partitions, clock.wallMillis());
  }

  /** Creates a stream with these settings. Its partitions learn of it when it is first used. */
  public CompletableFuture<Void> create(
      StreamName name, StreamDefinition settings, int shards, Executor home) {
    // The mirror must have seen the deletion of an earlier stream with this name.
    return directory.upToDate(home).thenCompose(_ -> define(name, settings, shards, home));
  }

  private CompletableFuture<Void> define(
      StreamName name, StreamDefinition settings, int shards, Executor home) {
    UUID random = RandomIds.next();
    StreamDefinition.Builder stream =
        settings.toBuilder()
            .setId(random.getMostSignificantBits() ^ random.getLeastSignificantBits())
            .setCreatedMillis(clock.wallMillis())
            .setVersion(1);
    lineage(stream).addFirstShards(shards);
    long unusedSeconds = directory.unusedEpochSeconds(name);
    stream
        .getShardsBuilderList()
        .forEach(shard -> shard.setEpochSeconds(Math.max(shard.getEpochSeconds(), unusedSeconds)));
    return put(name, 0, KinesisStream.attributes(checkSize(name, stream.build())), home)
        .thenAccept(created -> {
          if (!created) {
            throw name.alreadyExists();
          }
        });
  }

  /**
   * Changes a stream, and returns the revision that was changed. The stream is active again
   * afterwards, unless one of its partitions is unavailable.
   */
  public CompletableFuture<KinesisStream> edit(StreamName name, Executor home, Edit edit) {
    return edit(name, home, edit, StreamLimits.ATTEMPTS);
  }

  private CompletableFuture<KinesisStream> edit(
      StreamName name, Executor home, Edit edit, int attempts) {
    return directory
        .fresh(name, home)
        .thenCompose(stream -> {
          if (stream.definition().getPhase() == StreamDefinition.Phase.ACTIVE) {
            return change(stream, home, edit, attempts);
          }
          if (attempts <= 1 || stream.definition().getPhase() == StreamDefinition.Phase.DELETING) {
            throw notActive(stream);
          }
          return finish(stream, home)
              .exceptionallyCompose(_ -> CompletableFuture.failedFuture(notActive(stream)))
              .thenCompose(_ -> edit(name, home, edit, attempts - 1));
        });
  }

  private CompletableFuture<KinesisStream> change(
      KinesisStream stream, Executor home, Edit edit, int attempts) {
    StreamDefinition.Builder draft = stream.definition().toBuilder();
    edit.apply(stream, draft);
    if (draft.build().equals(stream.definition())) {
      return CompletableFuture.completedFuture(stream);
    }
    StreamDefinition next = checkSize(stream.name(), completed(stream, draft));
    return prepareChildren(stream, next, home)
        .thenCompose(_ -> replace(stream, KinesisStream.attributes(next), home))
        .thenCompose(replaced -> {
          if (!replaced) {
            return attempts > 1
                ? edit(stream.name(), home, edit, attempts - 1)
                : CompletableFuture.failedFuture(tooBusy(stream.name()));
          }
          return next.getPhase() == StreamDefinition.Phase.ACTIVE
              ? CompletableFuture.completedFuture(stream)
              : tryToFinish(stream, home).thenApply(_ -> stream);
        });
  }

  /**
   * Brings the partitions of planned shards to the current version. After a restore they may hold
   * records of abandoned shards with the same indexes, which only that version deletes. If one of
   * them is unavailable, the resharding also fails before it has paused any writer.
   */
  private CompletableFuture<Void> prepareChildren(
      KinesisStream stream, StreamDefinition next, Executor home) {
    return CompletableFuture.allOf(
        next.getPlannedShardsList().stream()
            .map(shard -> new PartitionId(shard.getPartition()))
            .distinct()
            .map(partition -> commands.sync(stream, partition, home))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Adds what follows from an edit. */
  private static StreamDefinition completed(KinesisStream stream, StreamDefinition.Builder draft) {
    if (draft.getRetentionHours() != stream.definition().getRetentionHours()
        || draft.getPlannedShardsCount() > 0) {
      draft.setPhase(StreamDefinition.Phase.UPDATING).setVersion(draft.getVersion() + 1);
    }
    return draft.build();
  }

  /**
   * Deletes a stream with its records.
   *
   * @param check throws to refuse the deletion
   */
  public CompletableFuture<Void> delete(
      StreamName name, Executor home, Consumer<KinesisStream> check) {
    return delete(name, home, check, StreamLimits.ATTEMPTS);
  }

  private CompletableFuture<Void> delete(
      StreamName name, Executor home, Consumer<KinesisStream> check, int attempts) {
    return directory
        .fresh(name, home)
        .thenCompose(stream -> {
          check.accept(stream);
          StreamDefinition deleting =
              stream.definition().toBuilder().setPhase(StreamDefinition.Phase.DELETING).build();
          return replace(stream, KinesisStream.attributes(deleting), home)
              .thenCompose(replaced -> {
                if (!replaced && attempts <= 1) {
                  throw tooBusy(name);
                }
                return replaced
                    ? tryToFinish(stream, home)
                    : delete(name, home, check, attempts - 1);
              });
        });
  }

  /** The newest revision of a stream, after the change that is under way has been finished. */
  CompletableFuture<KinesisStream> settled(KinesisStream stream, Executor home) {
    return directory
        .refresh(stream, home)
        .thenCompose(newest ->
            newest.definition().getPhase() == StreamDefinition.Phase.ACTIVE
                ? CompletableFuture.completedFuture(newest)
                : finish(newest, home).thenCompose(_ -> directory.refresh(stream, home)));
  }

  /** The change is recorded, so a failure here only leaves the rest to the catalogue's leader. */
  CompletableFuture<Void> tryToFinish(KinesisStream stream, Executor home) {
    return directory
        .refresh(stream, home)
        .thenCompose(newest -> finish(newest, home))
        .exceptionally(failure -> {
          LOG.debug("the change of stream {} is not finished yet", stream.name(), failure);
          return null;
        });
  }

  /** If the last step finds another revision, somebody else has finished or deletes the stream. */
  private CompletableFuture<Void> finish(KinesisStream stream, Executor home) {
    return switch (stream.definition().getPhase()) {
      case ACTIVE, UNRECOGNIZED -> CompletableFuture.completedFuture(null);
      case UPDATING ->
          everywhere(stream, partition -> commands.sync(stream, partition, home))
              .thenCompose(_ -> replace(stream, KinesisStream.attributes(active(stream)), home))
              .thenAccept(_ -> {});
      case DELETING -> {
        StreamCommand drop = StreamCommand.newBuilder().setDrop(stream.id()).build();
        yield everywhere(stream, partition -> commands.send(partition, drop, home))
            .thenCompose(_ -> replace(stream, ServiceDefinitions.removal(stream.id()), home))
            .thenAccept(_ -> {});
      }
    };
  }

  private StreamDefinition active(KinesisStream stream) {
    return stream.definition().toBuilder()
        .clearShards()
        .addAllShards(Lineage.afterPlan(stream.definition(), clock.wallMillis()))
        .clearPlannedShards()
        .setPhase(StreamDefinition.Phase.ACTIVE)
        .build();
  }

  private static CompletableFuture<Void> everywhere(
      KinesisStream stream, Function<PartitionId, CompletableFuture<?>> step) {
    return CompletableFuture.allOf(
        stream.partitions().stream().map(step).toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Boolean> replace(
      KinesisStream stream, SortedMap<String, String> attributes, Executor home) {
    return put(stream.name(), stream.source().revision(), attributes, home);
  }

  /** False if the catalogue has another revision. */
  private CompletableFuture<Boolean> put(
      StreamName name, long revision, SortedMap<String, String> attributes, Executor home) {
    return commands
        .send(PartitionId.CATALOGUE, new PutResource(name.key(), revision, attributes), home)
        .thenApply(reply -> {
          if (reply instanceof Reply.Done || reply instanceof Reply.Outdated) {
            return reply instanceof Reply.Done;
          }
          throw Replies.unexpected(reply);
        });
  }

  private static StreamDefinition checkSize(StreamName name, StreamDefinition stream) {
    // Finishing a plan adds a closing time to each parent, which the catalogue must have room for.
    if (stream.getSerializedSize() > StreamLimits.DEFINITION_BYTES) {
      throw KinesisError.LIMIT_EXCEEDED.with(
          ("The shards, consumers, tags and policies of stream %s would take more than %d KiB."
                  + " Closed shards count until their records have expired.")
              .formatted(name.underAccount(), StreamLimits.DEFINITION_BYTES / 1_024));
    }
    return stream;
  }

  private static TernException notActive(KinesisStream stream) {
    return KinesisError.IN_USE.with(
        "Stream %s not ACTIVE, instead in state %s"
            .formatted(stream.name().underAccount(), stream.definition().getPhase()));
  }

  static TernException tooBusy(StreamName name) {
    return KinesisError.LIMIT_EXCEEDED.with(
        "Rate exceeded for stream " + name.underAccount() + ".");
  }
}
