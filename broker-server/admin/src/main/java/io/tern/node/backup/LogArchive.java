package io.tern.node.backup;

import io.tern.proto.cluster.BackupManifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The logs of a cluster, in the folder {@code log} beside the backups of a {@link BackupSet}. It
 * consists of runs; a new one begins whenever the one before cannot be continued without a gap.
 */
final class LogArchive {
  /**
   * The times that one run can restore.
   *
   * @param backups those that it continues, oldest first; at least one
   * @param fromMillis the mark of the first of them
   */
  record Window(
      LogRun run, List<LogRun.Name> objects, List<BackupSet.Member> backups, long fromMillis) {
    long toMillis() {
      return objects.getLast().markMillis();
    }

    String text() {
      return Instant.ofEpochMilli(fromMillis) + " to " + Instant.ofEpochMilli(toMillis());
    }

    /** Reads all objects that a restore may need, and refuses at a missing or damaged one. */
    void verify() throws IOException {
      int first = run.firstAfter(backups.getFirst().manifest(), objects);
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
    List<BackupSet.Member> members = BackupSet.membersOf(place);
    for (LogRun run : members.isEmpty() ? List.<LogRun>of() : runs()) {
      List<LogRun.Name> objects = run.list();
      long endMillis = objects.isEmpty() ? 0 : objects.getLast().markMillis();
      List<BackupSet.Member> backups = new ArrayList<>();
      for (BackupSet.Member member : members) {
        member
            .usableManifest()
            .map(BackupManifest::getMarkMillis)
            .filter(mark -> run.startMillis() <= mark && mark <= endMillis)
            .ifPresent(_ -> backups.add(member));
      }
      if (!backups.isEmpty()) {
        windows.add(
            new Window(run, objects, backups, backups.getFirst().manifest().getMarkMillis()));
      }
    }
    return windows;
  }

  /** The run that begins at that time. It need not exist yet. */
  LogRun run(long startMillis) {
    String name = LogRun.text(startMillis);
    return new LogRun(name, startMillis, store.child(name));
  }

  /** Deletes what neither this backup nor a later one needs. The newest object always stays. */
  void prune(BackupManifest oldestKept) throws IOException {
    List<LogRun> begun =
        runs().stream().filter(run -> run.startMillis() <= oldestKept.getMarkMillis()).toList();
    if (begun.isEmpty()) {
      return;
    }
    for (LogRun replaced : begun.subList(0, begun.size() - 1)) {
      store.deleteTree(replaced.name());
    }
    LogRun run = begun.getLast();
    List<LogRun.Name> objects = run.list();
    if (!objects.isEmpty()) {
      for (LogRun.Name object : objects.subList(0, run.firstAfter(oldestKept, objects))) {
        run.store().delete(object.text(), 0);
      }
    }
  }
}
