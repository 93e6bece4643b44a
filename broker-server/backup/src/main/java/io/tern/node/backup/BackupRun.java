package io.tern.node.backup;

import io.tern.command.output.ProgressBar;
import io.tern.disk.CheckpointManifest;
import io.tern.node.config.WallClock;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupFile;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.BackupSegment;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.Move;
import io.tern.proto.cluster.Node;
import io.tern.proto.cluster.Partition;
import io.tern.state.PartitionId;
import io.tern.state.crossing.CrossingMarks;
import io.tern.state.crossing.Cut;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Backs a cluster up, in as many attempts as it takes: what one of them has copied the next need
 * not copy again. Why the checkpoints of all partitions fit together is in docs/design/backup.md.
 * Used by {@link BackupJob}.
 */
final class BackupRun {
  private static final long MEBIBYTE = 1024 * 1024;

  private final BackupStore place;
  private final SegmentBackup segments;
  private final ProgressBar progress;
  private final Consumer<BackupManifest> check;
  private final WallClock clock = WallClock.system();

  /** What is in the place, by name there. */
  private final Map<String, BackupFile> stored = new TreeMap<>();

  private long heldMillis;

  /**
   * @param check sees the checkpoints before they are copied, and may refuse them
   */
  BackupRun(
      BackupStore place,
      SegmentBackup segments,
      ProgressBar progress,
      Consumer<BackupManifest> check) {
    this.check = check;
    this.place = place;
    this.segments = segments;
    this.progress = progress;
  }

  /** The name in the place of a partition's file. */
  static String name(int partition, String file) {
    return "partition-" + partition + "/" + file;
  }

  /**
   * One attempt. It copies all files, and leaves writing the manifest to the caller.
   *
   * @throws BackupInterrupted when another may succeed
   */
  BackupManifest attempt(Session session) throws IOException {
    DescribeClusterResult cluster =
        session.cluster().describeCluster(DescribeClusterRequest.getDefaultInstance());
    Map<String, Session> nodes = new HashMap<>();
    List<PartitionCall> calls = new ArrayList<>();
    try {
      for (Partition partition : existing(cluster)) {
        String address = leaderOf(partition, cluster);
        Session leader = nodes.get(address);
        if (leader == null) {
          leader = connect(session, address);
          nodes.put(address, leader);
        }
        calls.add(PartitionCall.open(leader, partition.getNumber()));
      }
      calls.sort(Comparator.comparingInt(PartitionCall::partition));
      BackupManifest taken = take(calls, cluster);
      requireAll(
          Objects.requireNonNull(nodes.get(leaderOf(cluster.getPartitions(0), cluster))), taken);
      check.accept(taken);
      BackupManifest manifest = copy(calls, taken);
      removeOthers(manifest);
      segments.removeOthers(manifest);
      return manifest;
    } finally {
      progress.end();
      calls.forEach(PartitionCall::close);
      nodes.values().forEach(Session::close);
    }
  }

  /** Copies a checkpoint of the catalogue alone into that directory. */
  static void copyCatalogue(Session session, Path into) throws IOException {
    DescribeClusterResult cluster =
        session.cluster().describeCluster(DescribeClusterRequest.getDefaultInstance());
    Partition catalogue =
        cluster.getPartitionsList().stream()
            .filter(each -> each.getNumber() == 0)
            .findFirst()
            .orElse(Partition.getDefaultInstance());
    try (Session leader = connect(session, leaderOf(catalogue, cluster));
        PartitionCall call = PartitionCall.open(leader, 0)) {
      each(List.of(call), PartitionCall::begin);
      each(List.of(call), PartitionCall::hold);
      call.take();
      BackupCheckpoint checkpoint = call.awaitCheckpoint();
      each(List.of(call), PartitionCall::release);
      for (BackupFile file : checkpoint.getFilesList()) {
        try (OutputStream out = Restore.create(into, file, "the cluster")) {
          call.copy(file, out);
        }
      }
    }
  }

  /** The catalogue and the data partitions, without those at the end that do not exist yet. */
  static List<Partition> existing(DescribeClusterResult cluster) {
    return cluster.getPartitionsList().reversed().stream()
        .dropWhile(each -> each.getMove().getStep() == Move.Step.CREATING)
        .toList()
        .reversed();
  }

  /**
   * Partitions that were created meanwhile are in the catalogue's checkpoint and nowhere else.
   *
   * @param catalogue the node that took that checkpoint; another one may not know of them yet
   */
  private static void requireAll(Session catalogue, BackupManifest manifest)
      throws BackupInterrupted {
    DescribeClusterResult now =
        catalogue.cluster().describeCluster(DescribeClusterRequest.getDefaultInstance());
    if (existing(now).size() != manifest.getPartitionsCount()) {
      throw new BackupInterrupted("partitions were added");
    }
  }

  private static Session connect(Session session, String address) throws BackupInterrupted {
    try {
      return session.with(address);
    } catch (CommandFailure gone) {
      throw new BackupInterrupted(gone.line(), gone);
    }
  }

  private static String leaderOf(Partition partition, DescribeClusterResult cluster)
      throws IOException {
    Optional<String> address =
        cluster.getNodesList().stream()
            .filter(node -> node.getId().equals(partition.getLeader()))
            .map(Node::getApiAddress)
            .findFirst();
    return address.orElseThrow(
        () -> new BackupInterrupted("partition " + partition.getNumber() + " has no leader"));
  }

  /**
   * Checkpoints as if the whole cluster had stood still: while nothing crosses between partitions,
   * those of the data partitions first. The catalogue comes last, so that it knows whatever the
   * others know from it.
   */
  private BackupManifest take(List<PartitionCall> calls, DescribeClusterResult cluster)
      throws IOException {
    each(calls, PartitionCall::begin);
    long heldNanos = clock.monotonicNanos();
    each(calls, PartitionCall::hold);
    List<BackupCheckpoint> checkpoints = new ArrayList<>();
    List<PartitionCall> data = calls.subList(1, calls.size());
    for (PartitionCall call : data) {
      call.take();
    }
    for (PartitionCall call : data) {
      checkpoints.add(call.awaitCheckpoint());
    }
    calls.getFirst().take();
    checkpoints.addFirst(calls.getFirst().awaitCheckpoint());
    each(calls, PartitionCall::release);
    heldMillis = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - heldNanos);
    requireCut(calls, checkpoints);
    for (int i = 0; i < calls.size(); i++) {
      if (checkpoints.get(i).getSegmentCount() > 0) {
        checkpoints.set(
            i, checkpoints.get(i).toBuilder().addAllSegments(calls.get(i).listSegments()).build());
      }
    }
    return BackupManifest.newBuilder()
        .setMarkMillis(
            checkpoints.stream().mapToLong(BackupCheckpoint::getMarkMillis).min().orElse(0))
        .setVersion(cluster.getVersion())
        .setTiered(cluster.getTiered())
        .setClusterId(cluster.getBackups().getClusterId())
        .addAllPartitions(checkpoints)
        .build();
  }

  /** How long nothing crossed between partitions, in the last attempt. */
  long heldMillis() {
    return heldMillis;
  }

  @FunctionalInterface
  private interface Step {
    void send(PartitionCall call) throws IOException;
  }

  private static void each(List<PartitionCall> calls, Step step) throws IOException {
    for (PartitionCall call : calls) {
      step.send(call);
    }
    for (PartitionCall call : calls) {
      call.awaitDone();
    }
  }

  /** A leader that was replaced meanwhile held nothing back. */
  private static void requireCut(List<PartitionCall> calls, List<BackupCheckpoint> checkpoints)
      throws IOException {
    TreeMap<PartitionId, CrossingMarks> marks = new TreeMap<>();
    for (int i = 0; i < calls.size(); i++) {
      BackupFile first = checkpoints.get(i).getFiles(0);
      ByteArrayOutputStream manifest = new ByteArrayOutputStream();
      calls.get(i).copy(first, manifest);
      marks.put(
          new PartitionId(calls.get(i).partition()),
          CheckpointManifest.parse(Path.of(first.getName()), manifest.toByteArray()).crossing());
    }
    Optional<String> contradiction = Cut.contradiction(marks);
    if (contradiction.isPresent()) {
      throw new BackupInterrupted("the leadership changed: " + contradiction.get());
    }
  }

  /** Returns the manifest with the parts in which the segments are stored. */
  private BackupManifest copy(List<PartitionCall> calls, BackupManifest manifest)
      throws IOException {
    BackupManifest.Builder copied = manifest.toBuilder();
    long allBytes = bytes(manifest);
    long copiedBytes = 0;
    for (int i = 0; i < calls.size(); i++) {
      for (BackupFile file : manifest.getPartitions(i).getFilesList()) {
        progress.show("MiB copied:", copiedBytes / MEBIBYTE, allBytes / MEBIBYTE);
        String name = name(calls.get(i).partition(), file.getName());
        if (!file.equals(stored.get(name))) {
          stored.remove(name);
          try (OutputStream out = place.create(name)) {
            calls.get(i).copy(file, out);
          }
          stored.put(name, file);
        }
        copiedBytes += file.getBytes();
      }
      BackupCheckpoint.Builder partition = copied.getPartitionsBuilder(i);
      for (int index = 0; index < partition.getSegmentsCount(); index++) {
        progress.show("MiB copied:", copiedBytes / MEBIBYTE, allBytes / MEBIBYTE);
        BackupSegment segment = partition.getSegments(index);
        partition.setSegments(index, segments.copy(calls.get(i), index, segment));
        copiedBytes += segment.getBytes();
      }
    }
    progress.show("MiB copied:", copiedBytes / MEBIBYTE, allBytes / MEBIBYTE);
    return copied.build();
  }

  static long bytes(BackupManifest manifest) {
    long bytes = 0;
    for (BackupCheckpoint partition : manifest.getPartitionsList()) {
      bytes += partition.getFilesList().stream().mapToLong(BackupFile::getBytes).sum();
      bytes += partition.getSegmentsList().stream().mapToLong(BackupSegment::getBytes).sum();
    }
    return bytes;
  }

  /** Files of attempts that came to nothing. */
  private void removeOthers(BackupManifest manifest) throws IOException {
    Map<String, BackupFile> others = new TreeMap<>(stored);
    for (BackupCheckpoint partition : manifest.getPartitionsList()) {
      for (BackupFile file : partition.getFilesList()) {
        others.remove(name(partition.getPartition(), file.getName()));
      }
    }
    for (Map.Entry<String, BackupFile> other : others.entrySet()) {
      place.delete(other.getKey(), other.getValue().getBytes());
    }
  }
}
