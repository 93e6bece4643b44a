package io.tern.node.streams;

import io.tern.node.service.Definition;
import io.tern.node.service.Resource;
import io.tern.node.shards.ShardKey;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.StreamDefinition;
import io.tern.proto.streams.StreamState;
import io.tern.state.Attributed;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One revision of a stream's definition, prepared for requests. It never changes. */
public final class KinesisStream implements Resource, Attributed {

  private final ResourceDefinition source;
  private final StreamName name;
  private final StreamDefinition definition;
  private final NavigableMap<Integer, ShardDefinition> shards = new TreeMap<>();
  private final List<ShardDefinition> open;
  private final HashKey[] firstHashes;

  KinesisStream(ResourceDefinition source) {
    this.source = source;
    this.name = StreamName.of(source.key());
    this.definition = Definition.parse(StreamDefinition.parser(), source);
    definition.getShardsList().forEach(shard -> shards.put(shard.getIndex(), shard));
    this.open =
        shards.values().stream()
            .filter(KinesisStream::isOpen)
            .sorted(Comparator.comparing(shard -> HashKey.of(shard.getFirstHash())))
            .toList();
    this.firstHashes =
        open.stream().map(shard -> HashKey.of(shard.getFirstHash())).toArray(HashKey[]::new);
  }

  /** A definition as the catalogue stores it. */
  static SortedMap<String, String> attributes(StreamDefinition definition) {
    return Definition.attributesOf(definition, definition.getId());
  }

  public static boolean isOpen(ShardDefinition shard) {
    return shard.getClosedMillis() == 0;
  }

  ResourceDefinition source() {
    return source;
  }

  public StreamName name() {
    return name;
  }

  public StreamDefinition definition() {
    return definition;
  }

  @Override
  public String arn() {
    return name.arn();
  }

  @Override
  public Map<String, String> tags() {
    return definition.getTagsMap();
  }

  public long id() {
    return definition.getId();
  }

  /** An open or closed shard. One that a resharding only plans is not there yet. */
  public Optional<ShardDefinition> shard(int index) {
    return Optional.ofNullable(shards.get(index));
  }

  /** In the order of their hash keys, which they cover without a gap. */
  public List<ShardDefinition> openShards() {
    return open;
  }

  /** The place in {@link #openShards} of the shard that has this hash key. */
  int placeOf(HashKey hash) {
    int found = Arrays.binarySearch(firstHashes, hash);
    return found >= 0 ? found : -found - 2;
  }

  /** The shards that continue a closed one. */
  public List<ShardDefinition> children(int index) {
    return shards.tailMap(index, false).values().stream()
        .filter(shard -> shard.getParentsList().contains(index))
        .toList();
  }

  /** For each closed shard, the index of its first child, which orders shards by their closing. */
  Map<Integer, Integer> firstChildren() {
    Map<Integer, Integer> first = new HashMap<>();
    shards.forEach((index, shard) ->
        shard.getParentsList().forEach(parent -> first.putIfAbsent(parent, index)));
    first.keySet().retainAll(shards.keySet());
    return first;
  }

  /** The partitions that have a shard of the stream, or will have one. */
  List<PartitionId> partitions() {
    return Stream.concat(shards.values().stream(), definition.getPlannedShardsList().stream())
        .map(ShardDefinition::getPartition)
        .distinct()
        .map(PartitionId::new)
        .toList();
  }

  /** What a partition must know. A planned resharding counts as done, which closes its parents. */
  StreamState stateIn(PartitionId partition) {
    StreamState.Builder state =
        StreamState.newBuilder()
            .setId(id())
            .setVersion(definition.getVersion())
            .setRetentionHours(definition.getRetentionHours())
            .setNextShard(definition.getNextShard())
            .setRegion(name.region())
            .setAccount(name.account())
            .setName(name.name());
    // Only whether a shard is closed matters here, so any time will do.
    for (ShardDefinition shard : Lineage.afterPlan(definition, 1)) {
      if (isOpen(shard) && shard.getPartition() == partition.number()) {
        state.addOpenShards(shard.getIndex());
      }
    }
    return state.build();
  }

  @Override
  public Attributed.Source trafficSource() {
    return ShardKey.source(id());
  }
}
