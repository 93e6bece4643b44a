package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.Segment;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rescue keeps every byte of a damaged segment that it can read, at its offset. */
class RescuedSegmentsTest {
  private static final PartitionId ID = new PartitionId(1);
  private static final int BYTES = 150_001;
  private static final Segment SEGMENT = new Segment("1/s", BYTES, false, Bytes.of(new byte[32]));

  @TempDir private Path folder = Path.of("");

  private Path original() throws IOException {
    Path file = RescuedSegments.file(folder.resolve("data"), ID, SEGMENT.path());
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    return file;
  }

  private byte[] rescued() throws IOException {
    Path data = folder.resolve("data");
    Path place = folder.resolve("backup");
    RescuedSegments segments =
        new RescuedSegments(
            new FolderBackupStore(place), folder.resolve("work"), List.of(data), true);
    segments.copyForReplay(data, ID, SEGMENT);
    assertThat(segments.upload(data, ID, SEGMENT).hasDamagedDigest()).isTrue();
    return Files.readAllBytes(place.resolve("partition-1/segments/1/s.0"));
  }

  @Test
  void aShortFileIsFilledWithZerosAndALongOneIsCut() throws IOException {
    for (int length : List.of(0, 4_097, 65_536, BYTES, BYTES + 9)) {
      byte[] content = new byte[length];
      new Random(length).nextBytes(content);
      Files.write(original(), content);

      assertThat(rescued()).isEqualTo(Arrays.copyOf(content, BYTES));
    }
  }

  @Test
  void aMissingOrUnreadableFileBecomesZeros() throws IOException {
    assertThat(rescued()).isEqualTo(new byte[BYTES]);

    // A directory can be opened, and every read of it fails.
    Files.createDirectory(original());
    assertThat(rescued()).isEqualTo(new byte[BYTES]);
  }
}
