package io.tern.chaos.nemesis;

import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.util.Random;

/** One segment file of a stream loses its end, and garbage follows what is left. */
final class TornSegment implements Nemesis {
  private static final int MOST_GARBAGE_BYTES = 150;

  @Override
  public String name() {
    return "torn-segment";
  }

  @Override
  public Plane plane() {
    return Plane.ALONE;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    ContainerNode node = Chance.node(cluster, chance);
    CheckpointedSegment.awaitAny(cluster, node);
    node.kill();
    String detail =
        CheckpointedSegment.choose(node, chance)
            .map(segment -> node.data().relativize(segment.file()) + tear(segment, chance))
            .orElse("nothing there yet: only killed");
    return Fault.at(node, detail, node::start);
  }

  /** The tear may be within the part that the checkpoint needs, or after it. */
  private static String tear(CheckpointedSegment segment, Random chance) {
    byte[] garbage = new byte[chance.nextInt(MOST_GARBAGE_BYTES)];
    chance.nextBytes(garbage);
    try (RandomAccessFile file = new RandomAccessFile(segment.file().toFile(), "rwd")) {
      long kept = chance.nextLong(file.length());
      file.setLength(kept);
      file.seek(kept);
      file.write(garbage);
      if (kept < segment.length() && file.length() >= segment.length()) {
        // A start compares only lengths, so this is like a flipped bit.
        FlippedBit.makeScrubDue(segment.file());
      }
      return " torn at byte %d; the checkpoint needs %d".formatted(kept, segment.length());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
