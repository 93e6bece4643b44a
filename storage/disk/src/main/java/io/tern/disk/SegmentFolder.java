package io.tern.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.tern.state.limits.SegmentLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes the segment files of one partition, and knows which are not yet durable. Safe
 * for any thread: its lock is never held while syncing or while freeing a file's blocks.
 */
final class SegmentFolder {

  /** A file that only checkpoints before that entry need. */
  private record Unused(long sinceIndex, long bytes) {}

  private final Path root;
  private final int maxOpenFiles;
  private final Map<String, FileChannel> open = new LinkedHashMap<>(16, 0.75f, true);
  private final Set<Path> unsynced = new HashSet<>();

  /** In the order of their entries. */
  private final Map<String, Unused> unused = new LinkedHashMap<>();

  private final AtomicLong unusedBytes = new AtomicLong();
  private @Nullable ByteBuffer buffer;
  private boolean closed;

  SegmentFolder(Path root, int databaseFiles) {
    this.root = root.toAbsolutePath();
    this.maxOpenFiles = Math.max(1, databaseFiles / SegmentLimits.DATABASE_FILES_PER_SEGMENT);
  }

  Path root() {
    return root;
  }

  Path file(String path) {
    if (!SegmentRows.isName(path)) {
      throw new IllegalArgumentException("Not the path of a segment: " + path);
    }
    return root.resolve(path);
  }

  /**
   * Writes a frame at its place, even if bytes before it are missing: the gap fails every checksum.
   *
   * @return false if it found that bytes are missing
   */
  synchronized boolean append(String path, long offset, byte[] header, ByteBuffer content)
      throws IOException {
    requireOpen();
    FileChannel channel = open.get(path);
    boolean complete = true;
    if (channel == null) {
      if (open.size() >= maxOpenFiles) {
        release(open.keySet().iterator().next());
      }
      channel = openOrCreate(file(path));
      open.put(path, channel);
      complete = channel.size() >= offset;
    }
    if (offset == 0) {
      // The entry is being replayed if the file is there already.
      forgetUnused(path);
      channel.truncate(0);
      foldersChanged(file(path));
    }
    if (buffer == null) {
      buffer = ByteBuffer.allocateDirect(SegmentLimits.BUFFER_BYTES);
    }
    write(channel, offset, buffer.clear().put(header), content.duplicate());
    unsynced.add(root.resolve(path));
    return complete;
  }

  private static void write(FileChannel channel, long offset, ByteBuffer buffer, ByteBuffer content)
      throws IOException {
    long position = offset;
    do {
      int bytes = Math.min(buffer.remaining(), content.remaining());
      buffer.put(content.slice(content.position(), bytes)).flip();
      content.position(content.position() + bytes);
      while (buffer.hasRemaining()) {
        position += channel.write(buffer, position);
      }
      buffer.clear();
    } while (content.hasRemaining());
  }

  /** Opens a file for a repair. The caller closes it. */
  synchronized FileChannel openForRepair(String path) throws IOException {
    requireOpen();
    // The cached channel may belong to a file that somebody has deleted.
    release(path);
    foldersChanged(file(path));
    return openOrCreate(file(path));
  }

  private FileChannel openOrCreate(Path file) throws IOException {
    try {
      return FileChannel.open(file, WRITE);
    } catch (NoSuchFileException missing) {
      Files.createDirectories(parentOf(file));
      foldersChanged(file);
      return FileChannel.open(file, WRITE, CREATE);
    }
  }

  private void foldersChanged(Path file) {
    for (Path entry = file; entry.startsWith(root); entry = parentOf(entry)) {
      unsynced.add(parentOf(entry));
    }
  }

  /** Closes the file if it is open. */
  synchronized void release(String path) throws IOException {
    FileChannel channel = open.remove(path);
    if (channel != null) {
      channel.close();
    }
  }

  synchronized int unsyncedCount() {
    return unsynced.size();
  }

  /** The files and folders that changed since the last call. */
  synchronized List<Path> takeUnsynced() {
    List<Path> taken = List.copyOf(unsynced);
    unsynced.clear();
    return taken;
  }

  /** From that entry on, the file belongs to no segment. */
  synchronized void markUnused(String path, long sinceIndex, long bytes) throws IOException {
    release(path);
    forgetUnused(path);
    unused.put(path, new Unused(sinceIndex, bytes));
    unusedBytes.addAndGet(bytes);
  }

  private void forgetUnused(String path) {
    Unused was = unused.remove(path);
    if (was != null) {
      unusedBytes.addAndGet(-was.bytes());
    }
  }

  long unusedBytes() {
    return unusedBytes.get();
  }

  synchronized OptionalLong oldestUnused() {
    return unused.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(unused.values().iterator().next().sinceIndex());
  }

  /** Deletes the files that no checkpoint of that entry or a later one needs. */
  void deleteUnused(long oldestCheckpoint) throws IOException {
    while (true) {
      FileChannel held;
      synchronized (this) {
        if (closed || oldestUnused().stream().noneMatch(since -> since <= oldestCheckpoint)) {
          return;
        }
        String path = unused.keySet().iterator().next();
        forgetUnused(path);
        held = unlink(file(path));
      }
      // The blocks of a file are freed when its last descriptor is closed, which takes long.
      if (held != null) {
        held.close();
      }
    }
  }

  private @Nullable FileChannel unlink(Path file) throws IOException {
    FileChannel held = Files.exists(file) ? FileChannel.open(file) : null;
    try {
      Files.deleteIfExists(file);
      for (Path folder = parentOf(file); !folder.equals(root); folder = parentOf(folder)) {
        Files.deleteIfExists(folder);
      }
    } catch (DirectoryNotEmptyException stillUsed) {
      return held;
    } catch (IOException e) {
      if (held != null) {
        held.close();
      }
      throw e;
    }
    return held;
  }

  private static Path parentOf(Path entry) {
    return Objects.requireNonNull(entry.getParent());
  }

  private void requireOpen() {
    if (closed) {
      throw new StoreClosed();
    }
  }

  synchronized void close() throws IOException {
    closed = true;
    for (String path : List.copyOf(open.keySet())) {
      release(path);
    }
  }
}
