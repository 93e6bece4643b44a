package io.tern.state.catalogue;

import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many queues and topics each data partition has, delivery queues too; {@link CatalogueState}
 * counts, and new ones go where there are fewest, and to a busy partition last.
 */
final class PartitionLoad {
  private int[] load;
  private final Predicate<PartitionId> isOpen;
  private final Predicate<PartitionId> isBusy;

  /**
   * Counts for so many partitions.
   *
   * @param isOpen whether new queues may go there: the first partition always is
   */
  PartitionLoad(int partitions, Predicate<PartitionId> isOpen, Predicate<PartitionId> isBusy) {
    this.isBusy = isBusy;
    load = new int[partitions];
    this.isOpen = isOpen;
  }

  /** There are so many partitions from now on, not fewer than before. */
  void spreadOver(int partitions) {
    load = Arrays.copyOf(load, partitions);
  }

  void count(PartitionId partition, int by) {
    load[partition.number() - 1] += by;
  }

  /** The lowest of several. */
  PartitionId emptiest() {
    return load.length == 0 ? new PartitionId(1) : emptiest(List.of(), 1).getFirst();
  }

  /** So many others than these, the emptiest first; fewer when there are no more. */
  List<PartitionId> emptiest(List<PartitionId> others, int count) {
    List<PartitionId> free = new ArrayList<>();
    for (int i = 0; i < load.length; i++) {
      PartitionId partition = new PartitionId(i + 1);
      if (!others.contains(partition) && (i == 0 || isOpen.test(partition))) {
        free.add(partition);
      }
    }
    free.sort(
        Comparator.comparing(isBusy::test)
            .thenComparingInt(each -> load[each.number() - 1])
            .thenComparing(Comparator.naturalOrder()));
    return List.copyOf(free.subList(0, Math.min(count, free.size())));
  }
}
