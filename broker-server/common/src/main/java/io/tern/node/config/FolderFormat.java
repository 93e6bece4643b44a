package io.tern.node.config;

import java.io.IOException;
import java.util.Properties;

/** The formats that a {@link NodeFolder} states, and the check whether a node may start from it. */
final class FolderFormat {
  static final String FORMAT = "1";

  /** Instead of a format, while a restore fills the folder. */
  static final String UNFINISHED = "unfinished-restore";

  /**
   * Instead of a format, from a restore of only this node's replicas until all founders have
   * agreed. An older version, which would create the other partitions empty, refuses it.
   */
  static final String DIVIDED = "divided-restore";

  private FolderFormat() {}

  static Properties checked(Properties marks, TernConfig config) throws IOException {
    if (UNFINISHED.equals(marks.getProperty("format"))) {
      throw new IOException(
          "a restore into the data directory did not finish; empty the directory and"
              + " restore again");
    }
    if (marks.getProperty("format") == null || marks.getProperty("node") == null) {
      throw new IOException(
          "node.properties of the data directory "
              + config.dataDirectory()
              + " is damaged: the format or the node ID is missing. Restore the directory, or"
              + " empty it if the cluster has other nodes: this node then copies the data"
              + " from them");
    }
    if (!FORMAT.equals(marks.getProperty("format"))
        && !DIVIDED.equals(marks.getProperty("format"))) {
      throw new IOException(
          "the data directory has format "
              + marks.getProperty("format")
              + ", this version reads format "
              + FORMAT);
    }
    if (!config.nodeId().equals(marks.getProperty("node"))) {
      throw new IOException(
          "the data directory belongs to node "
              + marks.getProperty("node")
              + ", not to "
              + config.nodeId());
    }
    boolean named = !marks.getProperty(NodeFolder.DISK, "").isEmpty();
    String partitions = marks.getProperty(NodeFolder.PARTITIONS, named ? "0" : "");
    if (!partitions.matches("\\d{1,4}")) {
      throw new IOException("node.properties of the data directory is damaged");
    }
    return marks;
  }
}
