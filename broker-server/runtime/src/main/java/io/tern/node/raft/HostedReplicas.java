package io.tern.node.raft;

import io.tern.node.raft.log.VoteFile;
import io.tern.node.raft.ratis.RatisHost;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.node.raft.recovery.Healings;
import io.tern.node.raft.recovery.PartitionDamaged;
import io.tern.node.raft.recovery.PartitionMarks;
import io.tern.node.raft.recovery.PartitionMarks.Mark;
import io.tern.node.raft.recovery.PartitionVerifier;
import io.tern.node.raft.replica.Replica;
import io.tern.node.raft.transport.RaftHealthCalls;
import io.tern.node.raft.workarounds.ElectionTimeouts;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedRunnable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas that this node has: opened at its start, and made and ended while it runs. Which
 * they are is what lies in the data folder. Used by {@link RaftNode}; making and ending comes from
 * one thread at a time.
 */
final class HostedReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(HostedReplicas.class);

  private final RaftSettings settings;
  private final String self;
  private final List<RaftPeer> founders;
  private final PartitionVerifier exam;
  private final RatisHost host;
  private final Healings healings;
  private final Map<PartitionId, Replica> replicas = new ConcurrentSkipListMap<>();
  private final Map<PartitionId, RaftServer.Division> divisions = new ConcurrentHashMap<>();
  private volatile @Nullable RaftServer server;
  private volatile boolean stopping;

  /** Includes replicas that are being opened, reopened or healed, so that none seems to be gone. */
  private final Set<PartitionId> partitions;

  HostedReplicas(
      RaftSettings settings,
      String self,
      List<RaftPeer> founders,
      PartitionVerifier exam,
      RatisHost host,
      Healings healings,
      Collection<PartitionId> founding) {
    this.settings = settings;
    this.self = self;
    this.founders = founders;
    this.exam = exam;
    this.host = host;
    this.healings = healings;
    this.partitions = new ConcurrentSkipListSet<>(founding);
  }

  /** Examines and opens what is there and what is founded, and begins to heal what is damaged. */
  void start() throws IOException {
    partitions.addAll(StoredReplicas.list(settings));
    List<PartitionId> here = new ArrayList<>();
    for (PartitionId partition : partitions) {
      if (marks(partition).find(Mark.REMOVED).isPresent()) {
        delete(partition);
      } else {
        here.add(partition);
      }
    }
    Map<PartitionId, PartitionVerifier.Finding> found = exam.examine(here);
    found.forEach((partition, finding) -> {
      if (finding instanceof PartitionVerifier.Finding.Sound sound) {
        replicas.put(partition, sound.replica());
      }
    });
    for (var each : found.entrySet()) {
      if (each.getValue() instanceof PartitionVerifier.Finding.Damaged damaged) {
        heal(each.getKey(), damaged.reason());
      }
    }
    RaftServer built = host.build(group -> require(RatisNames.partition(group)));
    server = built;
    built.start();
    Map<PartitionId, List<RaftPeer>> groups = new TreeMap<>();
    replicas.keySet().forEach(partition -> groups.put(partition, groupAtStart(partition)));
    host.add(built, groups);
    healings.partitions().forEach(partition -> healings.start(partition, this::join));
  }

  private void heal(PartitionId partition, RuntimeException reason) throws IOException {
    String what = String.valueOf(reason.getMessage());
    if (healings.others(partition).isEmpty()) {
      throw new PartitionDamaged(partition, what, reason);
    }
    healings.add(partition, what);
  }

  /**
   * Whom Ratis is to believe members until it reads better: nobody for a replica that was made
   * empty and never heard of them.
   */
  private List<RaftPeer> groupAtStart(PartitionId partition) {
    PartitionMarks marks = marks(partition);
    return marks.find(Mark.JOINING).isPresent()
        ? List.of()
        : marks.find(Mark.FOUNDED).map(RatisNames::peers).orElse(founders);
  }

  /** A healed replica joins the others. */
  private void join(PartitionId partition, Replica healed) throws IOException {
    replicas.put(partition, healed);
    open(partition, founders);
  }

  private void open(PartitionId partition, List<RaftPeer> group) throws IOException {
    RaftServer running = server;
    if (running != null) {
      host.add(running, Map.of(partition, group));
    }
  }

  /** Opens a new replica, or has none, so that it can be made again. */
  private void openNew(PartitionId partition, List<RaftPeer> group) throws IOException {
    try {
      open(partition, group);
    } catch (IOException | RuntimeException failure) {
      close(partition);
      partitions.remove(partition);
      throw failure;
    }
  }

  /**
   * Makes an empty replica that takes no part until a leader adds it. One that is there and open
   * stays as it is; one whose membership ended is opened again with what it knows.
   *
   * @param term the newest of the partition: the replica votes for itself in it, so that it cannot
   *     vote a second time in a term in which one of the same name did before
   */
  void make(PartitionId partition, long term) throws IOException {
    if (healings.has(partition)) {
      return;
    }
    Replica there = replicas.get(partition);
    if (there != null) {
      marks(partition).clear(Mark.LEAVING);
      there.leaves(false);
      settle(partition);
      return;
    }
    LOG.info("Creating an empty replica of partition {} on this node", partition.number());
    RaftSettings.requireRoom(replicas.keySet(), partition);
    marks(partition).set(Mark.JOINING, "");
    Path current = settings.logFolder(partition);
    Files.createDirectories(current);
    new VoteFile(current).write(term, self);
    prepare(partition);
    openNew(partition, List.of());
  }

  /**
   * Opens a replica again that Ratis closed or takes for something else than it is. Whoever joins
   * as a listener, or becomes one, goes on as a voter in Ratis, and is closed at the next election.
   * So is a voter that was removed while its node was away: until somebody has it deleted.
   */
  void settle(PartitionId partition) throws IOException {
    Replica replica = replicas.get(partition);
    RaftServer.Division division = division(partition);
    if (replica == null || division == null || marks(partition).find(Mark.LEAVING).isPresent()) {
      return;
    }
    boolean listens =
        division.getRaftConf().getPeer(division.getId(), RaftPeerRole.LISTENER) != null
            && division.getRaftConf().getPeer(division.getId(), RaftPeerRole.FOLLOWER) == null;
    if (replica.end().isOver()
        || (listens && division.getInfo().getCurrentRole() != RaftPeerRole.LISTENER)) {
      LOG.info("Reopening the replica of partition {}", partition.number());
      reopen(partition);
    }
  }

  /** Closes the replica, and opens it from its files as a start would. */
  synchronized void reopen(PartitionId partition) throws IOException {
    replace(
        partition,
        () -> {
          examineAgain(partition);
          open(partition, groupAtStart(partition));
        });
  }

  /** Closes the replica, and begins to heal it from the others. */
  synchronized void rebuild(PartitionId partition, String reason) throws IOException {
    replace(
        partition,
        () -> {
          marks(partition).set(Mark.HEALING, reason);
          marks(partition).set(Mark.REBUILT, reason);
          healings.add(partition, reason);
          healings.start(partition, this::join);
        });
  }

  private void replace(PartitionId partition, CheckedRunnable<IOException> then)
      throws IOException {
    Replica replica = replicas.get(partition);
    if (replica == null || stopping) {
      return;
    }
    replica.leaves(true);
    try {
      close(partition);
      then.run();
    } catch (IOException | RuntimeException failure) {
      // The node heals it, or opens it, at its next start. It may be about to stop.
      if (!Thread.currentThread().isInterrupted()) {
        replica.fail(failure);
      }
      throw failure;
    }
  }

  /** From now on no replica is healed or reopened. */
  synchronized void stopHealing() {
    stopping = true;
    healings.close();
  }

  /** Makes the replica of a new partition with these members. */
  void found(PartitionId partition, List<RaftPeer> members) throws IOException {
    if (!replicas.containsKey(partition)) {
      LOG.info("Creating a replica of the new partition {} on this node", partition.number());
      RaftSettings.requireRoom(replicas.keySet(), partition);
      // Ratis notes them when somebody leads; until then a restart would know the founders only.
      marks(partition).set(Mark.FOUNDED, RatisNames.text(members));
      prepare(partition);
      openNew(partition, members);
    }
  }

  private void prepare(PartitionId partition) throws IOException {
    StoredReplicas.create(settings, partition);
    examineAgain(partition);
    partitions.add(partition);
  }

  private void examineAgain(PartitionId partition) throws IOException {
    switch (exam.examine(partition)) {
      case PartitionVerifier.Finding.Sound sound -> replicas.put(partition, sound.replica());
      case PartitionVerifier.Finding.Damaged damaged -> throw damaged.reason();
    }
  }

  /** The membership of the replica is about to end: Ratis may close it from now on. */
  void leave(PartitionId partition) throws IOException {
    Replica replica = replicas.get(partition);
    if (replica != null) {
      marks(partition).set(Mark.LEAVING, "");
      replica.leaves(true);
    }
  }

  /** Ends the replica and deletes all that this node has of the partition. */
  void delete(PartitionId partition) throws IOException {
    Path folder = settings.partitionFolder(partition.number());
    healings.end(partition);
    if (Files.notExists(folder)) {
      partitions.remove(partition);
      return;
    }
    marks(partition).set(Mark.REMOVED, "");
    Replica replica = replicas.get(partition);
    if (replica != null) {
      replica.leaves(true);
      close(partition);
    }
    partitions.remove(partition);
    StoredReplicas.delete(settings, partition);
    LOG.info("Deleted this node's former replica of partition {}", partition.number());
  }

  private void close(PartitionId partition) throws IOException {
    RaftServer running = server;
    Replica replica = replicas.remove(partition);
    divisions.remove(partition);
    try {
      if (running != null) {
        host.remove(running, partition);
      }
    } catch (IOException failure) {
      if (replica != null) {
        replicas.put(partition, replica);
      }
      throw failure;
    }
    if (replica != null) {
      replica.closeStore();
    }
  }

  PartitionMarks marks(PartitionId partition) {
    return new PartitionMarks(settings.partitionFolder(partition.number()));
  }

  /** Null before the group is added; a term may begin while the others are still being added. */
  RaftServer.@Nullable Division division(PartitionId partition) {
    RaftServer.Division known = divisions.get(partition);
    RaftServer running = server;
    if (known != null || running == null || !replicas.containsKey(partition)) {
      return known;
    }
    RaftServer.Division found = RatisNames.division(running, partition);
    if (found != null) {
      divisions.put(partition, found);
    }
    return found;
  }

  /** Asked for each forwarded call, so it reads memory alone; see {@link RaftNode#knownLeader}. */
  Optional<String> leader(PartitionId partition) {
    if (!replicas.containsKey(partition) || healings.has(partition)) {
      return Optional.empty();
    }
    RaftServer.Division division = division(partition);
    return Optional.of(
        division != null && RatisNames.isOpen(division.getInfo())
            ? Objects.toString(division.getInfo().getLeaderId(), "")
            : "");
  }

  /** All that this node has a replica of, damaged ones too. */
  Set<PartitionId> partitions() {
    return new TreeSet<>(partitions);
  }

  @Nullable Replica find(PartitionId partition) {
    return replicas.get(partition);
  }

  Replica require(PartitionId partition) {
    Replica replica = replicas.get(partition);
    if (replica == null) {
      throw new IllegalArgumentException("This node has no partition " + partition.number());
    }
    return replica;
  }

  ElectionTimeouts timeouts() {
    return host.timeouts;
  }

  RaftHealthCalls healthCalls() {
    return host.health;
  }

  @Nullable RaftServer server() {
    return server;
  }

  /** Stops Ratis and closes the rows. */
  void close() {
    RaftServer running = server;
    try {
      if (running != null) {
        host.close(running);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot shut down Ratis", e);
    } finally {
      replicas.values().forEach(Replica::closeStore);
    }
  }
}
