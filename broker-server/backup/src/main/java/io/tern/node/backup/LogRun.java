package io.tern.node.backup;

import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.LogObject;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.LogFeedLimits;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * One part of a {@link LogArchive}: objects that hold the logs of all partitions without a gap.
 * Each object names the one before it, so that a missing one can be named too.
 *
 * @param startMillis the mark of its first object; every later backup can be replayed from it
 */
record LogRun(String name, long startMillis, BackupStore store) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * The name of an object.
   *
   * @param number counts from 1
   * @param markMillis with this object, the run has all that was acknowledged before this time
   */
  record Name(long number, long markMillis) {
    private static final Pattern FORM = Pattern.compile("(\\d{10})-(.*)");

    static Optional<Name> parse(String text) {
      Matcher parts = FORM.matcher(text);
      return parts.matches()
          ? millis(parts.group(2)).map(mark -> new Name(Long.parseLong(parts.group(1)), mark))
          : Optional.empty();
    }

    String text() {
      return String.format(Locale.ROOT, "%010d-%s", number, LogRun.text(markMillis));
    }
  }

  static String text(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  static Optional<Long> millis(String text) {
    try {
      return Optional.of(TIME.parse(text, Instant::from).toEpochMilli());
    } catch (DateTimeParseException | ArithmeticException other) {
      return Optional.empty();
    }
  }

  /** The objects that are there, oldest first. */
  List<Name> list() throws IOException {
    return store.files().stream().flatMap(file -> Name.parse(file).stream()).toList();
  }

  /** The ID in the newest of these objects that is intact; empty if it has none. */
  String cluster(List<Name> objects) throws IOException {
    for (Name name : objects.reversed()) {
      Optional<LogObject> object = find(name);
      if (object.isPresent()) {
        return object.get().getClusterId();
      }
    }
    return "";
  }

  /**
   * Whether the backup was taken after the run of that cluster began, and is not another cluster's.
   */
  boolean mayContinue(BackupManifest backup, String cluster) {
    return startMillis <= backup.getMarkMillis() && !differ(cluster, backup.getClusterId());
  }

  /** Whether these are known to be two clusters. What an older version wrote names none. */
  static boolean differ(String cluster, String other) {
    return !cluster.isEmpty() && !other.isEmpty() && !cluster.equals(other);
  }

  void write(LogObject object) throws IOException {
    store.complete(object.getName(), LogObjectFile.encode(object));
  }

  /** Reads an object, or refuses in one line that names it. */
  LogObject read(Name object) throws IOException {
    try {
      return find(object)
          .orElseThrow(() -> damaged(object.text(), "does not match its checksum or its name"));
    } catch (NoSuchFileException missing) {
      throw new CommandFailure(Exit.FAILED, damaged(object.text(), "is missing").line(), missing);
    }
  }

  /** Empty if the object is damaged. */
  Optional<LogObject> find(Name object) throws IOException {
    try (InputStream in = store.open(object.text())) {
      return LogObjectFile.decode(in.readNBytes(ClusterLimits.BACKUP_PIECE_BYTES))
          .filter(found -> found.getName().equals(object.text()));
    }
  }

  /** Reads the objects in their order, and refuses if one is missing between them. */
  void readAll(List<Name> objects, Consumer<LogObject> reader) throws IOException {
    try {
      // A day has 17,280 objects, so a bucket's latency would decide how long a restore takes.
      IntStream.range(0, objects.size())
          .boxed()
          .gather(Gatherers.mapConcurrent(LogFeedLimits.OBJECT_READS, i -> readAt(i, objects)))
          .forEachOrdered(reader);
    } catch (UncheckedIOException failure) {
      throw Objects.requireNonNull(failure.getCause());
    }
  }

  private LogObject readAt(int position, List<Name> objects) {
    Name name = objects.get(position);
    long absent = position == 0 ? 0 : name.number() - objects.get(position - 1).number() - 1;
    try {
      LogObject object = read(name);
      if (absent > 0) {
        throw damaged(
            object.getPrevious(),
            absent == 1 ? "is missing" : "and " + (absent - 1) + " more before it are missing");
      }
      return object;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * The position of the first object that a replay of the backup needs. The clocks only say where
   * to begin the search; the indexes decide.
   */
  int firstAfter(BackupManifest backup, List<Name> objects) throws IOException {
    int position = Math.min(firstAt(backup.getMarkMillis(), objects), objects.size() - 1);
    for (; ; position--) {
      Name name = objects.get(position);
      LogObject object = read(name);
      if (beginsWithin(object, backup)) {
        return position;
      }
      if (object.getPrevious().isEmpty()) {
        throw CommandFailure.refused(
            "the log archive %s begins after the backup of %s"
                .formatted(store.show(""), Instant.ofEpochMilli(backup.getMarkMillis())));
      }
      if (position == 0 || objects.get(position - 1).number() < name.number() - 1) {
        throw damaged(object.getPrevious(), "is missing");
      }
    }
  }

  /** The position of the first object whose mark has reached that time; the size if none has. */
  static int firstAt(long millis, List<Name> objects) {
    return (int) objects.stream().takeWhile(object -> object.markMillis() < millis).count();
  }

  private static boolean beginsWithin(LogObject object, BackupManifest backup) {
    for (int partition = 0; partition < object.getFirstIndexesCount(); partition++) {
      long needed =
          partition < backup.getPartitionsCount()
              ? backup.getPartitions(partition).getIndex() + 1
              : 0;
      if (object.getFirstIndexes(partition) > needed) {
        return false;
      }
    }
    return true;
  }

  private CommandFailure damaged(String object, String how) {
    return CommandFailure.refused("the log archive is damaged: " + store.show(object) + " " + how);
  }
}
