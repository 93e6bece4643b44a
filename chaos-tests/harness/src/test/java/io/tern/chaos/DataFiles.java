package io.tern.chaos;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The files in one node's data folder, to be damaged or searched. */
public final class DataFiles {
  private static final int EVERY_BYTES = 4_096;
  private static final int LOG_HEADER_BYTES = 8;
  private static final Pattern GROUP = Pattern.compile("-([0-9a-f]{12})/current/");

  private static final Pattern STREAM_SEGMENT =
      Pattern.compile("partitions/[0-9]+/segments/[0-9]+/.*");

  private final Path data;

  public DataFiles(Path data) {
    this.data = data;
  }

  private static int partitionOf(Path file) {
    Matcher group = GROUP.matcher(file.toString());
    if (!group.find()) {
      throw new IllegalArgumentException(file + " belongs to no partition");
    }
    return Integer.parseInt(group.group(1), 16);
  }

  private List<Path> logs(int partition) {
    return matching(data.resolve("raft"), "log_.*").stream()
        .filter(path -> partitionOf(path) == partition)
        .toList();
  }

  /** Flips a bit in the middle of what is written of the partition's largest segment. */
  Path rotLog(int partition) {
    Path log =
        logs(partition).stream()
            .max(Comparator.comparingLong(DataFiles::writtenBytes))
            .orElseThrow();
    flip(log, writtenBytes(log) / 2);
    return log;
  }

  Path rotVote(int partition) {
    Path vote =
        matching(data.resolve("raft"), "raft-meta").stream()
            .filter(path -> partitionOf(path) == partition)
            .findFirst()
            .orElseThrow();
    flip(vote, size(vote) / 2);
    return vote;
  }

  /** Flips a bit in the middle of every manifest. */
  void rotManifests(int partition) {
    checkpointFiles(partition, "checkpoint[.]manifest").forEach(file -> flip(file, size(file) / 2));
  }

  /** Flips a bit in every block of every table that the node has open. */
  void rotOpenTables(int partition) {
    for (Path table : matching(data.resolve("partitions/" + partition + "/live"), ".*[.]sst")) {
      try {
        for (long place = 100; place < size(table); place += EVERY_BYTES) {
          flip(table, place);
        }
      } catch (UncheckedIOException gone) {
        // A compaction may delete it meanwhile.
        if (Files.exists(table)) {
          throw gone;
        }
      }
    }
  }

  /** The files that hold the records of streams, in the order of their paths. */
  public List<Path> streamSegments() {
    return matching(data.resolve("partitions"), "[0-9]+").stream()
        .filter(file -> STREAM_SEGMENT.matcher(data.relativize(file).toString()).matches())
        .sorted()
        .toList();
  }

  /** The size and checksum of each of them, by its path in the data folder. */
  public Map<String, String> streamSegmentChecksums() {
    Map<String, String> checksums = new TreeMap<>();
    for (Path file : streamSegments()) {
      checksums.put(data.relativize(file).toString(), checksum(content(file)));
    }
    return checksums;
  }

  /**
   * The same for the checkpoints and the log entries of a partition. Opening a log may rename its
   * last segment, cut off the zeros at its end and begin an empty one, which changes no entry.
   */
  public Map<String, String> checkpointAndLogChecksums(int partition) {
    Map<String, String> checksums = new TreeMap<>();
    for (Path file : checkpointFiles(partition, ".*")) {
      checksums.put(data.relativize(file).toString(), checksum(content(file)));
    }
    for (Path log : logs(partition)) {
      int written = Math.toIntExact(writtenBytes(log));
      if (written > LOG_HEADER_BYTES) {
        checksums.put(
            log.getFileName().toString().replaceAll("inprogress_|-\\d+$", ""),
            checksum(content(log).substring(0, written)));
      }
    }
    return checksums;
  }

  private static String checksum(String content) {
    CRC32 crc = new CRC32();
    crc.update(content.getBytes(StandardCharsets.ISO_8859_1));
    return "%d bytes, CRC %08x".formatted(content.length(), crc.getValue());
  }

  /** The segments of Raft logs and of streams that contain one of these ASCII texts. */
  public List<Path> logsContaining(List<String> texts) {
    return Stream.concat(
            matching(data.resolve("raft"), "log_.*").stream(), streamSegments().stream())
        .filter(segment -> texts.stream().anyMatch(content(segment)::contains))
        .toList();
  }

  private static String content(Path segment) {
    try {
      return Files.readString(segment, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException purgedMeanwhile) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean hasCheckpoint(int partition) {
    return !checkpointFiles(partition, "checkpoint[.]manifest").isEmpty();
  }

  private List<Path> checkpointFiles(int partition, String name) {
    return matching(data.resolve("partitions/" + partition + "/checkpoints"), name);
  }

  private static List<Path> matching(Path folder, String name) {
    if (Files.notExists(folder)) {
      return List.of();
    }
    List<Path> found = new ArrayList<>();
    try {
      Files.walkFileTree(
          folder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (file.getFileName().toString().matches(name)) {
                found.add(file);
              }
              return FileVisitResult.CONTINUE;
            }

            // A checkpoint that is being made gets its name, and files of tables go, meanwhile.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure)
                throws IOException {
              if (failure instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
              }
              throw failure;
            }
          });
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Segments are filled up with zeros. */
  private static long writtenBytes(Path segment) {
    try {
      byte[] bytes = Files.readAllBytes(segment);
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] == 0) {
        end--;
      }
      return end;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void flip(Path file, long place) {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(place);
      int octet = bytes.read();
      bytes.seek(place);
      bytes.write(octet ^ 0x10);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
