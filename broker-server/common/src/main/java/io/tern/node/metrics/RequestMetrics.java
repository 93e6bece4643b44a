package io.tern.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.tern.node.tracing.RequestTrace;
import io.tern.node.tracing.Tracing;
import io.tern.state.limits.ApiError;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** How many requests of each operation ended how, and how long they took. */
public final class RequestMetrics {
  /** Few: each is a series for every operation and error. */
  private static final Duration[] BUCKETS = {
    Duration.ofMillis(2),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(100),
    Duration.ofMillis(500),
    Duration.ofMillis(2_500)
  };

  private record Kind(String operation, @Nullable ApiError error) {}

  private final MeterRegistry registry;
  private final Tracing tracing;
  private final ConcurrentHashMap<Kind, Timer> timers = new ConcurrentHashMap<>();

  public RequestMetrics(MeterRegistry registry, Tracing tracing) {
    this.registry = registry;
    this.tracing = tracing;
  }

  /** Where the requests that are measured here begin their traces. */
  public Tracing tracing() {
    return tracing;
  }

  /** Counts one request that is in no trace. */
  public void done(String operation, @Nullable ApiError error, long nanos) {
    done(operation, error, nanos, RequestTrace.NONE);
  }

  /**
   * Counts one request and ends its trace; the operations and errors are few, so the series are
   * too.
   */
  public void done(String operation, @Nullable ApiError error, long nanos, RequestTrace trace) {
    Kind kind = new Kind(operation, error);
    Timer known = timers.get(kind);
    Timer timer = known != null ? known : timers.computeIfAbsent(kind, this::timer);
    if (trace.equals(RequestTrace.NONE)) {
      timer.record(nanos, TimeUnit.NANOSECONDS);
    } else {
      trace.end(
          error == null ? "" : error.shape(), () -> timer.record(nanos, TimeUnit.NANOSECONDS));
    }
  }

  private Timer timer(Kind kind) {
    ApiError error = kind.error();
    return Timer.builder(MeterName.REQUESTS.text())
        .description(MeterName.REQUESTS.description())
        .serviceLevelObjectives(BUCKETS)
        .tag("operation", kind.operation())
        .tag("error", error == null ? "none" : error.shape())
        .register(registry);
  }
}
