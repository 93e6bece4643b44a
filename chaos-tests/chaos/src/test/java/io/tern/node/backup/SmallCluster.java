package io.tern.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.tern.disk.AppliedIndex;
import io.tern.disk.CommandCodec;
import io.tern.disk.PartitionStore;
import io.tern.disk.RocksSettings;
import io.tern.node.cluster.BackupRecord;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.recovery.RestoredReplica;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.CompletedBackup;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogHeartbeat;
import io.tern.proto.cluster.LogReader;
import io.tern.proto.cluster.LogSlot;
import io.tern.proto.cluster.RecordBackupRequest;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.NodeAddresses;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.index.IndexCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that consists of a real catalogue and its store, without Raft or a network. Its state
 * is one text, and it remembers which text it had at each time.
 */
final class SmallCluster implements BackupSource, AutoCloseable {
  private static final ResourceKey STATE = new ResourceKey(ResourceKind.SMS_ATTRIBUTES, "", "", "");

  final NavigableMap<Long, String> history = new TreeMap<>();

  private final Path folder;
  private final AtomicLong clock;
  private final PartitionStore store;
  private final CatalogueMachine machine;
  private final BackupRecord record;
  private final NavigableMap<Long, LogSlot> log = new TreeMap<>();
  private long index;
  private @Nullable LogWriter writer;
  private @Nullable LogRun run;

  /** Starts on the data directory that a restore has made, or else empty. */
  SmallCluster(Path folder, AtomicLong clock, RocksSettings rocks) throws IOException {
    this.folder = folder;
    this.clock = clock;
    Path checkpoint = null;
    if (Files.exists(folder)) {
      try (Stream<Path> all =
          Files.list(
              RestoredReplica.folder(folder, PartitionId.CATALOGUE).resolve("checkpoints"))) {
        checkpoint = all.findFirst().orElseThrow();
      }
    }
    store = PartitionStore.open(folder.resolve("live"), checkpoint, rocks, 0);
    index = Math.max(0, store.applied().index());
    machine =
        (CatalogueMachine)
            MachineFactory.real(
                PartitionId.CATALOGUE, store.storedImage().orElse(null), IndexCache.inMemory());
    if (checkpoint == null) {
      // No command founds a cluster without data partitions, which would only make the test slower.
      machine.evolve(
          new Change.ClusterInitialized(
              Bytes.of(String.valueOf(folder.getFileName()).getBytes(UTF_8)), 0));
    }
    record =
        new BackupRecord(
            (_, command) -> CompletableFuture.completedFuture(apply(command)),
            this::resource,
            () -> CompletableFuture.completedFuture(null),
            clock::get,
            machine::logic);
    history.put(0L, state());
    var _ =
        apply(
            new MembershipCommand.RegisterNode(
                new PeerId("n1"),
                "n1",
                "a",
                new NodeAddresses("n1:1", "n1:2", ""),
                FeatureLevel.newest()));
    upgrade(FeatureLevel.BACKUP_RECORD);
  }

  private Optional<ResourceDefinition> resource(ResourceKey key) {
    return Optional.ofNullable(machine.topics().resource(key));
  }

  private Reply apply(Command command) {
    long now = clock.incrementAndGet();
    Entry entry = new Entry(new EntryTime(now, now), List.of(command));
    AppliedEntry applied = new EntryRunner(machine, (_, _) -> {}).run(entry);
    store.write(new AppliedIndex(1, ++index), applied.changes());
    log.put(
        index,
        LogSlot.newBuilder()
            .setTerm(1)
            .setData(ByteString.copyFrom(CommandCodec.encode(entry)))
            .build());
    return applied.replies().getFirst();
  }

  void upgrade(FeatureLevel level) {
    var _ = apply(new Command.AdvanceLogic(level.level()));
    stopArchiver();
  }

  void write() {
    String text = folder.getFileName() + " at " + clock.get();
    var _ =
        apply(
            new PutResource(
                STATE,
                resource(STATE).map(ResourceDefinition::revision).orElse(0L),
                new TreeMap<>(Map.of("text", text))));
    history.put(clock.get(), text);
  }

  String state() {
    return resource(STATE).map(each -> each.attributes().get("text")).orElse("");
  }

  /** Writes one log object as {@link LogFollower} does, and returns its run. */
  LogRun archive(BackupStore place) throws IOException {
    LogWriter open = writer;
    // A failure ends the archiver.
    writer = null;
    if (open == null) {
      String id = new SetOwner(place).claim(this);
      LogArchive archive = new LogArchive(place);
      LogWriter fresh = LogWriter.begin(archive, id, 1);
      open = run == null ? fresh : archive.resume(id, run).orElse(fresh);
    }
    long first = open.next(0).orElse(index + 1);
    open.add(
        LogBatch.newBuilder()
            .setFirstIndex(first)
            .addAllEntries(log.tailMap(first).values())
            .setHeartbeat(
                LogHeartbeat.newBuilder()
                    .setMarkMillis(clock.incrementAndGet())
                    .setHash(machine.hash()))
            .build());
    open.write();
    writer = open;
    run = open.run().orElseThrow();
    return run;
  }

  void stopArchiver() {
    writer = null;
  }

  /** The archive gets a gap. */
  void forgetReader() {
    stopArchiver();
    run = null;
  }

  @Override
  public DescribeClusterResult identify() {
    var _ = record.record(RecordBackupRequest.getDefaultInstance()).join();
    return DescribeClusterResult.newBuilder()
        .setBackups(record.status())
        .addLogReaders(LogReader.newBuilder().setCursor(run == null ? "" : run.name()))
        .build();
  }

  @Override
  public void copyCatalogue(Path into) {
    store.checkpoint(into, new AppliedIndex(1, index), machine.currentImage());
  }

  @Override
  public BackupJob.Copy copy(
      BackupStore target, @Nullable BackupStore base, Consumer<BackupManifest> check)
      throws IOException {
    long mark = clock.incrementAndGet();
    Path checkpoint = folder.resolve("checkpoint-" + mark);
    copyCatalogue(checkpoint);
    BackupManifest manifest =
        BackupManifest.newBuilder()
            .setMarkMillis(mark)
            .setClusterId(record.status().getClusterId())
            .addPartitions(Rescue.uploadCheckpoint(target, 0, checkpoint))
            .build();
    check.accept(manifest);
    return new BackupJob.Copy(manifest, 0, 0);
  }

  @Override
  public void complete(BackupStore target, BackupJob.Copy copy, boolean verified)
      throws IOException {
    ManifestFile.write(target, copy.manifest());
    var _ =
        record
            .record(
                RecordBackupRequest.newBuilder()
                    .setBackup(
                        CompletedBackup.newBuilder().setMarkMillis(copy.manifest().getMarkMillis()))
                    .build())
            .join();
  }

  @Override
  public void close() {
    store.close();
  }
}
