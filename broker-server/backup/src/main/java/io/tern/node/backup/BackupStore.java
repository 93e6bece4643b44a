package io.tern.node.backup;

import io.tern.node.outbound.AwsAccess;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Where a backup is kept. The commands write to one and read from it, file by file. What cannot be
 * read is an {@link IOException}, and what was read and is wrong is a {@link CommandFailure}.
 */
sealed interface BackupStore permits FolderBackupStore, BucketBackupStore {

  /** A folder of this machine, or a bucket when the text begins with http:// or https://. */
  static BackupStore of(String text, AwsAccess access) throws IOException {
    if (isBucket(text)) {
      return BucketBackupStore.of(text, access);
    }
    if (text.matches("[A-Za-z][A-Za-z0-9+.-]*://.*")) {
      throw CommandFailure.usage(
          "give the bucket as a URL such as"
              + " https://s3.eu-west-1.amazonaws.com/bucket/a, not as "
              + text);
    }
    return new FolderBackupStore(Path.of(text));
  }

  static boolean isBucket(String place) {
    return place.startsWith("http://") || place.startsWith("https://");
  }

  /** The file as people find it. */
  String show(String name);

  /** Writes a file, over one that is there; durable when it is closed. */
  OutputStream create(String name) throws IOException;

  /** Writes a small file, all of it or none, and not before all others are durable. */
  void complete(String name, byte[] content) throws IOException;

  /**
   * Reads a file.
   *
   * @throws NoSuchFileException if it is not there
   */
  InputStream open(String name) throws IOException;

  /** Copies a file out, or refuses in one line if it is missing or has another length. */
  default void copyOut(String name, long bytes, OutputStream into) throws IOException {
    long copied;
    try (InputStream in = open(name)) {
      copied = in.transferTo(into);
    } catch (NoSuchFileException missing) {
      throw new CommandFailure(
          Exit.FAILED, "the backup is damaged: " + show(name) + " is missing", missing);
    }
    if (copied != bytes) {
      throw CommandFailure.refused(
          "the backup is damaged: %s is %d bytes long instead of %d"
              .formatted(show(name), copied, bytes));
    }
  }

  /** The same, and refuses too if the file has another CRC-32C. */
  default void copyOut(String name, long bytes, int digest, OutputStream into) throws IOException {
    CRC32C found = new CRC32C();
    copyOut(name, bytes, new CheckedOutputStream(into, found));
    if ((int) found.getValue() != digest) {
      throw altered(name);
    }
  }

  /** The refusal of a file whose content is wrong. */
  default CommandFailure altered(String name) {
    return CommandFailure.refused(
        "the backup is damaged: the content of " + show(name) + " does not match its checksum");
  }

  /** Whether {@link #reuse} can take files from that backup. */
  boolean canReuse(BackupStore base);

  /**
   * Gives this backup a file of the base under the same name, which stays when the base is deleted.
   *
   * @return false if the base lacks it, or it cannot be copied from there
   */
  boolean reuse(BackupStore base, String name, long bytes) throws IOException;

  /** Removes a file of that length. */
  void delete(String name, long bytes) throws IOException;

  /** The store for the files below that name. It need not exist yet. */
  BackupStore child(String name);

  /** The names that begin with the prefix and have files below them, in ascending order. */
  List<String> children(String prefix) throws IOException;

  /** The names of the files directly in it, in ascending order. */
  List<String> files() throws IOException;

  /** Where it is, in one spelling, whatever the working directory. */
  String location();

  /** Removes all files below that name. */
  void deleteTree(String name) throws IOException;
}
