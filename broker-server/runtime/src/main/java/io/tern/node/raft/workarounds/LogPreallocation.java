package io.tern.node.raft.workarounds;

import io.tern.state.limits.SegmentLimits;
import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how far ahead Ratis fills one partition's log with zeros. Filling makes the fsync of a
 * small entry cheaper, but writes every byte twice, so it is turned down while the log carries
 * mostly large entries. Used by {@code SegmentMaintenance}; see docs/design/replication.md.
 */
public final class LogPreallocation {
  public static final long USUAL_BYTES = 1L << 20;
  public static final long LEAST_BYTES = 4_096;

  private long lastIndex;
  private long lastEntryBytes;
  private long bytes = USUAL_BYTES;

  /**
   * Decides by the entries since the last call. Without any, the choice stays.
   *
   * @param entryBytes the size of all entries that the replica has applied
   */
  public long choose(long appliedIndex, long entryBytes) {
    long entries = appliedIndex - lastIndex;
    if (entries > 0) {
      boolean large = (entryBytes - lastEntryBytes) / entries >= SegmentLimits.BULK_ENTRY_BYTES;
      bytes = large ? LEAST_BYTES : USUAL_BYTES;
    }
    lastIndex = appliedIndex;
    lastEntryBytes = entryBytes;
    return bytes;
  }

  /**
   * Sets the size for the open file and for later ones. Ratis has one setting for all partitions
   * and copies it into final fields, hence the reflection. Any size is safe at any moment.
   */
  public static void set(RaftLog log, long bytes) {
    try {
      Object worker = field(log, "fileLogWorker").get(log);
      setSize(worker, bytes);
      setSize(field(worker, "out").get(worker), bytes);
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException(
          "Cannot access the log's preallocation in this version of Ratis", changed);
    }
  }

  private static void setSize(@Nullable Object owner, long bytes)
      throws ReflectiveOperationException {
    if (owner != null) {
      field(owner, "preallocatedSize").setLong(owner, bytes);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
