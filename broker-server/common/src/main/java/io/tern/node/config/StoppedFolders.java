package io.tern.node.config;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Checks the data directories of stopped nodes before a command reads them. */
public final class StoppedFolders {
  private StoppedFolders() {}

  /** Keeps a node from starting in its folder until the result is closed. Changes nothing there. */
  public static Closeable keepStopped(Path folder) throws IOException {
    if (!Files.exists(folder.resolve(NodeFolder.MARKS))) {
      throw new IOException(
          folder + " is not the data directory of a node: it has no " + NodeFolder.MARKS);
    }
    Path file = folder.resolve("lock");
    FileChannel channel =
        FileChannel.open(Files.exists(file) ? file : folder.resolve(NodeFolder.MARKS));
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
      Properties marks = NodeFolder.read(folder.resolve(NodeFolder.MARKS));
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
