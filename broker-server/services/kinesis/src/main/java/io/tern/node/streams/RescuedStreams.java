package io.tern.node.streams;

import io.tern.node.shards.ShardMachine;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamDefinition;
import io.tern.proto.streams.StreamImagePart;
import io.tern.proto.streams.StreamState;
import io.tern.state.CatalogueImage;
import io.tern.state.ReplicatedMachine;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a partition knows of streams and a rescued catalogue does not. The new cluster follows
 * the catalogue, so the report of the rescue must name it.
 */
public final class RescuedStreams {
  private RescuedStreams() {}

  /** One line for each stream of that data partition that is ahead of the catalogue. */
  public static List<String> losses(CatalogueImage catalogue, ReplicatedMachine partition) {
    Map<ResourceKey, ResourceDefinition> defined = new HashMap<>();
    catalogue.resources().forEach(resource -> defined.put(resource.key(), resource));
    List<StreamImagePart> image = ShardMachine.STORAGE.machineIn(partition).image();
    Map<Long, List<ShardState>> shards =
        image.stream()
            .filter(StreamImagePart::hasShard)
            .map(StreamImagePart::getShard)
            .collect(Collectors.groupingBy(ShardState::getStream));
    return image.stream()
        .filter(StreamImagePart::hasStream)
        .map(StreamImagePart::getStream)
        .flatMap(stream ->
            loss(
                stream,
                shards.getOrDefault(stream.getId(), List.of()),
                defined.get(StreamName.of(stream).key()))
                .stream())
        .toList();
  }

  static Optional<String> loss(
      StreamState stream, List<ShardState> shards, @Nullable ResourceDefinition resource) {
    StreamDefinition known =
        resource == null
            ? StreamDefinition.getDefaultInstance()
            : new KinesisStream(resource).definition();
    boolean exists = known.getId() == stream.getId();
    if (exists && known.getVersion() >= stream.getVersion()) {
      return Optional.empty();
    }
    long bytes =
        shards.stream()
            .filter(shard -> !exists || shard.getShard() >= known.getNextShard())
            .mapToLong(ShardState::getStoredBytes)
            .sum();
    return Optional.of(
        "the stream %s of account %s in %s %s; bytes of records that are lost: %d"
            .formatted(
                stream.getName(),
                stream.getAccount(),
                stream.getRegion(),
                exists
                    ? "has a resharding or a setting that partition 0 lacks"
                    : "is not defined in partition 0",
                bytes));
  }
}
