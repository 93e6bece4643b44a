package io.tern.state.catalogue;

import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.limits.QueueAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * A queue as the catalogue defines it.
 *
 * @param version counts changes of the definition from 1
 * @param partitions one for each part of the queue; its attributes say how many of them are open
 * @param attributes those that were set, normalised; defaults are not stored
 * @param createdMillis wall clock
 * @param modifiedMillis wall clock
 */
public record QueueDefinition(
    QueueId queue,
    QueueName name,
    long version,
    List<PartitionId> partitions,
    SortedMap<String, String> attributes,
    SortedMap<String, String> tags,
    long createdMillis,
    long modifiedMillis) {

  /** The partition of the first part, which is the only one of a queue that is not spread. */
  public PartitionId partition() {
    return partitions.getFirst();
  }

  /** How many parts are open: they hold the queue's messages. The others are being prepared. */
  public int parts() {
    return partitions.size() == 1
        ? 1
        : (int) QueueAttributes.number(attributes, QueueAttributes.PARTITIONS);
  }

  /** One of the parts, counted from 0. */
  public QueuePart part(int index) {
    return new QueuePart(queue.part(index), partitions.get(index));
  }

  /** The part that takes all messages of a group. */
  public QueuePart partOfGroup(String group) {
    return part(QueueId.partOfGroup(group, parts()));
  }

  /** The same queue with these partitions after its own, for parts that are to be prepared. */
  QueueDefinition over(List<PartitionId> further) {
    List<PartitionId> all = new ArrayList<>(partitions);
    all.addAll(further);
    return new QueueDefinition(
        queue, name, version, List.copyOf(all), attributes, tags, createdMillis, modifiedMillis);
  }

  /** The next version of the definition. */
  public QueueDefinition with(
      SortedMap<String, String> newAttributes,
      SortedMap<String, String> newTags,
      long newModifiedMillis) {
    return new QueueDefinition(
        queue,
        name,
        version + 1,
        partitions,
        newAttributes,
        newTags,
        createdMillis,
        newModifiedMillis);
  }
}
