package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.limits.SegmentLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The segment files of one open store: reads, verifies, repairs and deletes them. The public
 * methods are for any thread; those that touch the disk block and may throw {@link StoreClosed}.
 */
public final class SegmentStore {
  /** The name of the folder beside a partition's {@code live} and {@code checkpoints}. */
  public static final String FOLDER = "segments";

  private final SegmentRows rows;
  private final SegmentFolder folder;
  private final SegmentDamage damage;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong count = new AtomicLong();
  private final AtomicLong appendedBytes = new AtomicLong();
  private volatile long appendedAtSync;
  private volatile long appendedAtCheckpoint;

  /** Held while syncing, so that a checkpoint waits for what another thread has begun to sync. */
  private final Object syncing = new Object();

  /** A failed sync may have dropped the bytes, and a second one would not say so. */
  private @Nullable Throwable syncFailure;

  SegmentStore(Path root, Database database, RocksSettings settings) {
    this.rows = new SegmentRows(database);
    this.folder = new SegmentFolder(root, settings.openFiles());
    this.damage = new SegmentDamage(folder.root());
  }

  /**
   * Brings the files back to the checkpoint of that entry, without reading any. Files that it does
   * not list are left to {@link #deleteUnused}: an older checkpoint may need them, and a replica
   * that turns out to be damaged must not have lost them by being opened.
   */
  void recover(long index) {
    rows.forEach("", this::cutBack);
    if (Files.notExists(folder.root())) {
      return;
    }
    try (Stream<Path> files =
        Files.find(folder.root(), Integer.MAX_VALUE, (_, is) -> is.isRegularFile())) {
      for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
        Path file = each.next();
        String path = folder.root().relativize(file).toString().replace('\\', '/');
        if (path.startsWith(SegmentDamage.FOLDER + "/")) {
          recoverMarker(file);
        } else if (SegmentRows.isName(path) && rows.find(path).isEmpty()) {
          folder.markUnused(path, index, Files.size(file));
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new StorageFailure("Cannot list the segments in " + folder.root() + ".", e);
    }
  }

  private void recoverMarker(Path marker) throws IOException {
    String path = SegmentDamage.pathOf(marker);
    if (rows.find(path).isPresent()) {
      damage.report(new SegmentDamaged(path, 0, "It was found damaged before this start."));
    } else {
      Files.deleteIfExists(marker);
    }
  }

  private void cutBack(Segment segment) {
    grew(1, segment.length());
    Path file = folder.file(segment.path());
    long length = file.toFile().length();
    if (length < segment.length()) {
      damage.report(
          new SegmentDamaged(
              segment.path(), 0, "The file has " + length + " of " + segment.length() + " bytes."));
    } else if (length > segment.length()) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.truncate(segment.length());
      } catch (IOException e) {
        throw new StorageFailure("Cannot truncate " + file + ".", e);
      }
    }
  }

  /** The segment as of the newest applied entry; empty if there is none. */
  public Optional<Segment> find(String path) {
    return rows.find(path);
  }

  /** The next segments in the order of their paths. An empty {@code after} is the beginning. */
  public List<Segment> list(String after, int limit) {
    return rows.page("", after, limit);
  }

  /** Where the segment's file is. */
  public Path file(String path) {
    return folder.file(path);
  }

  /** As {@link SegmentReader#frames}, and reports damage. Empty if there is no such segment. */
  public Optional<Bytes> frames(String path, long offset, int maxBytes) {
    return reading(path, segment -> SegmentReader.frames(file(path), segment, offset, maxBytes));
  }

  /**
   * Reads the whole segment. Reports it if it is damaged; if it was reported and is sound, makes it
   * durable and withdraws the report.
   *
   * @param progress as in {@link SegmentReader#verify}
   * @return the first damage; empty if the segment is sound or deleted
   */
  public Optional<SegmentDamaged> verify(String path, LongConsumer progress) {
    boolean reported = damage.has(path);
    try {
      var _ =
          reading(
              path,
              segment -> {
                SegmentReader.verify(file(path), segment, progress);
                return segment;
              });
    } catch (SegmentDamaged damaged) {
      return Optional.of(damaged);
    }
    if (reported) {
      sync();
      damage.clear(path);
    }
    return Optional.empty();
  }

  private <T> Optional<T> reading(String path, Function<Segment, T> read) {
    try {
      return rows.find(path).map(read);
    } catch (SegmentDamaged damaged) {
      if (rows.find(path).isEmpty()) {
        // It was deleted meanwhile.
        return Optional.empty();
      }
      damage.report(damaged);
      throw damaged;
    }
  }

  /**
   * Writes another replica's bytes over the file's, while appending goes on. Bytes past the
   * segment's length are dropped. The repair ends with {@link #verify}.
   */
  public void repair(String path, long offset, ByteBuffer content) {
    long length = rows.find(path).map(Segment::length).orElse(0L);
    if (offset >= length) {
      return;
    }
    ByteBuffer part =
        content.slice(content.position(), (int) Math.min(content.remaining(), length - offset));
    try (FileChannel channel = folder.openForRepair(path)) {
      while (part.hasRemaining()) {
        channel.write(part, offset + part.position());
      }
      channel.force(false);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot repair " + file(path) + ".", e);
    }
  }

  /** Reports damage that somebody found by reading the file directly. */
  public void report(SegmentDamaged damaged) {
    if (rows.find(damaged.path()).isPresent()) {
      damage.report(damaged);
    }
  }

  /** The paths of the segments that wait for a repair. Does not block. */
  public List<String> damaged() {
    return damage.paths();
  }

  /** The number of segments. */
  public long count() {
    return count.get();
  }

  /** The size of all segments, which is the same on every replica. */
  public long bytes() {
    return bytes.get();
  }

  /** The size of the files that belong to no segment any more, and are not deleted yet. */
  public long unusedBytes() {
    return folder.unusedBytes();
  }

  /** The earliest entry since which a file is unused; empty if none is. */
  public OptionalLong oldestUnused() {
    return folder.oldestUnused();
  }

  /** Deletes the files that no checkpoint of that entry or of a later one needs. */
  public void deleteUnused(long oldestCheckpoint) {
    try {
      folder.deleteUnused(oldestCheckpoint);
    } catch (IOException e) {
      throw new StorageFailure("Cannot delete a segment in " + folder.root() + ".", e);
    }
  }

  /** What was appended since the store was opened. */
  public long appendedBytes() {
    return appendedBytes.get();
  }

  /** What was appended since the newest checkpoint. */
  public long appendedSinceCheckpoint() {
    long atCheckpoint = appendedAtCheckpoint;
    return appendedBytes.get() - atCheckpoint;
  }

  /**
   * Syncs in the background once enough was appended. A few files are synced often and one by one,
   * so that the fsync of a log never waits behind much data. Throws {@link StorageFailure}.
   *
   * @param mostBytes with more than this unsynced, it syncs however many files there are
   */
  public void syncIfMoreThan(long mostBytes) {
    int files = folder.unsyncedCount();
    if (appendedBytes.get() - appendedAtSync
        > Math.min(mostBytes, files * SegmentLimits.UNSYNCED_FILE_BYTES)) {
      sync(
          Math.clamp(
              files / SegmentLimits.FILES_PER_BACKGROUND_SYNC, 1, SegmentLimits.PARALLEL_SYNCS));
    }
  }

  /** On the apply thread. */
  void syncForCheckpoint() {
    sync();
    appendedAtCheckpoint = appendedBytes.get();
  }

  /** Makes all that was appended so far durable. */
  void sync() {
    sync(SegmentLimits.PARALLEL_SYNCS);
  }

  private void sync(int atOnce) {
    synchronized (syncing) {
      appendedAtSync = appendedBytes.get();
      List<Path> changed = folder.takeUnsynced();
      if (syncFailure == null && !changed.isEmpty()) {
        try (ExecutorService threads = Executors.newFixedThreadPool(atOnce)) {
          CompletableFuture.allOf(
                  changed.stream()
                      .map(entry -> CompletableFuture.runAsync(() -> sync(entry), threads))
                      .toArray(CompletableFuture<?>[]::new))
              .join();
        } catch (CompletionException e) {
          syncFailure = e;
        }
      }
      if (syncFailure != null) {
        throw new StorageFailure("Cannot sync the segments in " + folder.root() + ".", syncFailure);
      }
    }
  }

  private void sync(Path entry) {
    try {
      Folders.sync(entry);
    } catch (NoSuchFileException gone) {
      // Mostly a deleted segment or its folder, of which no report is made.
      String path = folder.root().relativize(entry).toString().replace('\\', '/');
      reportMissing(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void reportMissing(String path) {
    try {
      report(new SegmentDamaged(path, 0, "The file is missing."));
    } catch (StoreClosed removed) {
      // The replica is being removed with its files, which is no failure of the disk.
      return;
    }
  }

  /** On the apply thread. */
  void append(Segment before, byte[] header, ByteBuffer content) {
    try {
      if (!folder.append(before.path(), before.length(), header, content)) {
        damage.report(new SegmentDamaged(before.path(), 0, "The file is missing or too short."));
      }
    } catch (IOException e) {
      throw new StorageFailure("Cannot append to " + file(before.path()) + ".", e);
    }
    long frameBytes = (long) header.length + content.remaining();
    grew(before.length() == 0 ? 1 : 0, frameBytes);
    appendedBytes.addAndGet(frameBytes);
  }

  /** On the apply thread. */
  void closed(Segment segment) {
    try {
      folder.release(segment.path());
    } catch (IOException e) {
      throw new StorageFailure("Cannot close " + file(segment.path()) + ".", e);
    }
  }

  /** On the apply thread, after the rows of that entry were written. */
  void deleted(Segment segment, long index) {
    try {
      folder.markUnused(segment.path(), index, segment.length());
    } catch (IOException e) {
      throw new StorageFailure("Cannot close " + file(segment.path()) + ".", e);
    }
    damage.clear(segment.path());
    grew(-1, -segment.length());
  }

  private void grew(int segments, long moreBytes) {
    count.addAndGet(segments);
    bytes.addAndGet(moreBytes);
  }

  Path root() {
    return folder.root();
  }

  SegmentRows rows() {
    return rows;
  }

  void close() {
    try {
      folder.close();
    } catch (IOException e) {
      throw new StorageFailure("Cannot close the segments in " + folder.root() + ".", e);
    }
  }
}
