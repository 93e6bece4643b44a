package io.tern.node.backup;

import io.tern.node.config.RandomIds;
import io.tern.proto.cluster.BackupStatus;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one cluster that may write to a {@link BackupSet} and its {@link LogArchive}. Each owner adds
 * a folder {@code owner-NUMBER-ID}, and the last name counts. A name needs no reading, so neither
 * an archive storage class nor damage hides it, and two simultaneous claims have one winner.
 */
final class SetOwner {
  private static final String PREFIX = "owner-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{6})-([0-9a-f-]+)");

  /** The set is not this cluster's, so trying again does not help. */
  static final class Refusal extends IOException {
    private static final long serialVersionUID = 1;

    Refusal(String message) {
      super(message);
    }
  }

  /** The number counts the owners from 1, and is 0 for none. */
  private record Claim(int number, String cluster) {}

  private final BackupStore place;

  SetOwner(BackupStore place) {
    this.place = place;
  }

  /** The owner's ID; empty if the set has none. */
  String current() throws IOException {
    return last().cluster();
  }

  /**
   * Refuses the cluster unless the set is its own or unused, and records it as the owner.
   *
   * @return its ID; empty if it has none yet, which leaves the set without an owner
   */
  String claim(BackupSource source) throws IOException {
    BackupStatus status = source.identify().getBackups();
    String cluster = status.getClusterId();
    if (current().isEmpty()) {
      requireOwnBackups(source, status);
      if (!cluster.isEmpty() && current().isEmpty()) {
        write(new Claim(1, cluster));
      }
    }
    require(cluster);
    return cluster;
  }

  /** Makes the cluster the owner, whoever it was before, and returns its ID. */
  String takeOver(BackupSource source) throws IOException {
    String cluster = source.identify().getBackups().getClusterId();
    if (cluster.isEmpty()) {
      throw CommandFailure.refused("the cluster has no ID yet; try again when it can write");
    }
    Claim last = last();
    if (!last.cluster().equals(cluster)) {
      write(new Claim(last.number() + 1, cluster));
    }
    require(cluster);
    return cluster;
  }

  /** Refuses if the set has another owner, and returns the number of the claim. */
  int require(String cluster) throws IOException {
    Claim last = last();
    if (last.number() > 0) {
      requireSame(last.cluster(), cluster);
    }
    return last.number();
  }

  private void requireSame(String owner, String cluster) throws IOException {
    if (cluster.isEmpty()) {
      // Not final, because a node that has just started may not know the ID yet.
      throw new BackupInterrupted(
          "%s belongs to the cluster %s, and this cluster has no ID yet"
              .formatted(place.show(""), owner));
    }
    if (!owner.equals(cluster)) {
      throw refusal(
          "belongs to the cluster %s, and this is the cluster %s".formatted(owner, cluster));
    }
  }

  private void requireOwnBackups(BackupSource source, BackupStatus status) throws IOException {
    BackupSet set = new BackupSet(place);
    Optional<BackupSet.Member> newest = set.newest();
    if (newest.isEmpty()) {
      if (!set.complete().isEmpty()) {
        throw refusal("has only backups that are damaged or too new, so its owner is unknown");
      }
      return;
    }
    String named = newest.get().manifest().getClusterId();
    if (!named.isEmpty()) {
      requireSame(named, status.getClusterId());
    } else if (!Ancestry.continues(source, status, newest.get())) {
      throw refusal(
          "has the backups of another cluster, or of the one that this cluster was restored from");
    }
  }

  private Refusal refusal(String why) {
    return new Refusal(
        "%s %s; use another location, or run \"tern cluster backup PLACE --take-over\" once"
            .formatted(place.show(""), why));
  }

  private Claim last() throws IOException {
    return place.children(PREFIX).reversed().stream()
        .map(NAME::matcher)
        .filter(Matcher::matches)
        .map(name -> new Claim(Integer.parseInt(name.group(1)), name.group(2)))
        .findFirst()
        .orElse(new Claim(0, ""));
  }

  private void write(Claim claim) throws IOException {
    String name = String.format(Locale.ROOT, "%s%06d-%s", PREFIX, claim.number(), claim.cluster());
    if (!NAME.matcher(name).matches()) {
      throw CommandFailure.refused("the cluster reports an invalid ID: " + claim.cluster());
    }
    // A bucket has no empty folders. The archive and a backup may both be writing this one.
    place.child(name).complete(RandomIds.next().toString(), new byte[0]);
    if (current().isEmpty()) {
      throw BackupSet.unlisted(place);
    }
  }
}
