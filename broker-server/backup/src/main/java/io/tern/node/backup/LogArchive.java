package io.tern.node.backup;

import io.tern.proto.cluster.BackupManifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The logs of a cluster, in the folder {@code log} beside the backups of a {@link BackupSet}. It
 * consists of runs; a new one begins whenever the one before cannot be continued without a gap.
 */
final class LogArchive {
  /**
   * The times that one run can restore.
   *
   * @param backup the first one that it continues
   * @param fromMillis the mark of that backup
   */
  record Window(LogRun run, List<LogRun.Name> objects, BackupSet.Member backup, long fromMillis) {
    long toMillis() {
      return objects.getLast().markMillis();
    }

    String text() {
      return Instant.ofEpochMilli(fromMillis) + " to " + Instant.ofEpochMilli(toMillis());
    }

    /** Reads all objects that a restore may need, and refuses at a missing or damaged one. */
    void verify() throws IOException {
      int first = run.firstAfter(backup.manifest(), objects);
      run.readAll(objects.subList(first, objects.size()), _ -> {});
    }
  }

  private final BackupStore place;
  private final BackupStore store;

  LogArchive(BackupStore place) {
    this.place = place;
    this.store = place.child("log");
  }

  /** Oldest first. */
  private List<LogRun> runs() throws IOException {
    List<LogRun> runs = new ArrayList<>();
    for (String name : store.children("")) {
      LogRun.millis(name).ifPresent(start -> runs.add(run(start)));
    }
    return runs;
  }

  /** Oldest first. A run without a backup has none. */
  List<Window> windows() throws IOException {
    List<Window> windows = new ArrayList<>();
    List<BackupSet.Member> members = BackupSet.candidatesIn(place);
    for (LogRun run : members.isEmpty() ? List.<LogRun>of() : runs()) {
      window(run, run.list(), members, Long.MIN_VALUE).ifPresent(windows::add);
    }
    return windows;
  }

  /**
   * The newest window that has that time. It begins with the newest backup that is not after {@code
   * baseMillis}, or else with its oldest. Older backups and other runs are not read, so they may be
   * in an archive storage class.
   */
  Optional<Window> windowAt(long millis, long baseMillis) throws IOException {
    List<BackupSet.Member> members = BackupSet.candidatesIn(place);
    for (LogRun run : members.isEmpty() ? List.<LogRun>of() : runs().reversed()) {
      List<LogRun.Name> objects = run.list();
      if (run.startMillis() <= millis && millis <= endMillis(objects)) {
        Optional<Window> window =
            window(run, objects, members, baseMillis).filter(found -> found.fromMillis() <= millis);
        if (window.isPresent()) {
          return window;
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Window> window(
      LogRun run, List<LogRun.Name> objects, List<BackupSet.Member> members, long baseMillis)
      throws IOException {
    String cluster = run.cluster(objects);
    Window window = null;
    for (BackupSet.Member member : members.reversed()) {
      BackupManifest backup = member.usableManifest().orElse(null);
      if (backup != null
          && run.mayContinue(backup, cluster)
          && backup.getMarkMillis() <= endMillis(objects)) {
        window = new Window(run, objects, member, backup.getMarkMillis());
        if (window.fromMillis() <= baseMillis) {
          break;
        }
      }
    }
    return Optional.ofNullable(window);
  }

  private static long endMillis(List<LogRun.Name> objects) {
    return objects.isEmpty() ? 0 : objects.getLast().markMillis();
  }

  /**
   * Continues a run, unless its end is missing or damaged, or another cluster has archived here
   * since.
   */
  Optional<LogWriter> resume(String cluster, LogRun run) throws IOException {
    List<LogRun.Name> objects = run.list();
    if (objects.isEmpty() || run.find(objects.getLast()).isEmpty()) {
      return Optional.empty();
    }
    if (isSuperseded(cluster, run)) {
      return Optional.empty();
    }
    return Optional.of(LogWriter.resume(this, cluster, run, objects.getLast()));
  }

  /** Continuing such a run would give some times two different states. */
  boolean isSuperseded(String cluster, LogRun run) throws IOException {
    for (LogRun other : runs()) {
      if (other.startMillis() >= run.startMillis()
          && LogRun.differ(cluster, other.cluster(other.list()))) {
        return true;
      }
    }
    return false;
  }

  /** See {@link SetOwner#require}. */
  int requireOwner(String cluster) throws IOException {
    return new SetOwner(place).require(cluster);
  }

  /** The run that begins at that time. It need not exist yet. */
  LogRun run(long startMillis) {
    String name = LogRun.text(startMillis);
    return new LogRun(name, startMillis, store.child(name));
  }

  /**
   * Deletes what neither this backup nor a later one needs. A whole run goes only if it ended
   * before the backup, and a later one has replaced it.
   *
   * @param live the names of the runs that the cluster's readers continue, however far behind they
   *     are
   */
  void prune(BackupManifest oldestKept, List<String> live) throws IOException {
    long markMillis = oldestKept.getMarkMillis();
    List<LogRun> begun = runs().stream().filter(run -> run.startMillis() <= markMillis).toList();
    for (LogRun run : begun) {
      List<LogRun.Name> objects = run.list();
      boolean isCurrent = live.contains(run.name()) || run.equals(begun.getLast());
      if (!isCurrent && endMillis(objects) < markMillis) {
        store.deleteTree(run.name());
      } else if (!objects.isEmpty() && isOf(oldestKept, run, objects, live)) {
        for (LogRun.Name object : objects.subList(0, run.firstAfter(oldestKept, objects))) {
          run.store().delete(object.text(), 0);
        }
      }
    }
  }

  /** The indexes of one cluster say nothing about the log of another. */
  private static boolean isOf(
      BackupManifest backup, LogRun run, List<LogRun.Name> objects, List<String> live)
      throws IOException {
    String cluster = run.cluster(objects);
    return run.mayContinue(backup, cluster)
        && (!cluster.isEmpty() || live.isEmpty() || live.contains(run.name()));
  }
}
