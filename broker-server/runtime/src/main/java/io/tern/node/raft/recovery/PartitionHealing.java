package io.tern.node.raft.recovery;

import io.tern.disk.AppliedIndex;
import io.tern.disk.Checkpoints;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftPorts;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.checkpoints.ReplicaFolders;
import io.tern.node.raft.disk.FileTrees;
import io.tern.node.raft.log.GroupFile;
import io.tern.node.raft.log.VoteFile;
import io.tern.node.raft.recovery.PartitionMarks.Mark;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.support.Backoff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings one damaged replica back from the others while Ratis does not know of it here, so that it
 * neither votes nor acknowledges meanwhile. {@code RaftNode} runs it on a thread of its own. Why it
 * may forget what it had is in docs/design/replication.md.
 */
public final class PartitionHealing {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionHealing.class);

  /** A leader makes a checkpoint in that time, or is asked again. */
  private static final long ASK_MILLIS = 70_000;

  private static final Backoff BACKOFF = new Backoff(500, 10_000);
  private static final long TELL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A node that has proven, after it was asked, that it leads. */
  private record Leader(String node, Standing standing) {}

  private final PartitionId partition;
  private final List<String> others;
  private final RaftPorts ports;
  private final String self;
  private final PartitionMarks marks;
  private final DamagedFiles files;
  private final Path current;
  private final VoteFile vote;
  private final GroupFile group;
  private final ReplicaFolders shelf;
  private final WallClock clock;
  private final CountDownLatch closing;
  private volatile CompletableFuture<?> arriving = CompletableFuture.completedFuture(null);

  /** Where the former files are, if the replica was only stalled: they show no damage. */
  private @Nullable Path stalledCopy;

  public PartitionHealing(
      PartitionId partition,
      RaftSettings settings,
      String self,
      List<String> others,
      RaftPorts ports,
      CountDownLatch closing) {
    Path folder = settings.partitionFolder(partition.number());
    this.partition = partition;
    this.self = self;
    this.others = others;
    this.ports = ports;
    this.closing = closing;
    this.clock = ports.clock();
    this.marks = new PartitionMarks(folder);
    this.files = new DamagedFiles(settings, partition);
    this.current = settings.logFolder(partition);
    this.vote = new VoteFile(current);
    this.group = new GroupFile(settings, partition);
    this.shelf = new ReplicaFolders(partition, folder, ports);
  }

  /** Whether a checkpoint still comes into its folder, perhaps after the healing was ended. */
  boolean isFetching() {
    return !arriving.isDone();
  }

  /** Returns true when the replica may be opened again, false when the node closes meanwhile. */
  public boolean heal(String damage) throws IOException, InterruptedException {
    long startNanos = clock.monotonicNanos();
    begin(damage);
    Optional<AppliedIndex> fetched = fetch();
    if (fetched.isEmpty()) {
      return false;
    }
    FileTrees.force(current);
    marks.clear(Mark.SUSPECT);
    marks.clear(Mark.HEALING);
    LOG.info(
        "Partition {} is healed: it goes on from entry {}, after {} ms",
        partition.number(),
        fetched.get().index(),
        TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - startNanos));
    return true;
  }

  /** Called when the new replica has been opened and has joined its group. */
  void deleteStalledCopy() throws IOException {
    if (stalledCopy != null) {
      DamagedFiles.deleteCheckpoints(stalledCopy);
    }
  }

  /** From here on the replica is nothing but what will be fetched, through any crash. */
  private void begin(String damage) throws IOException {
    Path aside = files.folder(clock.wallMillis());
    String begun = marks.find(Mark.HEALING).flatMap(mark -> mark.lines().findFirst()).orElse("");
    if (begun.startsWith("damaged-")) {
      aside = aside.resolveSibling(begun);
    } else {
      marks.set(Mark.HEALING, aside.getFileName() + "\n" + damage + "\n");
    }
    LOG.error(
        "Partition {} is damaged, takes no part, and is healed from the other replicas; its files"
            + " are kept in {}: {}",
        partition.number(),
        aside,
        damage);
    files.putAside(aside);
    String cause = marks.find(Mark.HEALING).orElse("");
    stalledCopy = marks.find(Mark.REBUILT).filter(cause::contains).isPresent() ? aside : null;
    shelf.trustSegmentsOf(new Checkpoints(aside.resolve("checkpoints")));
    Files.createDirectories(current);
  }

  private Optional<AppliedIndex> fetch() throws IOException, InterruptedException {
    long toldNanos = clock.monotonicNanos();
    Optional<AppliedIndex> fetched = Optional.empty();
    for (int round = 1; !closing.await(BACKOFF.millis(round), TimeUnit.MILLISECONDS); round++) {
      Optional<Leader> leader = findLeader();
      if (leader.isPresent()) {
        fetched = fetched.isPresent() ? fetched : fetchFrom(leader.get());
        // A checkpoint that is newer than the answer may hold other members: the next answer tells.
        if (fetched.isPresent() && fetched.get().index() <= leader.get().standing().index()) {
          adopt(leader.get().standing());
          return fetched;
        }
      }
      if (leader.isEmpty() && clock.monotonicNanos() - toldNanos > TELL_NANOS) {
        toldNanos = clock.monotonicNanos();
        LOG.warn(
            "Partition {} waits to be healed: none of the other nodes {} leads it. Start"
                + " the other nodes, or find out why they have no majority",
            partition.number(),
            whomToAsk());
      }
    }
    return Optional.empty();
  }

  private Optional<AppliedIndex> fetchFrom(Leader leader) throws InterruptedException {
    CompletableFuture<AppliedIndex> fetching =
        shelf.fetch(leader.node(), leader.standing().index(), (_, _) -> {});
    arriving = fetching;
    try {
      // It may take hours, and fails by itself when the other node sends nothing.
      return Optional.of(fetching.get());
    } catch (InterruptedException ending) {
      shelf.stopFetching();
      throw ending;
    } catch (ExecutionException failure) {
      // The shelf has said so; the next round may find another leader.
      return Optional.empty();
    }
  }

  private void adopt(Standing leader) throws IOException {
    if (!leader.members().equals(Bytes.EMPTY)) {
      group.write(leader.members());
    }
    if (vote.term().orElse(0) < leader.term()) {
      // A vote for itself: in this term it neither stands nor votes any more.
      vote.write(leader.term(), self);
    }
  }

  /** Every node, since all members that this replica knew may have been replaced. */
  private Set<String> whomToAsk() {
    Set<String> nodes = new TreeSet<>(others);
    nodes.addAll(ports.fetcher().nodes());
    nodes.remove(self);
    return nodes;
  }

  /** Asks all at once; returns when one leads, or all have answered that will. */
  private Optional<Leader> findLeader() throws InterruptedException {
    CompletableFuture<Optional<Leader>> found = new CompletableFuture<>();
    CompletableFuture<?>[] asking =
        whomToAsk().stream().map(node -> ask(node, found)).toArray(CompletableFuture<?>[]::new);
    var _ =
        CompletableFuture.allOf(asking).whenComplete((_, _) -> found.complete(Optional.empty()));
    try {
      return found.get(ASK_MILLIS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException slow) {
      LOG.debug("not all nodes answered", slow);
      return Optional.empty();
    }
  }

  private CompletableFuture<Standing> ask(String node, CompletableFuture<Optional<Leader>> found) {
    return ports
        .fetcher()
        .prepare(partition, node)
        .whenComplete((standing, failure) -> {
          if (failure != null) {
            LOG.debug("{} did not report the state of its replica", node, failure);
          } else if (standing.leads()) {
            found.complete(Optional.of(new Leader(node, standing)));
          }
        });
  }
}
