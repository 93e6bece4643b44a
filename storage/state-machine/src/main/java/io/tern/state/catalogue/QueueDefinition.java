package io.tern.state.catalogue;

import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.limits.QueueAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue as the catalogue defines it.
 *
 * @param version counts changes of the definition from 1
 * @param partitions one for each part of the queue; the list only grows
 * @param attributes those that were set, normalised; defaults are not stored
 * @param createdMillis wall clock
 * @param modifiedMillis wall clock
 * @param storedLayout null until the queue is moved or pinned; see {@link #layout}
 */
public record QueueDefinition(
    QueueId queue,
    QueueName name,
    long version,
    List<PartitionId> partitions,
    SortedMap<String, String> attributes,
    SortedMap<String, String> tags,
    long createdMillis,
    long modifiedMillis,
    @Nullable QueueLayout storedLayout) {

  private static final QueueLayout ONE_PART =
      new QueueLayout(List.of(PartState.OPEN), /* isPinned= */ false, "", 0);

  /** A queue that is where it was created. */
  public QueueDefinition(
      QueueId queue,
      QueueName name,
      long version,
      List<PartitionId> partitions,
      SortedMap<String, String> attributes,
      SortedMap<String, String> tags,
      long createdMillis,
      long modifiedMillis) {
    this(queue, name, version, partitions, attributes, tags, createdMillis, modifiedMillis, null);
  }

  /** The partition of the first part, which need not hold any of the messages. */
  public PartitionId partition() {
    return partitions.getFirst();
  }

  /** The attribute TernPartitions: at least so many parts are open. */
  public int declaredParts() {
    return partitions.size() == 1
        ? 1
        : (int) QueueAttributes.number(attributes, QueueAttributes.PARTITIONS);
  }

  /** Without a stored layout, the declared parts are open, and further ones are being prepared. */
  public QueueLayout layout() {
    if (storedLayout != null) {
      return storedLayout;
    }
    return partitions.size() == 1
        ? ONE_PART
        : ONE_PART.with(padded(Collections.nCopies(declaredParts(), PartState.OPEN), partitions));
  }

  /** One of the parts, counted from 0. */
  public QueuePart part(int index) {
    return new QueuePart(queue.part(index), partitions.get(index));
  }

  public PartState state(QueuePart part) {
    return layout().states().get(part.queue().partIndex());
  }

  /** The parts that take new messages. */
  public List<QueuePart> openParts() {
    return parts(state -> state == PartState.OPEN);
  }

  /** The parts that hold the queue's messages: the open and the closed ones. */
  public List<QueuePart> activeParts() {
    return parts(state -> state != PartState.IDLE);
  }

  public List<QueuePart> allParts() {
    return parts(_ -> true);
  }

  private List<QueuePart> parts(Predicate<PartState> isWanted) {
    List<PartState> states = layout().states();
    List<QueuePart> parts = new ArrayList<>(states.size());
    for (int index = 0; index < states.size(); index++) {
      if (isWanted.test(states.get(index))) {
        parts.add(part(index));
      }
    }
    return parts;
  }

  /** Whether that version of the definition has the same parts in the same states. */
  public boolean hasPartsOf(QueueDefinition other) {
    return version == other.version || layout().states().equals(other.layout().states());
  }

  /** The partitions among whose queues this one is counted. */
  public List<PartitionId> usedPartitions() {
    return storedLayout == null
        ? partitions
        : activeParts().stream().map(QueuePart::partition).toList();
  }

  /** The part that takes all messages of a group. It never changes for a FIFO queue. */
  public QueuePart partOfGroup(String group) {
    List<QueuePart> open = openParts();
    return open.get(QueueId.partOfGroup(group, open.size()));
  }

  /** The same queue with these partitions after its own, for parts that are to be prepared. */
  QueueDefinition over(List<PartitionId> further) {
    List<PartitionId> all = new ArrayList<>(partitions);
    all.addAll(further);
    return new QueueDefinition(
        queue,
        name,
        version,
        List.copyOf(all),
        attributes,
        tags,
        createdMillis,
        modifiedMillis,
        storedLayout == null ? null : storedLayout.with(padded(storedLayout.states(), all)));
  }

  private static List<PartState> padded(List<PartState> states, List<PartitionId> partitions) {
    List<PartState> all = new ArrayList<>(states);
    all.addAll(Collections.nCopies(partitions.size() - states.size(), PartState.IDLE));
    return all;
  }

  /** The next version of the definition. Clients see no change. */
  QueueDefinition with(QueueLayout layout) {
    return new QueueDefinition(
        queue,
        name,
        version + 1,
        partitions,
        attributes,
        tags,
        createdMillis,
        modifiedMillis,
        layout);
  }

  /** The next version of the definition, under another name in its account. */
  QueueDefinition renamed(
      String newName, SortedMap<String, String> newAttributes, long wallMillis) {
    return new QueueDefinition(
        queue,
        new QueueName(name.account(), newName),
        version + 1,
        partitions,
        Collections.unmodifiableSortedMap(newAttributes),
        tags,
        createdMillis,
        wallMillis,
        storedLayout);
  }

  /** See {@link QueueAttributes#PAUSED_UNTIL}; 0 unless the queue is paused. */
  public long pausedUntilMillis() {
    return Long.parseLong(attributes.getOrDefault(QueueAttributes.PAUSED_UNTIL, "0"));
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
        newModifiedMillis,
        storedLayout);
  }
}
