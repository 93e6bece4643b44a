package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.proto.cluster.BackupManifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup stays good when somebody looked at its manifest and saved it again. */
class ManifestFileTest {
  private static final String MARK = "\uFEFF";
  private static final BackupManifest MANIFEST =
      BackupManifest.newBuilder().setMarkMillis(1_766_448_000_000L).setVersion("K\u00f6ln").build();

  @TempDir private Path folder = Path.of("");

  @Test
  void isTheSameInEverySpelling() throws IOException {
    BackupStore place = new FolderBackupStore(folder);
    ManifestFile.write(place, MANIFEST);
    Path file = folder.resolve(ManifestFile.NAME);
    String text = Files.readString(file);
    for (String form : List.of(text, text.strip(), text + "\n\n")) {
      for (String end : List.of("\n", "\r\n")) {
        String spelling = form.replace("\n", end);
        assertSame(spelling, place);
        assertSame(MARK + spelling, place);
      }
    }
    Files.writeString(file, text, StandardCharsets.UTF_16);
    assertThatThrownBy(() -> ManifestFile.read(place))
        .hasMessageContainingAll(file.toString(), "must be UTF-8");
  }

  @Test
  void anotherWordIsNoSpelling() throws IOException {
    BackupStore place = new FolderBackupStore(folder);
    ManifestFile.write(place, MANIFEST);
    Path file = folder.resolve(ManifestFile.NAME);
    Files.writeString(file, Files.readString(file).replace("1766", "1767"));
    assertThatThrownBy(() -> ManifestFile.read(place))
        .hasMessage(file + " is damaged: its content does not match its checksum");
  }

  @Test
  void theFormatOfARescueWithADamagedSegmentStays() throws IOException {
    String text =
        """
        # Contains every message acknowledged before 1970-01-01T00:00:00Z
        partitions {
          segments {
            path: "1/s"
            damaged_digest: 0
          }
        }
        """;
    BackupManifest.Builder manifest = BackupManifest.newBuilder();
    manifest.addPartitionsBuilder().addSegmentsBuilder().setPath("1/s").setDamagedDigest(0);
    BackupStore place = new FolderBackupStore(folder);

    ManifestFile.write(place, manifest.build());

    assertThat(folder.resolve(ManifestFile.NAME))
        .content()
        .startsWith("tern-backup 3 ")
        .endsWith(text);
    assertThat(ManifestFile.read(place)).isEqualTo(manifest.build());
  }

  private void assertSame(String text, BackupStore place) throws IOException {
    Files.writeString(folder.resolve(ManifestFile.NAME), text);
    assertThat(ManifestFile.read(place)).as(text).isEqualTo(MANIFEST);
  }
}
