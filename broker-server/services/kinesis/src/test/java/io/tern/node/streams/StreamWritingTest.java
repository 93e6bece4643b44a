package io.tern.node.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.node.shards.ShardLimits;
import io.tern.proto.streams.StreamDefinition;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.CatalogueImage;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand.AddPartitions;
import io.tern.state.MembershipCommand.RecordPlacement;
import io.tern.state.MembershipCommand.RegisterNode;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.BusyPartitions;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.NodeAddresses;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits and writes, with a real catalogue and one real data partition. */
class StreamWritingTest {
  private static final StreamName NAME = new StreamName("us-east-1", "000000000000", "orders");
  private static final Executor HERE = Runnable::run;

  private final CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
  private final StreamDirectory directory =
      new StreamDirectory(mirror, () -> CompletableFuture.completedFuture(null));
  private final StreamCommands commands = new StreamCommands(this::send);
  private final StreamEdits edits =
      new StreamEdits(mirror, WallClock.system(), directory, commands);

  private CatalogueMachine catalogue = CatalogueMachine.empty();
  private TestPartition partition;
  private boolean partitionIsDown;

  @BeforeEach
  void createStream(@TempDir Path folder) {
    partition = new TestPartition(folder);
    var _ = applyToCatalogue(new Command.InitializeCluster(Bytes.of(new byte[] {7}), 1));
    var _ =
        applyToCatalogue(
            new RegisterNode(
                new PeerId("n1"),
                "n1",
                "a",
                new NodeAddresses("peer", "raft", ""),
                FeatureLevel.newest()));
    var _ = applyToCatalogue(new Command.AdvanceLogic(FeatureLevel.STREAMS.level()));
    edits.create(NAME, StreamDefinition.newBuilder().setRetentionHours(24).build(), 1, HERE).join();
  }

  @AfterEach
  void close() {
    partition.close();
  }

  /** A partition holds few uploads, so abandoned ones would refuse large records for a while. */
  @Test
  void aLargeFirstRecordLeavesNoUploadBehind() {
    assertThat(put(2 * ShardLimits.PIECE_BYTES)).isInstanceOf(PutOutcome.Written.class);

    assertThat(partition.heldBytes()).isLessThan(ShardLimits.PIECE_BYTES);
  }

  @Test
  void newShardsDoNotInheritTheRecordsOfShardsThatARestoreAbandoned() throws IOException {
    var _ = put(10);
    long bytesOfParent = partition.segmentBytes();
    CatalogueImage copiedFirst = catalogue.image();
    split().join();
    var _ = put(10);
    assertThat(partition.segmentBytes()).isGreaterThan(bytesOfParent);
    partition.restore();
    catalogue = CatalogueMachine.of(copiedFirst);
    mirror.opened(catalogue);

    split().join();

    assertThat(partition.segmentBytes()).isEqualTo(bytesOfParent);
  }

  @Test
  void aReshardingDoesNotBeginWhileThePartitionOfAChildIsDown() {
    partitionIsDown = true;

    assertThat(split()).isCompletedExceptionally();

    assertThat(stream().definition().getPhase()).isEqualTo(StreamDefinition.Phase.ACTIVE);
  }

  @Test
  void shardsGoOnlyToPartitionsThatExist() {
    assertThat(applyToCatalogue(new AddPartitions(3))).isInstanceOf(Reply.Done.class);

    assertThat(partitionsOfShards(0, 3)).containsExactly(1, 1, 1);
  }

  @Test
  void aBusyPartitionGetsShardsLastButIsNotLeftOut() {
    var _ = applyToCatalogue(new Command.AdvanceLogic(FeatureLevel.newest()));
    var _ = applyToCatalogue(new AddPartitions(3));
    for (int number = 2; number <= 3; number++) {
      Placement created =
          Placement.unrecorded(new PartitionId(number)).created(List.of(new PeerId("n1")));
      var _ = applyToCatalogue(new RecordPlacement(created));
      var _ = applyToCatalogue(new RecordPlacement(created.advanced()));
    }
    assertThat(partitionsOfShards(1, 4)).containsExactly(2, 3, 1, 2);

    markBusy(0, 2);
    assertThat(partitionsOfShards(1, 4)).containsExactly(3, 1, 2, 3);

    markBusy(1, 1, 2, 3);
    assertThat(partitionsOfShards(1, 4)).containsExactly(2, 3, 1, 2);
  }

  private void markBusy(long revision, int... numbers) {
    List<PartitionId> busy = IntStream.of(numbers).mapToObj(PartitionId::new).toList();
    assertThat(
            applyToCatalogue(
                new PutResource(BusyPartitions.KEY, revision, BusyPartitions.attributes(busy))))
        .isInstanceOf(Reply.Done.class);
  }

  private List<Integer> partitionsOfShards(long streamId, int shards) {
    StreamDefinition.Builder stream = StreamDefinition.newBuilder().setId(streamId);
    edits.lineage(stream).addFirstShards(shards);
    return stream.getShardsList().stream().map(shard -> shard.getPartition()).toList();
  }

  private KinesisStream stream() {
    return directory.known(NAME).orElseThrow();
  }

  private PutOutcome put(int bytes) {
    NewRecord record =
        new NewRecord(ByteString.EMPTY, ByteString.copyFrom(new byte[bytes]), new HashKey(0, 0));
    return new RecordWriter(directory, commands, edits, partition.chunks, _ -> {})
        .write(stream(), List.of(record), HERE)
        .join()
        .getFirst();
  }

  private CompletableFuture<KinesisStream> split() {
    return edits.edit(
        NAME,
        HERE,
        (current, next) ->
            edits.lineage(next).split(current.openShards().getFirst(), BigInteger.TEN));
  }

  private CompletableFuture<Reply> send(PartitionId to, Command command) {
    if (to.isCatalogue()) {
      return CompletableFuture.completedFuture(applyToCatalogue(command));
    }
    return partitionIsDown
        ? CompletableFuture.failedFuture(RaftFailure.notLeader(null))
        : CompletableFuture.completedFuture(partition.apply(command));
  }

  private Reply applyToCatalogue(Command command) {
    AppliedEntry applied =
        TestPartition.run(catalogue, new Entry(new EntryTime(1, 1), List.of(command)));
    mirror.entryApplied(applied);
    return applied.replies().getFirst();
  }
}
