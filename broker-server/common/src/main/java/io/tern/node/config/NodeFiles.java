package io.tern.node.config;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of a {@link NodeFolder}: its lock, its properties and the folders of its data. */
final class NodeFiles {
  private static final Logger LOG = LoggerFactory.getLogger(NodeFolder.class);

  static final String MARKS = "node.properties";

  /** The folders that hold messages and secrets. */
  static final List<String> CONTENTS = List.of("partitions", "raft");

  private NodeFiles() {}

  /** An older version, a copy or a volume driver may have left the contents open to others. */
  static void protect(Path folder) throws IOException {
    for (String name : CONTENTS) {
      Path inner = folder.resolve(name);
      if (Files.notExists(inner)) {
        PrivateFolders.create(inner);
        force(folder);
      }
      boolean wasExposed = PrivateFolders.isExposed(folder, inner);
      boolean isRestricted = PrivateFolders.restrict(inner);
      if (wasExposed) {
        LOG.warn(
            isRestricted
                ? "other users of this machine could read {}; its mode is now 0700"
                : "other users of this machine can read {}, and this node cannot change its mode",
            inner);
      }
    }
  }

  static FileChannel channel(Path folder) throws IOException {
    PrivateFolders.create(folder);
    return FileChannel.open(
        folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  static FileLock lock(Path folder, FileChannel channel) throws IOException {
    FileLock lock = channel.tryLock();
    if (lock == null) {
      channel.close();
      throw new IOException("another process uses the data directory " + folder);
    }
    return lock;
  }

  static Properties read(Path marks) throws IOException {
    Properties read = new Properties();
    try (Reader reader = Files.newBufferedReader(marks)) {
      read.load(reader);
    }
    return read;
  }

  static void write(Path folder, Properties properties) throws IOException {
    StringWriter text = new StringWriter();
    properties.store(text, null);
    Path fresh = folder.resolve("node.properties.new");
    try (FileChannel file =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer bytes = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.ISO_8859_1));
      while (bytes.hasRemaining()) {
        var _ = file.write(bytes);
      }
      file.force(true);
    }
    Files.move(fresh, folder.resolve(MARKS), StandardCopyOption.ATOMIC_MOVE);
    force(folder);
  }

  static void force(Path folder) throws IOException {
    try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  /** Whether any file of a partition is there. */
  static boolean hasPartitions(Path folder) throws IOException {
    Path partitions = folder.resolve("partitions");
    if (Files.notExists(partitions)) {
      return false;
    }
    try (Stream<Path> files = Files.walk(partitions)) {
      return files.anyMatch(Files::isRegularFile);
    }
  }

  /** Deletes the data and the downloads of a restore, durably. */
  static void empty(Path folder) throws IOException {
    for (String name : Stream.concat(CONTENTS.stream(), Stream.of(NodeFolder.DOWNLOADS)).toList()) {
      if (Files.exists(folder.resolve(name))) {
        try (Stream<Path> tree = Files.walk(folder.resolve(name))) {
          for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(path);
          }
        }
      }
    }
    protect(folder);
  }
}
