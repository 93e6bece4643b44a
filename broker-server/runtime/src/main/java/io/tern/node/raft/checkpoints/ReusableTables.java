package io.tern.node.raft.checkpoints;

import io.tern.disk.CheckpointManifest;
import io.tern.disk.CheckpointManifest.FileMark;
import io.tern.disk.DamagedCheckpoint;
import io.tern.node.raft.disk.FileTrees;
import io.tern.state.limits.CatchUpLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Table files that a replica already has and need not fetch again: those of a transfer that broke
 * off, and those of its own newest checkpoint. They wait in a folder, each under a key made of its
 * name, length and checksum. The finished checkpoint is verified as a whole, reused files included.
 */
public final class ReusableTables {
  private final Path incoming;
  private final Path folder;

  /**
   * @param incoming the folder into which checkpoints are fetched
   */
  public ReusableTables(Path incoming) {
    this.incoming = incoming;
    this.folder = incoming.resolve("reusable");
  }

  /** How sender and receiver name a table file with this content. */
  public static String key(FileMark table) {
    return table.name() + "-" + table.bytes() + "-" + Integer.toHexString(table.digest());
  }

  /** Takes the complete tables of earlier attempts, and deletes the rest of those. */
  void salvage() throws IOException {
    Files.createDirectories(folder);
    for (Path attempt : list(incoming)) {
      if (!attempt.equals(folder)) {
        addFrom(attempt);
        FileTrees.delete(attempt);
      }
    }
  }

  /** Links the complete tables of a checkpoint, which may itself be incomplete or vanishing. */
  void addFrom(Path checkpoint) throws IOException {
    List<FileMark> files;
    try {
      files = CheckpointManifest.read(checkpoint).files();
    } catch (DamagedCheckpoint unknownContent) {
      return;
    }
    for (FileMark mark : files) {
      Path file = checkpoint.resolve(mark.name());
      if (mark.isTable() && file.toFile().length() == mark.bytes()) {
        linkIfAbsent(file, folder.resolve(key(mark)));
      }
    }
  }

  /** The keys of the tables, for the sender. */
  public List<String> keys() throws IOException {
    return list(folder).stream()
        .limit(CatchUpLimits.REUSABLE_TABLES)
        .map(table -> String.valueOf(table.getFileName()))
        .toList();
  }

  /**
   * Puts the tables that the manifest of an arriving checkpoint names there; deletes all others.
   */
  public void moveInto(Path checkpoint) throws IOException {
    for (FileMark mark : CheckpointManifest.read(checkpoint).files()) {
      linkIfAbsent(folder.resolve(key(mark)), checkpoint.resolve(mark.name()));
    }
    FileTrees.delete(folder);
  }

  private static void linkIfAbsent(Path existing, Path link) throws IOException {
    if (Files.exists(existing) && Files.notExists(link)) {
      FileTrees.linkFile(existing, link);
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    if (Files.notExists(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }
}
