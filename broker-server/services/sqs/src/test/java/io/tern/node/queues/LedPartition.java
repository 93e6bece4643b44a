package io.tern.node.queues;

import com.google.protobuf.ByteString;
import io.tern.disk.AppliedIndex;
import io.tern.disk.PartitionStore;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderPorts;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.EncodedEntry;
import io.tern.node.raft.NodeMemory;
import io.tern.node.raft.RaftFailure;
import io.tern.node.secrets.Keyring;
import io.tern.proto.content.MessageContent;
import io.tern.proto.content.NotificationContent;
import io.tern.proto.content.TopicMessage;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.limits.QueueSettings;
import io.tern.state.partition.PartitionMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One partition with its leader and without replication: the real machine, rows in RocksDB, the
 * real leader tasks. Its crossings lead back to itself. Terms come and go as the test says.
 */
public final class LedPartition implements AutoCloseable {
  public static final PartitionId PARTITION = new PartitionId(1);

  private final PartitionMachine machine = PartitionMachine.empty();
  private final EntryRunner runner =
      new EntryRunner(
          machine,
          (command, failure) -> {
            throw failure;
          });
  private final RocksSettings rocks = new RocksSettings(RocksBudget.SMALL);
  private final PartitionStore store;
  private final ExecutorService applying = Executors.newSingleThreadExecutor();
  private final ExecutorService diskReads = Executors.newFixedThreadPool(2);
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final Map<QueueName, MoveTarget> catalogue = new ConcurrentHashMap<>();
  private final QueueTraffic traffic = new QueueTraffic(new ResourceSamples());
  private final Function<Executor, LeaderComponent> otherComponent;
  private final BrowseLane browses;
  private final WallClock clock;
  private final ConcurrentLinkedQueue<List<Command>> entries = new ConcurrentLinkedQueue<>();
  private long index;
  private long installed;
  private volatile boolean crossingsFail;
  private volatile @Nullable LeaderTerm term;

  public LedPartition(Path folder) {
    this(folder, new BrowseLane());
  }

  /** With a component that builds on queues; it is given the pool for disk reads. */
  public LedPartition(Path folder, Function<Executor, LeaderComponent> otherComponent) {
    this(folder, new BrowseLane(), otherComponent, WallClock.system());
  }

  LedPartition(Path folder, BrowseLane browses) {
    this(folder, browses, _ -> _ -> {}, WallClock.system());
  }

  LedPartition(Path folder, WallClock clock) {
    this(folder, new BrowseLane(), _ -> _ -> {}, clock);
  }

  private LedPartition(
      Path folder,
      BrowseLane browses,
      Function<Executor, LeaderComponent> otherComponent,
      WallClock clock) {
    this.clock = clock;
    this.browses = browses;
    store = PartitionStore.open(folder, null, rocks);
    this.otherComponent = otherComponent;
    timer.setRemoveOnCancelPolicy(true);
  }

  /** The next term begins, as replication would have it. */
  public void lead() {
    CompletableFuture.runAsync(
            () -> {
              LeaderTerm next =
                  new LeaderTerm(
                      PARTITION,
                      machine.image().clock().queueMillis(),
                      this::append,
                      store::reader,
                      ports());
              next.add(
                  new QueueLeaderTask(
                      next,
                      new QueuePorts(
                          new Routes(catalogue),
                          LedPartition::plain,
                          new Keyring(),
                          traffic,
                          browses,
                          Recorder.OFF)));
              otherComponent.apply(diskReads).join(next);
              next.begin(machine);
              term = next;
            },
            applying)
        .join();
  }

  public void loseLead() {
    CompletableFuture.runAsync(
            () -> {
              LeaderTerm last = term();
              term = null;
              last.close();
            },
            applying)
        .join();
  }

  /** Calls to take crossings are lost from now on, or arrive again. */
  void crossingsFail(boolean fail) {
    crossingsFail = fail;
  }

  public LeaderTerm term() {
    LeaderTerm now = term;
    if (now == null) {
      throw new IllegalStateException("no term");
    }
    return now;
  }

  /**
   * The entries applied since this was last asked, each as the kinds of its commands; ticks are
   * left out.
   */
  public List<String> takeEntries() {
    List<String> taken = new ArrayList<>();
    while (!entries.isEmpty()) {
      taken.add(
          entries.remove().stream()
              .filter(command -> !(command instanceof Command.Tick))
              .map(command -> command.getClass().getSimpleName())
              .collect(Collectors.joining(" ")));
    }
    taken.removeIf(String::isEmpty);
    return taken;
  }

  public QueueLeaderTask queues() {
    return QueueLeaderTask.of(term());
  }

  public CompletableFuture<ReceivedMessages> receive(ReceiveRequest request) {
    return queues().receive(request, new CompletableFuture<>());
  }

  public Reply execute(Command command) {
    return term().execute(List.of(command)).join().getFirst();
  }

  public MoveTarget install(long number, boolean fifo, QueueSettings.@Nullable Redrive redrive) {
    QueueId queue = new QueueId(number);
    QueueName name = new QueueName("000000000000", "queue-" + number + (fifo ? ".fifo" : ""));
    QueueSettings settings = new QueueSettings(name, 30_000, 0, 345_600_000, fifo, redrive);
    take(new Crossing.InstallQueue(queue, 1, settings));
    MoveTarget target = new MoveTarget(queue, PARTITION, name);
    catalogue.put(name, target);
    return target;
  }

  QueueTraffic traffic() {
    return traffic;
  }

  /** Renders a notification as its text alone, marked when it is replayed. */
  public static Bytes plain(NotificationContent notification) {
    TopicMessage message = notification.getMessage();
    return Bytes.of(
        MessageContent.newBuilder()
            .setIdHigh(message.getIdHigh())
            .setIdLow(message.getIdLow())
            .setBodyUtf8(
                ByteString.copyFromUtf8(
                    message.getMessage() + (notification.getReplayed() ? " again" : "")))
            .build()
            .toByteArray());
  }

  /** Hands over something of the catalogue. */
  public void take(Crossing crossing) {
    installed++;
    execute(
        new Command.AcceptDeliveries(
            PartitionId.CATALOGUE, installed - 1, List.of(new OutboxEntry(installed, crossing))));
  }

  private LeaderPorts ports() {
    return new LeaderPorts(
        this::send,
        diskReads,
        timer,
        clock,
        new NodeMemory(HeapBudget.ofThisNode()),
        Throwable::printStackTrace);
  }

  private record Routes(Map<QueueName, MoveTarget> known) implements QueueRoutes {
    @Override
    public Optional<MoveTarget> find(QueueName name) {
      return Optional.ofNullable(known.get(name));
    }

    @Override
    public CompletableFuture<Void> caughtUp() {
      return CompletableFuture.completedFuture(null);
    }
  }

  private CompletableFuture<Reply> send(PartitionId partition, Command command) {
    LeaderTerm now = term;
    if (now == null || !partition.equals(PARTITION)) {
      return CompletableFuture.failedFuture(RaftFailure.notLeader(null));
    }
    if (crossingsFail && command instanceof Command.AcceptDeliveries) {
      return CompletableFuture.failedFuture(RaftFailure.unknown("lost"));
    }
    return now.execute(List.of(command)).thenApply(List::getFirst);
  }

  private CompletableFuture<AppliedEntry> append(EncodedEntry entry) {
    return CompletableFuture.supplyAsync(() -> apply(entry.entry()), applying);
  }

  private AppliedEntry apply(Entry entry) {
    AppliedEntry applied = runner.run(entry);
    index++;
    entries.add(entry.commands());
    store.write(new AppliedIndex(1, index), applied.changes());
    LeaderTerm now = term;
    if (now != null) {
      now.entryApplied(applied, machine);
    }
    return applied;
  }

  @Override
  public void close() {
    if (term != null) {
      loseLead();
    }
    timer.shutdownNow();
    diskReads.shutdownNow();
    applying.shutdownNow();
    store.close();
    rocks.close();
  }
}
