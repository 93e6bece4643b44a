package io.tern.node.raft.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What replication does with whole folders of checkpoints. */
public final class FileTrees {

  private static final Logger LOG = LoggerFactory.getLogger(FileTrees.class);

  private FileTrees() {}

  /** Deletes the folder and all in it, if it is there. */
  public static void delete(Path folder) throws IOException {
    if (Files.notExists(folder)) {
      return;
    }
    for (Path path : tree(folder)) {
      Files.deleteIfExists(path);
    }
  }

  /** Makes a second folder of the same files, without a second copy of their bytes if it can. */
  public static void link(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        linkFile(file, to.resolve(file.getFileName().toString()));
      }
    }
  }

  /** The same for one file. */
  public static void linkFile(Path file, Path link) throws IOException {
    try {
      Files.createLink(link, file);
    } catch (UnsupportedOperationException | FileSystemException e) {
      Files.copy(file, link);
    }
  }

  /** Moves a folder to its place, durably: it is there whole or not at all. */
  public static void publish(Path folder, Path place) throws IOException {
    for (Path path : tree(folder)) {
      force(path);
    }
    Path parent = place.toAbsolutePath().getParent();
    if (parent == null) {
      throw new IOException(place + " has no folder above it");
    }
    Files.createDirectories(parent);
    Files.move(folder, place, StandardCopyOption.ATOMIC_MOVE);
    force(parent);
  }

  /** Forces a file or the names in a folder. {@code RandomRaftTest} crashes nodes at the trace. */
  public static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
    LOG.trace("Synced {}", path);
  }

  /** Children before their folders. */
  private static List<Path> tree(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths.sorted(Comparator.reverseOrder()).toList();
    }
  }
}
