package io.tern.node.raft.replica;

import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/** A checkpoint as Ratis knows it: an index. The files are ours to look after. */
public record CheckpointInfo(TermIndex termIndex) implements SnapshotInfo {
  @Override
  public TermIndex getTermIndex() {
    return termIndex;
  }

  @Override
  public List<FileInfo> getFiles() {
    return List.of();
  }
}
