package io.tern.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Held by one of the processes that run tests, while the others wait for theirs. */
public final class Turn implements AutoCloseable {
  private final FileChannel file;

  private Turn(FileChannel file) {
    this.file = file;
  }

  /** Waits for it. Threads of one process must take turns by themselves. */
  public static Turn await(Path file) {
    try {
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      // Given back when the channel is closed, or the process has ended.
      var _ = channel.lock();
      return new Turn(channel);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
