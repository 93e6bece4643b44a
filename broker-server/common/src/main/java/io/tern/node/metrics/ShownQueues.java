package io.tern.node.metrics;

import io.tern.node.metrics.QueueReading.Name;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Decides which of many queues, or other resources, have series of their own. */
final class ShownQueues {
  private ShownQueues() {}

  /**
   * The heaviest ones. One that is shown already counts double: two queues of about the same weight
   * do not take turns, for each turn would be new series.
   */
  static Set<Name> choose(List<QueueReading> readings, Set<Name> shown, int most) {
    return choose(readings, QueueReading::name, QueueReading::weight, shown, most);
  }

  /** The same for resources of any kind. */
  static <R, N> Set<N> choose(
      List<R> readings, Function<R, N> name, ToLongFunction<R> ownWeight, Set<N> shown, int most) {
    ToLongFunction<R> weight =
        reading -> {
          long own = ownWeight.applyAsLong(reading);
          return shown.contains(name.apply(reading)) ? 2 * own + 1 : own;
        };
    Set<N> chosen = new HashSet<>();
    List<R> heaviest =
        readings.size() <= most
            ? readings
            : readings.stream()
                .sorted(Comparator.comparingLong(weight).reversed())
                .limit(most)
                .toList();
    heaviest.forEach(reading -> chosen.add(name.apply(reading)));
    return chosen;
  }
}
