package io.tern.node.backup;

import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The batches of one partition that were downloaded and are not applied yet. They wait on disk,
 * because the entry that they wait for may be much later in the archive.
 */
final class LogSpool implements ReplayedPartition.Batches {
  private final Path folder;
  private final Deque<LogBatch> loaded = new ArrayDeque<>();
  private long written;
  private long read;

  LogSpool(Path folder) {
    this.folder = folder;
  }

  void add(List<LogBatch> batches) {
    try {
      Files.createDirectories(folder);
      Files.write(
          folder.resolve(Long.toString(written++)),
          LogObject.newBuilder().addAllBatches(batches).build().toByteArray());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public @Nullable LogBatch next() throws IOException {
    while (loaded.isEmpty() && read < written) {
      Path file = folder.resolve(Long.toString(read++));
      loaded.addAll(LogObject.parseFrom(Files.readAllBytes(file)).getBatchesList());
      Files.delete(file);
    }
    return loaded.poll();
  }
}
