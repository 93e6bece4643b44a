package io.tern.node.raft.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.util.AtomicFileOutputStream;

/**
 * Writes a small file as votes are written, so that a disk that is full or fails is noticed while
 * nothing else is written: Ratis would go on with a vote that it cannot keep. Used by {@code
 * RaftNode} at start and by the watchdog every few seconds.
 */
public final class DiskProbe {
  private static final int BYTES = 4_096;

  private final DiskReserve reserve;
  private final Path file;

  public DiskProbe(Path data) {
    this.reserve = new DiskReserve(data);
    this.file = data.resolve("probe");
  }

  /** Whether what room is left is needed for deletions, which are entries of the log, too. */
  public boolean isLow() {
    return reserve.isReached();
  }

  /** The first probe of a node, which makes room to start if there is none. */
  public void probeAtStart() throws IOException {
    reserve.releaseBallastIfNeeded();
    probe();
  }

  /** Throws what a vote would meet. */
  public void probe() throws IOException {
    try (AtomicFileOutputStream out = new AtomicFileOutputStream(new File(file.toString()))) {
      out.write(new byte[BYTES]);
    }
  }
}
