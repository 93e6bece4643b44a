package io.tern.node.config;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Checks and moves the data directories of stopped nodes, for the commands that work on them. */
public final class StoppedFolders {
  private StoppedFolders() {}

  /** Moves a stopped node's data into a new subdirectory, which it returns; empty without data. */
  public static Optional<Path> setAside(Path folder) throws IOException {
    try (FileChannel channel = NodeFiles.channel(folder);
        FileLock _ = NodeFiles.lock(folder, channel)) {
      List<Path> present = dataIn(folder);
      if (present.isEmpty()) {
        return Optional.empty();
      }
      Path aside = Files.createTempDirectory(folder, "old-data-");
      move(present, folder, aside);
      return Optional.of(aside);
    }
  }

  /** Undoes {@link #setAside}, unless the folder has data again. */
  public static void putBack(Path aside, Path folder) throws IOException {
    try (FileChannel channel = NodeFiles.channel(folder);
        FileLock _ = NodeFiles.lock(folder, channel)) {
      if (!dataIn(folder).isEmpty()) {
        throw new IOException("the restore failed, and the old data remains in " + aside);
      }
      move(dataIn(aside).reversed(), aside, folder);
      Files.delete(aside);
    }
  }

  /** In this order, no node starts from what an interrupted move leaves. */
  private static List<Path> dataIn(Path folder) {
    return Stream.concat(
            Stream.of(NodeFiles.MARKS, NodeFolder.DOWNLOADS),
            NodeFiles.CONTENTS.reversed().stream())
        .map(folder::resolve)
        .filter(Files::exists)
        .toList();
  }

  private static void move(List<Path> entries, Path from, Path to) throws IOException {
    for (Path each : entries) {
      Files.move(each, to.resolve(each.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }
    NodeFiles.force(to);
    NodeFiles.force(from);
  }

  /** Keeps a node from starting in its folder until the result is closed. Changes nothing there. */
  public static Closeable keepStopped(Path folder) throws IOException {
    if (!Files.exists(folder.resolve(NodeFiles.MARKS))) {
      throw new IOException(
          folder + " is not the data directory of a node: it has no " + NodeFiles.MARKS);
    }
    Path file = folder.resolve("lock");
    FileChannel channel =
        FileChannel.open(Files.exists(file) ? file : folder.resolve(NodeFiles.MARKS));
    if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
      channel.close();
      throw new IOException("a node still uses the data directory " + folder + "; stop it first");
    }
    return channel;
  }

  /**
   * Refuses two founders if one knows that its cluster began without the other's disk. A founder
   * knows either all first disks or only its own. A node that joined later knows none, and passes.
   */
  public static void requireOneCluster(List<Path> folders) throws IOException {
    List<Founder> seen = new ArrayList<>();
    for (Path folder : folders) {
      Properties marks = NodeFiles.read(folder.resolve(NodeFiles.MARKS));
      Founder founder =
          new Founder(folder, marks.getProperty("node", ""), NodeFolder.founders(marks));
      if (!founder.disks().containsKey(founder.node())) {
        continue;
      }
      for (Founder other : seen) {
        if (other.excludes(founder) || founder.excludes(other)) {
          throw new IOException(
              other.folder() + " and " + folder + " belong to different clusters");
        }
      }
      seen.add(founder);
    }
  }

  /**
   * @param disks the first disks that it knows, by the names of their nodes
   */
  private record Founder(Path folder, String node, Map<String, String> disks) {
    boolean excludes(Founder other) {
      String known = disks.get(other.node);
      return known == null ? disks.size() > 1 : !known.equals(other.disks.get(other.node));
    }
  }
}
