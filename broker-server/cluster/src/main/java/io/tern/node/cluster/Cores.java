package io.tern.node.cluster;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The cores that a node may use, and how many of them no process has used recently.
 *
 * @param count 0 if it is not known
 */
public record Cores(int count, double idle) {

  public static final Cores UNKNOWN = new Cores(0, 0);

  /** Reads the system's counters. In a container, these are the container's. */
  static Cores measure() {
    int count = Runtime.getRuntime().availableProcessors();
    double load = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
    return new Cores(count, load >= 0 ? count * (1 - load) : 0);
  }
}
