package io.tern.node.connections;

import com.sun.management.UnixOperatingSystemMXBean;
import io.tern.node.config.HeapBudget;
import io.tern.state.limits.ConnectionLimits;
import java.lang.management.ManagementFactory;

/**
 * What a node does with the files that it may open. A connection is one too: what strangers take
 * must not be missed by database and log, because a write that fails ends the node.
 *
 * @param files that the process may open
 * @param databaseFiles that the database of each partition keeps open
 * @param http connections of the port of the AWS protocols
 * @param grpc connections of the port of gRPC
 * @param admin connections of the port of operators
 */
public record FileDescriptorBudget(long files, int databaseFiles, int http, int grpc, int admin) {

  /** Where the operating system tells no limit. */
  private static final long UNKNOWN = 65_536;

  /** The shares of this process, as it was started. */
  public static FileDescriptorBudget ofProcess() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? of(unix.getMaxFileDescriptorCount())
        : of(UNKNOWN);
  }

  /** The shares where so many files may be open. */
  public static FileDescriptorBudget of(long limit) {
    long files = limit <= 0 ? UNKNOWN : Math.min(limit, Integer.MAX_VALUE);
    int reserved = (int) Math.min(files / 2, ConnectionLimits.FILES_RESERVED);
    int strangers = (int) files - reserved;
    int admin = Math.min(strangers / 8, ConnectionLimits.ADMIN_CONNECTIONS);
    int grpc = (strangers - admin) / 4;
    int ofPartition = reserved / 2 / (HeapBudget.ofThisNode().replicas() + 1);
    return new FileDescriptorBudget(
        files,
        Math.clamp(
            ofPartition, ConnectionLimits.LEAST_PARTITION_FILES, ConnectionLimits.PARTITION_FILES),
        strangers - admin - grpc,
        grpc,
        admin);
  }

  /** Whether a service should be given more. */
  public boolean areFew() {
    return files < ConnectionLimits.FILES_ADVISED;
  }
}
