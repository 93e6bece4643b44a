package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups in directories share files, and never change each other. */
class FolderBackupStoreTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void writingOverAReusedFileLeavesTheBaseAsItWas() throws IOException {
    BackupStore monday = new FolderBackupStore(folder.resolve("monday"));
    BackupStore tuesday = new FolderBackupStore(folder.resolve("tuesday"));
    write(monday, 1);
    assertThat(tuesday.reuse(monday, "a/part", 1)).isTrue();

    write(tuesday, 2);

    assertThat(folder.resolve("monday/a/part")).hasBinaryContent(new byte[] {1});
    assertThat(folder.resolve("tuesday/a/part")).hasBinaryContent(new byte[] {2});
  }

  @Test
  void aShortOrMissingFileIsNotReused() throws IOException {
    BackupStore monday = new FolderBackupStore(folder.resolve("monday"));
    BackupStore tuesday = new FolderBackupStore(folder.resolve("tuesday"));
    write(monday, 1);

    assertThat(tuesday.reuse(monday, "a/part", 2)).isFalse();
    assertThat(tuesday.reuse(monday, "a/other", 1)).isFalse();
  }

  private static void write(BackupStore backup, int content) throws IOException {
    try (OutputStream out = backup.create("a/part")) {
      out.write(content);
    }
  }
}
