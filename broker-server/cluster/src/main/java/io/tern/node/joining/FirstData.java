package io.tern.node.joining;

import io.tern.node.config.Member;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.TernConfig;
import io.tern.proto.peer.GreetAnswer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the founders of a cluster begin with: nothing, or a backup. Raft takes their first state to
 * be equal, so {@link Joining} founds a cluster only when all of them report the same origin.
 */
final class FirstData {
  private static final Logger LOG = LoggerFactory.getLogger(FirstData.class);
  private static final String NOT_YET = "a restore that has not finished";

  private final TernConfig config;
  private final NodeFolder folder;
  private final Joining.Keys keys;
  private volatile String origin;
  private boolean isPrepared;

  FirstData(TernConfig config, NodeFolder folder, Joining.Keys keys) {
    this.config = config;
    this.folder = folder;
    this.keys = keys;
    boolean isEmpty =
        config.lifecycle().restore() == null && folder.unconfirmedPartitions().isEmpty();
    this.origin = isDivided() ? folder.origin() : isEmpty ? "" : NOT_YET;
    this.isPrepared = isEmpty || isDivided();
  }

  /** Whether the restore command has given this node only its own replicas. */
  boolean isDivided() {
    return folder.dividedPartitions().isPresent();
  }

  /** Such replicas already name the other members of their groups. */
  void requireMembersOfRestore() throws IOException {
    if (isDivided() && !identities(folder.members()).equals(identities(config.members()))) {
      throw new IOException(
          "the data directory was restored for other members; start with --cluster %s, or restore again"
              .formatted(String.join(",", folder.members().stream().map(Member::text).toList())));
    }
  }

  /** The port for clients may be left out of a member list. */
  private static Set<Member> identities(List<Member> members) {
    return members.stream()
        .map(each ->
            new Member(each.id(), each.zone(), each.host(), each.peerPort(), each.raftPort()))
        .collect(Collectors.toSet());
  }

  /** How many data partitions the cluster begins with. */
  int dataPartitions() {
    return folder
        .dividedPartitions()
        .or(folder::unconfirmedPartitions)
        .orElse(config.dataPartitions());
  }

  String origin() {
    return origin;
  }

  /** If so, this process holds the keys of the backup. */
  boolean hasRestored() {
    return isPrepared && !origin.isEmpty();
  }

  boolean isPrepared() {
    return isPrepared;
  }

  /**
   * Restores, once it is known that no cluster exists. The options may have changed since an
   * earlier attempt.
   */
  void prepare(Consumer<String> waiting) throws IOException {
    if (isPrepared) {
      return;
    }
    NodeFolder.Filling backup = config.lifecycle().restore();
    if (backup == null) {
      throw new IOException(
          "a restore into the data directory did not finish; set --restore-from again, or empty the"
              + " directory to start without data");
    }
    discard();
    LOG.info("restoring the backup of --restore-from");
    waiting.accept("restoring a backup");
    NodeFolder.Restored restored = folder.restoreUnconfirmed(backup, config);
    keys.adopt(List.of(restored.keyring()), folder);
    LOG.info("restored {}", restored.origin());
    origin = restored.origin();
    isPrepared = true;
  }

  /** Deletes a restore with which no cluster was founded. */
  void discard() throws IOException {
    if (folder.unconfirmedPartitions().isPresent()) {
      LOG.info("deleting an earlier restore, with which no cluster has started");
      folder.discardUnconfirmed(config);
    }
  }

  /** Why these new nodes cannot found a cluster with this one yet. */
  Optional<String> difference(Map<String, GreetAnswer> answers) {
    return new TreeMap<>(answers)
        .entrySet().stream()
            .filter(each -> !each.getValue().getOrigin().equals(origin))
            .map(each ->
                "a new cluster needs the same data on all nodes, but %s has %s, and this node has %s"
                    .formatted(each.getKey(), text(each.getValue().getOrigin()), text(origin)))
            .findFirst();
  }

  private static String text(String origin) {
    return origin.isEmpty() ? "no --restore-from and no restored data" : origin;
  }
}
