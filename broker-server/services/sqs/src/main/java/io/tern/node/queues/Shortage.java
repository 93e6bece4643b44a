package io.tern.node.queues;

import io.tern.proto.backlog.Backlog;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.limits.BacklogLimits;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Divides disk space or memory that is running out. An account may hold a multiple of what is still
 * free, and beyond that its largest backlogs are throttled. As the free space shrinks, so does the
 * size from which that happens, so a second runaway queue cannot use up what the first has left.
 */
final class Shortage {
  private final Predicate<Headroom> isShort;
  private final ToLongFunction<Backlog> size;
  private final Map<String, Long> thresholdsByAccount = new HashMap<>();

  private Shortage(
      Collection<BacklogReport> reports,
      Predicate<Headroom> isShort,
      ToLongFunction<Headroom> free,
      ToLongFunction<Backlog> size) {
    this.isShort = isShort;
    this.size = size;
    List<BacklogReport> affected =
        reports.stream().filter(each -> isShort.test(each.getHeadroom())).toList();
    long allowedBytes =
        BacklogLimits.HEADROOM_MULTIPLE
            * affected.stream().map(BacklogReport::getHeadroom).mapToLong(free).min().orElse(0);
    Map<String, List<Long>> largest =
        affected.stream()
            .flatMap(each -> each.getBacklogsList().stream())
            .sorted(Comparator.comparingLong(size).reversed())
            .collect(
                Collectors.groupingBy(
                    Backlog::getAccount,
                    Collectors.mapping(size::applyAsLong, Collectors.toList())));
    affected.stream()
        .flatMap(each -> each.getAccountsList().stream())
        .collect(Collectors.groupingBy(Backlog::getAccount, Collectors.summingLong(size)))
        .forEach((account, bytes) -> {
          if (bytes > allowedBytes) {
            thresholdsByAccount.put(
                account, threshold(largest.getOrDefault(account, List.of()), bytes - allowedBytes));
          }
        });
  }

  static Shortage ofDisk(Collection<BacklogReport> reports) {
    return new Shortage(
        reports, Headroom::hasDiskBytes, Headroom::getDiskBytes, Backlog::getDiskBytes);
  }

  static Shortage ofMemory(Collection<BacklogReport> reports) {
    return new Shortage(
        reports, Headroom::hasMemoryBytes, Headroom::getMemoryBytes, Backlog::getMemoryBytes);
  }

  /** The size to which the largest backlogs would have to shrink to remove the excess. */
  private static long threshold(List<Long> descending, long excessBytes) {
    long keptBytes = -excessBytes;
    for (int count = 1; count <= descending.size(); count++) {
      keptBytes += descending.get(count - 1);
      if (count == descending.size() || keptBytes / count >= descending.get(count)) {
        return Math.max(BacklogLimits.SMALL_BACKLOG_BYTES, keptBytes / count);
      }
    }
    return BacklogLimits.SMALL_BACKLOG_BYTES;
  }

  boolean throttlesNothing() {
    return thresholdsByAccount.isEmpty();
  }

  boolean throttles(Backlog backlog, Headroom ofPartition) {
    return isShort.test(ofPartition)
        && size.applyAsLong(backlog)
            > thresholdsByAccount.getOrDefault(backlog.getAccount(), Long.MAX_VALUE);
  }
}
