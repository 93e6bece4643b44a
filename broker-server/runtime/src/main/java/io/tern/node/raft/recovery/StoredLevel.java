package io.tern.node.raft.recovery;

import io.tern.disk.AppliedIndex;
import io.tern.disk.CheckpointRows;
import io.tern.disk.Checkpoints;
import io.tern.disk.CommandCodec;
import io.tern.disk.DamagedCheckpoint;
import io.tern.disk.UnreadableBytes;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.log.LogRecovery;
import io.tern.node.raft.log.SegmentFile;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Reads the catalogue's feature level from the files of a node that has not started yet. The
 * replica cannot tell it, because it applies its log only when a leader says what is committed.
 */
public final class StoredLevel {
  private StoredLevel() {}

  /**
   * Whether the node has data, and neither its checkpoint nor its log reaches a served level.
   * Damaged files count as no data, because the replica will be rebuilt from its peers.
   */
  public static boolean isBelowServed(RaftSettings settings) throws IOException {
    Path folder = settings.partitionFolder(PartitionId.CATALOGUE.number());
    Checkpoints checkpoints = new Checkpoints(folder.resolve("checkpoints"));
    Optional<Checkpoints.Kept> newest = checkpoints.newest();
    try {
      if (newest.isEmpty()
          ? checkpoints.hasAny()
          : isServed(CheckpointRows.catalogueLevel(newest.get().directory()))) {
        return false;
      }
      AppliedIndex checkpoint = newest.map(Checkpoints.Kept::applied).orElse(AppliedIndex.NONE);
      return logStaysBelow(settings.logFolder(PartitionId.CATALOGUE), checkpoint);
    } catch (DamagedCheckpoint | UnreadableBytes _) {
      return false;
    }
  }

  private static boolean logStaysBelow(Path log, AppliedIndex checkpoint) throws IOException {
    List<SegmentFile> files = LogRecovery.hasSegments(log) ? LogRecovery.segments(log) : List.of();
    boolean hasData = !checkpoint.isNone();
    long lastIndex = checkpoint.index();
    for (SegmentFile file : files) {
      List<LogEntryProto> entries = new ArrayList<>();
      boolean isDamaged =
          file.read(RaftSettings.APPEND_BYTES, entries) instanceof SegmentFile.Finding.Broken broken
              && (!file.isOpen() || broken.validAfter() >= 0);
      if (isDamaged || file.firstIndex() > lastIndex + 1) {
        return false;
      }
      for (LogEntryProto entry : entries) {
        lastIndex = Math.max(lastIndex, entry.getIndex());
        if (entry.hasStateMachineLogEntry()) {
          hasData = true;
          if (raisesToServed(entry)) {
            return false;
          }
        }
      }
    }
    return hasData;
  }

  private static boolean raisesToServed(LogEntryProto entry) {
    return CommandCodec.decodeEntry(entry.getStateMachineLogEntry().getLogData().toByteArray())
        .commands()
        .stream()
        .anyMatch(each -> each instanceof Command.AdvanceLogic(int level) && isServed(level));
  }

  private static boolean isServed(int level) {
    return level >= FeatureLevel.OLDEST_SERVED;
  }
}
