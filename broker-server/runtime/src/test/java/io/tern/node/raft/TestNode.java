package io.tern.node.raft;

import io.tern.disk.AppliedIndex;
import io.tern.disk.CommandCodec;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.TlsConfig;
import io.tern.node.config.WallClock;
import io.tern.node.identity.PeerGate;
import io.tern.node.identity.PeerNames;
import io.tern.node.raft.checkpoints.CheckpointFetcher;
import io.tern.node.raft.log.LogRecovery;
import io.tern.node.raft.log.SegmentFile;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.node.raft.recovery.Standing;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.MachineImage;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.ReplicatedMachine;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.CrossingImage;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.index.IndexCache;
import io.tern.state.limits.QueueSettings;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.topic.TopicsImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/** One node of a cluster inside the test's own process, with one data partition. */
public final class TestNode implements AutoCloseable, TermListener {
  public static final PartitionId PARTITION = new PartitionId(1);
  public static final QueueId QUEUE = new QueueId(1);
  private static final QueueName NAME = new QueueName("000000000000", "orders");

  public final String id;
  public final RaftSettings settings;
  final RaftPorts ports;
  public final Path data;
  public final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  final ConcurrentLinkedQueue<String> events = new ConcurrentLinkedQueue<>();
  final Map<PartitionId, String> followed = new ConcurrentHashMap<>();
  public final AtomicInteger opened = new AtomicInteger();
  public final AtomicLong appliedCommands = new AtomicLong();
  final AtomicLong queueMillis = new AtomicLong(1_000);
  private final RocksSettings rocks = new RocksSettings(RocksBudget.SMALL);
  private final RaftNode raft;
  private volatile ReplicatedMachine machine;

  /** Gets each term in which this node begins to lead. */
  public volatile LongConsumer onTerm = _ -> {};

  /** Gets each applied entry with the hash after it, on the apply thread. */
  public volatile ObjLongConsumer<AppliedIndex> onEntry = (_, _) -> {};

  /**
   * @param founding partitions that it is a member of since its first start
   */
  public TestNode(
      String id,
      Path data,
      List<Peer> peers,
      List<PartitionId> founding,
      Function<RaftSettings, RaftSettings> settings,
      CheckpointFetcher fetcher,
      MachineFactory machines,
      PeerNames names) {
    this.id = id;
    this.data = data;
    RaftSettings base =
        peers.size() == 1
            ? RaftSettings.single(data)
            : new RaftSettings(data, 400, 800, 50, 300, 64 << 20, 600_000);
    MachineFactory served = served(machines);
    this.machine = served.make(PARTITION, null, IndexCache.inMemory());
    this.settings = settings.apply(base);
    this.ports =
        new RaftPorts(
            rocks,
            served,
            (command, failure) -> {
              throw new AssertionError("a rule failed: " + command, failure);
            },
            this,
            fetcher,
            WallClock.system(),
            fatal::add,
            new NodeMemory(HeapBudget.ofThisNode()),
            TlsConfig.NONE,
            PeerGate.open(),
            names);
    this.raft = new RaftNode(this.settings, id, peers, founding, ports);
  }

  /** No leader raises the level here, and a partition below it would write no checkpoint. */
  static MachineFactory served(MachineFactory machines) {
    MachineImage first =
        new PartitionImage(
            EntryTime.ZERO,
            0,
            0,
            List.of(),
            TopicsImage.EMPTY,
            CrossingImage.EMPTY,
            FeatureLevel.OLDEST_SERVED);
    return (partition, image, cache) ->
        machines.make(partition, image == null && !partition.isCatalogue() ? first : image, cache);
  }

  public RaftNode raft() {
    return raft;
  }

  /** Its ports with another way to fetch. */
  public RaftPorts portsWith(CheckpointFetcher fetcher) {
    return new RaftPorts(
        ports.rocks(),
        ports.machines(),
        ports.ruleFailures(),
        ports.listener(),
        fetcher,
        ports.clock(),
        ports.fatal(),
        ports.memory(),
        ports.tls(),
        ports.gate(),
        ports.names());
  }

  public TestNode start() {
    raft.start();
    return this;
  }

  public boolean leads() {
    return raft.isLeaderReady(PARTITION);
  }

  public long applied() {
    return raft.status(PARTITION).appliedIndex();
  }

  public long checkpointIndex() {
    return raft.status(PARTITION).checkpointIndex();
  }

  public void checkpoint() throws Exception {
    raft.takeCheckpoint(PARTITION).get(20, TimeUnit.SECONDS);
  }

  /** The first entry in the files of its log, or -1. */
  public long firstLogged() throws IOException {
    return LogRecovery.segments(current()).stream()
        .mapToLong(SegmentFile::firstIndex)
        .min()
        .orElse(-1);
  }

  /** The folder of Ratis' segments and votes. */
  public Path current() {
    return current(data);
  }

  public static Path current(Path data) {
    return data.resolve("raft")
        .resolve(RatisNames.group(PARTITION).getUuid().toString())
        .resolve("current");
  }

  public CompletableFuture<AppliedEntry> submit(Command... commands) {
    EntryTime time = new EntryTime(queueMillis.incrementAndGet(), 1_700_000_000_000L);
    Entry entry = new Entry(time, List.of(commands));
    return raft.submit(PARTITION, new EncodedEntry(entry, Bytes.of(CommandCodec.encode(entry))));
  }

  public CompletableFuture<AppliedEntry> installQueue() {
    return submit(
        new Command.AcceptDeliveries(
            PartitionId.CATALOGUE,
            0,
            List.of(
                new OutboxEntry(
                    1,
                    new Crossing.InstallQueue(
                        QUEUE, 1, new QueueSettings(NAME, 30_000, 0, 345_600_000, false, null))))));
  }

  public CompletableFuture<AppliedEntry> send(byte[] body) {
    return submit(new Command.SendMessage(QUEUE, Command.QUEUE_DEFAULT, "", null, Bytes.of(body)));
  }

  /** As the peer calls answer a node whose replica is damaged. */
  CompletableFuture<Standing> standing() {
    ReplicaStatus status = raft.status(PARTITION);
    if (!status.ready()) {
      return CompletableFuture.completedFuture(new Standing(false, status.term(), -1, Bytes.EMPTY));
    }
    return submit(new Command.Tick())
        .thenCompose(_ -> {
          long committed = applied();
          return raft.takeCheckpoint(PARTITION)
              .thenApply(_ ->
                  new Standing(
                      true, raft.status(PARTITION).term(), committed, raft.members(PARTITION)));
        });
  }

  /** The hash of all changes, the same on replicas that applied the same. */
  public long hash() {
    return ((PartitionMachine) machine).hash();
  }

  ReplicatedMachine machine() {
    return machine;
  }

  @Override
  public void machineOpened(PartitionId partition, AppliedIndex index, ReplicatedMachine opening) {
    machine = opening;
    opened.incrementAndGet();
    events.add("opened " + index.index());
  }

  @Override
  public void termBegan(
      PartitionId partition, long term, EntryTime last, ReplicatedMachine leading) {
    queueMillis.accumulateAndGet(last.queueMillis(), Math::max);
    events.add("began " + term);
    onTerm.accept(term);
  }

  @Override
  public void entryApplied(
      PartitionId partition,
      AppliedIndex index,
      EntryTime time,
      AppliedEntry entry,
      ReplicatedMachine applying) {
    appliedCommands.addAndGet(entry.replies().size());
    events.add("applied " + index.index());
    onEntry.accept(index, applying.hash());
  }

  @Override
  public void leaderChanged(PartitionId partition, String leader) {
    followed.put(partition, leader);
  }

  @Override
  public void termEnded(PartitionId partition, long term) {
    events.add("ended " + term);
  }

  @Override
  public void close() {
    raft.close();
    rocks.close();
  }
}
