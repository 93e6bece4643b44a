package io.tern.chaos.nemesis;

import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One bit of one node's files is not what was written; the node finds out when it starts or reads
 * it.
 */
final class FlippedBit implements Nemesis {
  /** In which files. */
  enum Where {
    LOG("flip-log"),
    SNAPSHOT("flip-snapshot"),
    TABLE("flip-table"),
    SEGMENT("flip-segment");

    private final String title;

    Where(String title) {
      this.title = title;
    }
  }

  /** Fewer would be no middle of a log. */
  private static final int LEAST_ENTRIES = 4;

  private record Place(Path file, long offset) {}

  private final Where where;

  FlippedBit(Where where) {
    this.where = where;
  }

  @Override
  public String name() {
    return where.title;
  }

  @Override
  public Plane plane() {
    return Plane.ALONE;
  }

  @Override
  public Fault inject(ContainerCluster cluster, Random chance) {
    ContainerNode node = Chance.node(cluster, chance);
    if (where == Where.SNAPSHOT || where == Where.TABLE) {
      CheckpointFiller.sendUntil(cluster, node, () -> !checkpointFiles(node.data()).isEmpty());
    }
    if (where == Where.SEGMENT) {
      CheckpointedSegment.awaitAny(cluster, node);
    }
    node.kill();
    Optional<Place> place =
        switch (where) {
          case LOG -> inLog(node.data(), chance);
          case SNAPSHOT, TABLE -> inCheckpoint(node.data(), chance);
          case SEGMENT ->
              CheckpointedSegment.choose(node, chance)
                  .map(segment -> new Place(segment.file(), chance.nextLong(segment.length())));
        };
    place.ifPresent(found -> flip(found, chance));
    if (where == Where.SEGMENT) {
      place.ifPresent(found -> makeScrubDue(found.file()));
    }
    String detail =
        place
            .map(found -> "byte " + found.offset() + " of " + node.data().relativize(found.file()))
            .orElse("nothing there yet: only killed");
    return Fault.at(node, detail, node::start);
  }

  /**
   * As if a day had passed. Small reads go to the leader, so only the scrub finds damage in a small
   * shard of a follower.
   */
  static void makeScrubDue(Path segment) {
    String file = segment.toString();
    Path position =
        Path.of(file.substring(0, file.lastIndexOf("/segments/")), "segments", "scrub.position");
    try {
      Files.writeString(position, "0 ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Place> inLog(Path data, Random chance) {
    List<RaftSegment> segments = RaftSegment.in(data, LEAST_ENTRIES);
    if (segments.isEmpty()) {
      return Optional.empty();
    }
    RaftSegment segment = Chance.of(segments, chance);
    long from = segment.start(0);
    // Before the last entry: behind it a damaged one could not be told from a torn one.
    long to = segment.start(segment.entries() - 2);
    return Optional.of(new Place(segment.file(), from + chance.nextLong(to - from)));
  }

  private Optional<Place> inCheckpoint(Path data, Random chance) {
    List<Path> files = checkpointFiles(data);
    if (files.isEmpty()) {
      return Optional.empty();
    }
    Path file = Chance.of(files, chance);
    return Optional.of(new Place(file, chance.nextLong(file.toFile().length())));
  }

  private List<Path> checkpointFiles(Path data) {
    try (Stream<Path> walk = Files.walk(data.resolve("partitions"))) {
      return walk.filter(Files::isRegularFile)
          .filter(file -> file.toString().contains("/checkpoints/"))
          .filter(file -> where != Where.TABLE || file.toString().endsWith(".sst"))
          // Put aside by an earlier fault; nobody reads it again.
          .filter(file -> !file.toString().contains("damaged"))
          .filter(file -> file.toFile().length() > 0)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void flip(Place place, Random chance) {
    try (RandomAccessFile file = new RandomAccessFile(place.file().toFile(), "rwd")) {
      file.seek(place.offset());
      int old = file.read();
      file.seek(place.offset());
      file.write(old ^ 1 << chance.nextInt(Byte.SIZE));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
