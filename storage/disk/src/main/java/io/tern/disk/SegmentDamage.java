package io.tern.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of one store that wait for a repair. Each has a marker file, because a start reads
 * no segment and could not find the damage again. Safe for any thread.
 */
final class SegmentDamage {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentDamage.class);

  /** The markers are in a folder of their own, which no service's number can name. */
  static final String FOLDER = "damaged";

  private final Path root;
  private final Set<String> paths = new ConcurrentSkipListSet<>();

  SegmentDamage(Path root) {
    this.root = root;
  }

  /** The path of the segment that a marker stands for. */
  static String pathOf(Path marker) {
    return String.valueOf(marker.getFileName()).replace('.', '/');
  }

  private Path marker(String path) {
    return root.resolve(FOLDER).resolve(path.replace('/', '.'));
  }

  void report(SegmentDamaged damage) {
    if (!paths.add(damage.path())) {
      return;
    }
    LOG.error("A segment in {} needs a repair: {}", root, damage.getMessage());
    try {
      Files.createDirectories(root.resolve(FOLDER));
      Files.write(marker(damage.path()), new byte[0]);
    } catch (IOException e) {
      LOG.warn("The damage of {} was not recorded: {}", damage.path(), e.toString());
    }
  }

  /** The segment is sound, or deleted. */
  void clear(String path) {
    if (paths.remove(path)) {
      try {
        Files.deleteIfExists(marker(path));
      } catch (IOException e) {
        LOG.warn("The damage marker of {} was not deleted: {}", path, e.toString());
      }
    }
  }

  boolean has(String path) {
    return paths.contains(path);
  }

  List<String> paths() {
    return List.copyOf(paths);
  }
}
