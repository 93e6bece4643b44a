package io.tern.node.config;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
   * Refuses folders whose clusters began with different disks. A node that joined later does not
   * know those, and passes.
   */
  public static void requireOneCluster(List<Path> folders) throws IOException {
    Map<String, Path> byFounders = new LinkedHashMap<>();
    for (Path folder : folders) {
      byFounders.putIfAbsent(
          NodeFolder.read(folder.resolve(NodeFolder.MARKS)).getProperty(NodeFolder.FOUNDERS, ""),
          folder);
    }
    byFounders.remove("");
    List<Path> differing = List.copyOf(byFounders.values());
    if (differing.size() > 1) {
      throw new IOException(
          differing.get(0) + " and " + differing.get(1) + " belong to different clusters");
    }
  }
}
