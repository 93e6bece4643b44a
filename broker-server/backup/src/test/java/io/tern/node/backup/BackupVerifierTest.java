package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.disk.Segment;
import io.tern.disk.SegmentCopies;
import io.tern.disk.SegmentFrame;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupManifest;
import io.tern.state.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever byte of a backup changes, the verification names its file. */
class BackupVerifierTest {
  private static final String FILE = "partition-0/rows.sst";
  private static final String FIRST_PART = "partition-0/segments/s.0";
  private static final String SECOND_PART = "partition-0/segments/s.76";

  @TempDir private Path folder = Path.of("");
  private BackupManifest manifest = BackupManifest.getDefaultInstance();

  @BeforeEach
  void writeABackup() throws IOException {
    byte[] rows = {1, 2, 3};
    byte[] first = ByteBuffer.allocate(76).put(frame(0, 10)).put(frame(1, 0)).array();
    byte[] second = frame(2, 20);
    Files.createDirectories(folder.resolve("partition-0/segments"));
    Files.write(folder.resolve(FILE), rows);
    Files.write(folder.resolve(FIRST_PART), first);
    Files.write(folder.resolve(SECOND_PART), second);
    Segment segment =
        SegmentCopies.extend(
            SegmentCopies.extend(Segment.empty("s"), Bytes.of(first)), Bytes.of(second));
    BackupCheckpoint.Builder partition = BackupCheckpoint.newBuilder();
    partition
        .addFilesBuilder()
        .setName("rows.sst")
        .setBytes(rows.length)
        .setDigest(SegmentFrame.crcOf(ByteBuffer.wrap(rows)));
    partition
        .addSegmentsBuilder()
        .setPath("s")
        .setBytes(segment.length())
        .setDigest(HexFormat.of().formatHex(segment.digest().array()))
        .addPartEnds(first.length)
        .addPartEnds(segment.length());
    manifest = BackupManifest.newBuilder().addPartitions(partition).build();
  }

  private static byte[] frame(long number, int contentBytes) {
    ByteBuffer content = ByteBuffer.allocate(contentBytes);
    SegmentFrame frame =
        new SegmentFrame(number, 1, 0, false, SegmentFrame.crcOf(content), content);
    return Arrays.copyOf(frame.header(), frame.bytes());
  }

  private void verify() throws IOException {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Console console = new Console(nowhere, nowhere, InputStream.nullInputStream(), () -> false);
    BackupVerifier.verify(new FolderBackupStore(folder), manifest, ProgressBar.on(console));
  }

  @Test
  void everyChangedMissingOrAddedByteIsFound() throws IOException {
    for (String name : List.of(FILE, FIRST_PART, SECOND_PART)) {
      Path file = folder.resolve(name);
      byte[] sound = Files.readAllBytes(file);
      for (int at = 0; at < sound.length; at++) {
        byte[] altered = sound.clone();
        altered[at] ^= 1;
        for (byte[] damaged : List.of(altered, Arrays.copyOf(sound, at))) {
          Files.write(file, damaged);
          assertThatThrownBy(this::verify).hasMessageContaining(file + " ");
        }
      }
      Files.write(file, Arrays.copyOf(sound, sound.length + 1));
      assertThatThrownBy(this::verify).hasMessageContaining(file + " is " + (sound.length + 1));
      Files.delete(file);
      assertThatThrownBy(this::verify).hasMessageEndingWith(file + " is missing");
      Files.write(file, sound);
    }
    assertThatCode(this::verify).doesNotThrowAnyException();
  }

  @Test
  void soundFramesOfAnotherSegmentAreFound() throws IOException {
    Files.write(folder.resolve(SECOND_PART), frame(7, 20));
    assertThatThrownBy(this::verify).hasMessageContaining("does not match its checksum");
  }
}
