package io.tern.node.raft.random;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What a node's data folder held at one moment, and so what a start after kill -9 would find. */
record DiskImage(Path data, Set<Path> folders, Map<Path, ByteBuffer> files) {

  /** The node's threads still run, so the folder is read until two readings are equal. */
  static DiskImage of(Path data) {
    DiskImage last = null;
    while (true) {
      DiskImage image = new DiskImage(data, new HashSet<>(), new HashMap<>());
      try {
        image.read(data);
        if (image.equals(last)) {
          return image;
        }
        last = image;
      } catch (NoSuchFileException changed) {
        last = null;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void read(Path path) throws IOException {
    // A start discards the open database. Reading Ratis's lock file would release its lock.
    if (path.endsWith("live") || path.endsWith("in_use.lock")) {
      return;
    }
    if (!Files.isDirectory(path)) {
      files.put(path, ByteBuffer.wrap(Files.readAllBytes(path)));
      return;
    }
    folders.add(path);
    try (Stream<Path> entries = Files.list(path)) {
      for (Path entry : entries.toList()) {
        read(entry);
      }
    }
  }

  /** Writes the image to another place, where the crashed node's threads cannot change it. */
  void writeTo(Path copy) throws IOException {
    for (Path folder : folders) {
      Files.createDirectories(copy.resolve(data.relativize(folder)));
    }
    for (var file : files.entrySet()) {
      Files.write(copy.resolve(data.relativize(file.getKey())), file.getValue().array());
    }
  }
}
