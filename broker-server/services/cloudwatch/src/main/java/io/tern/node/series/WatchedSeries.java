package io.tern.node.series;

import io.tern.node.metricmath.SeriesName;
import io.tern.proto.metrics.SeriesId;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The series that alarms watch, which are stored when others are dropped. After a change of
 * definitions, it may take a moment to answer.
 */
public final class WatchedSeries {
  /** One series that an alarm reads. */
  public record Watch(String region, String account, SeriesName name) {}

  private final Supplier<Stream<Watch>> source;
  private final LongSupplier changes;
  private final OwnSeries own;
  private long knownChanges = -1;
  private Set<Watch> known = Set.of();

  /**
   * @param changes another number after any alarm has changed
   */
  public WatchedSeries(Supplier<Stream<Watch>> source, LongSupplier changes, OwnSeries own) {
    this.source = source;
    this.changes = changes;
    this.own = own;
  }

  synchronized Set<Watch> all() {
    long now = changes.getAsLong();
    if (now != knownChanges) {
      known = source.get().collect(Collectors.toSet());
      knownChanges = now;
    }
    return known;
  }

  /** Those among Tern's own whose resources exist now. */
  Stream<OwnSeries.Found> found() {
    return all().stream()
        .flatMap(each -> own.find(each.region(), each.account(), each.name()).stream());
  }

  Set<SeriesId> own() {
    return found().map(OwnSeries.Found::id).collect(Collectors.toSet());
  }
}
