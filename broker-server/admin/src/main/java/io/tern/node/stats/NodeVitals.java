package io.tern.node.stats;

import com.sun.management.OperatingSystemMXBean;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.Sample;
import io.tern.proto.console.NodeFigures;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The memory, CPU, connections and uptime of this node, for the console's cluster page. The thread
 * of the readings updates it; any thread reads it.
 */
public final class NodeVitals {
  /** The meters that it needs. */
  public static final Set<MeterName> METERS =
      Set.of(
          MeterName.INDEX_BYTES,
          MeterName.INDEX_LIMIT,
          MeterName.CONNECTIONS,
          MeterName.CERTIFICATE_EXPIRY);

  private final long startNanos;
  private long readNanos;
  private long cpuNanos = cpuNanos();
  private volatile NodeFigures last = NodeFigures.getDefaultInstance();

  public NodeVitals(long startNanos) {
    this.startNanos = startNanos;
    this.readNanos = startNanos;
  }

  /** Takes one reading of {@link #METERS}. */
  public void read(List<Sample> samples, long nowNanos, long wallMillis) {
    Runtime runtime = Runtime.getRuntime();
    int processors = runtime.availableProcessors();
    long used = cpuNanos();
    double share = (double) (used - cpuNanos) / Math.max(1, nowNanos - readNanos) / processors;
    cpuNanos = used;
    readNanos = nowNanos;
    NodeFigures.Builder figures =
        NodeFigures.newBuilder()
            .setHeapUsedBytes(runtime.totalMemory() - runtime.freeMemory())
            .setHeapMaxBytes(runtime.maxMemory())
            .setMemoryBytes(
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                    .getTotalMemorySize())
            .setIndexBytes((long) Sample.values(samples, MeterName.INDEX_BYTES).sum())
            .setIndexLimitBytes((long) Sample.values(samples, MeterName.INDEX_LIMIT).sum())
            .setConnections((int) Sample.values(samples, MeterName.CONNECTIONS).sum())
            .setCpuPercent(Math.clamp(Math.round(100 * share), 0, 100))
            .setProcessors(processors)
            .setUptimeSeconds(TimeUnit.NANOSECONDS.toSeconds(nowNanos - startNanos));
    Sample.values(samples, MeterName.CERTIFICATE_EXPIRY)
        .filter(Double::isFinite)
        .min()
        .ifPresent(
            seconds -> figures.setCertificateExpiryMillis(wallMillis + (long) (1_000 * seconds)));
    last = figures.build();
  }

  /** Empty before the first reading. */
  public NodeFigures last() {
    return last;
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }
}
