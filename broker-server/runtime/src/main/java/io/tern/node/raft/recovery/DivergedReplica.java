package io.tern.node.raft.recovery;

import io.tern.node.raft.RaftSettings;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.nio.file.Path;

/** Gives up a replica whose files are intact, but whose state differs from the majority's. */
public final class DivergedReplica {
  private DivergedReplica() {}

  /** The next start sets its files aside and heals it. The caller must end the process. */
  public static void mark(Path data, PartitionId partition) throws IOException {
    new PartitionMarks(RaftSettings.clustered(data).partitionFolder(partition.number()))
        .set(PartitionMarks.Mark.HEALING, "");
  }
}
