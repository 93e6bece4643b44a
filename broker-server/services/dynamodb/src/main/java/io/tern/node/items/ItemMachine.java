package io.tern.node.items;

import io.tern.disk.ServiceStorage;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.tables.Commit;
import io.tern.proto.tables.CommitReply;
import io.tern.proto.tables.Revision;
import io.tern.proto.tables.SlotWrite;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Applies commits one after another, and refuses one that was computed from an earlier state. It
 * keeps only the revision: items are opaque to it, and live in rows.
 */
public final class ItemMachine implements ServiceMachine<Commit, Commit, CommitReply, Revision> {
  /** Lease tables are service 2. */
  public static final ServiceStorage<Commit, Commit, CommitReply, Revision> STORAGE =
      new ServiceStorage<>(2, FeatureLevel.TABLES, _ -> new ItemMachine(), new ItemCodec());

  /** All tables are in this partition, which every cluster has, so transactions can span them. */
  public static final PartitionId PARTITION = new PartitionId(1);

  private long revision;

  @Override
  public ServiceDecision<Commit, Commit, CommitReply> decide(
      Commit commit, ServiceContext context) {
    if (commit.getWritesList().stream()
        .anyMatch(write -> write.getContentCase() == SlotWrite.ContentCase.CONTENT_NOT_SET)) {
      throw new UnreadableBytes("An unknown write to a table.");
    }
    boolean applied = isCurrent(commit);
    return ServiceDecision.of(
        CommitReply.newBuilder().setApplied(applied).build(),
        applied ? List.of(commit) : List.of());
  }

  private boolean isCurrent(Commit commit) {
    return commit.getRevision() == revision;
  }

  @Override
  public void evolve(Commit commit) {
    revision = commit.getRevision() + 1;
  }

  /** A commit has no map, so its bytes are the same everywhere. */
  @Override
  public long hash(Commit commit) {
    CRC32 crc = new CRC32();
    crc.update(commit.toByteArray());
    return crc.getValue();
  }

  @Override
  public long heldBytes() {
    return 0;
  }

  @Override
  public List<Revision> image() {
    return List.of(Revision.newBuilder().setNumber(revision).build());
  }

  @Override
  public void load(Revision part) {
    revision = part.getNumber();
  }
}
