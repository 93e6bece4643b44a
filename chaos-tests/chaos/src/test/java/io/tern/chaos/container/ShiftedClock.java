package io.tern.chaos.container;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;

/** A node's wall clock, moved from outside while it runs. See {@code shifted_clock.c}. */
public final class ShiftedClock {
  private static final int NUMBER_BYTES = 8;

  private final Path file;
  private final MappedByteBuffer control;

  private ShiftedClock(Path file, MappedByteBuffer control) {
    this.file = file;
    this.control = control;
  }

  public static ShiftedClock create(Path file) {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      MappedByteBuffer control = channel.map(FileChannel.MapMode.READ_WRITE, 0, 3L * NUMBER_BYTES);
      control.order(ByteOrder.nativeOrder());
      return new ShiftedClock(file, control);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** From now on the clock is so far from the true time, at once. */
  public void jump(Duration distance) {
    control.putLong(NUMBER_BYTES, 0);
    control.putLong(0, distance.toNanos());
  }

  /** From now on it gains so much. The base is nanoTime, which is the machine's monotonic clock. */
  public void drift(int partsPerMillion) {
    control.putLong(2 * NUMBER_BYTES, System.nanoTime());
    control.putLong(NUMBER_BYTES, partsPerMillion);
  }

  /** The true time again. */
  public void heal() {
    control.putLong(NUMBER_BYTES, 0);
    control.putLong(0, 0);
  }

  /** Compiles the library, and returns the environment that gives a local process this clock. */
  public Map<String, String> environment() {
    String library = file.resolveSibling("clock.so").toString();
    var _ =
        Shell.attempt(
            "cc", "-shared", "-fPIC", "-o", library, "chaos/src/test/native/shifted_clock.c");
    assumeTrue(Files.exists(Path.of(library)), "no C compiler");
    return Map.of("LD_PRELOAD", library, "TERN_CLOCK", file.toString());
  }
}
