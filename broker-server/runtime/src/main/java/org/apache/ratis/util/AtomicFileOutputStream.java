package org.apache.ratis.util;

import io.tern.node.raft.disk.FileTrees;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Replaces a small file as a whole and durably: temporary file, force, rename, force of the folder.
 * The file of the vote gets a checksum as its last line.
 *
 * <p>Written by Tern to stand before the class of the same name in Ratis, which leaves out the last
 * step, so that a power cut can take back a vote. Ratis calls it for its term and vote; {@code
 * io.tern.node.raft.workarounds.DurableVotes} proves at start that it is this one that was loaded.
 */
public final class AtomicFileOutputStream extends FilterOutputStream {
  public static final String TMP_EXTENSION = ".tmp";

  /** The file that holds Ratis' term and vote: properties, where this begins a comment. */
  public static final String VOTE_FILE = "raft-meta";

  public static final String CHECKSUM_MARK = "# crc32c ";

  /** Ratis writes the file of the members from two threads, which share one temporary file. */
  private static final List<Object> LOCKS = Stream.generate(Object::new).limit(1_024).toList();

  private final ByteArrayOutputStream content;
  private final Path target;
  private final Path temporary;
  private boolean closed;

  public AtomicFileOutputStream(File target) throws IOException {
    this(target, getTemporaryFile(target));
  }

  public AtomicFileOutputStream(File target, File temporary) throws IOException {
    super(new ByteArrayOutputStream());
    this.content = (ByteArrayOutputStream) out;
    this.target = target.getAbsoluteFile().toPath();
    this.temporary = temporary.getAbsoluteFile().toPath();
  }

  /** Where the content of the target waits until it is complete. */
  public static File getTemporaryFile(File target) {
    return new File(target.getParentFile(), target.getName() + TMP_EXTENSION);
  }

  /** True of this class only; asked at start to tell it from the one in Ratis' own jar. */
  public static boolean forcesFolder() {
    return true;
  }

  @Override
  public void write(byte[] octets, int offset, int length) {
    content.write(octets, offset, length);
  }

  public boolean isClosed() {
    return closed;
  }

  /** Puts the new content in place; on any failure the target stays as it was. */
  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    if (target.endsWith(VOTE_FILE)) {
      // A flipped bit may leave a vote that reads well and was never given.
      CRC32C checksum = new CRC32C();
      checksum.update(content.toByteArray());
      content.writeBytes(checksumLine(checksum.getValue()).getBytes(StandardCharsets.US_ASCII));
    }
    synchronized (LOCKS.get(Math.floorMod(temporary.hashCode(), LOCKS.size()))) {
      replace();
    }
    FileTrees.force(Objects.requireNonNull(target.getParent()));
  }

  private void replace() throws IOException {
    try (FileOutputStream file = new FileOutputStream(temporary.toFile())) {
      content.writeTo(file);
      file.getChannel().force(true);
      Files.move(
          temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Gives up: the target stays as it was. */
  public void abort() {
    closed = true;
  }

  /** What follows content with this checksum. */
  public static String checksumLine(long checksum) {
    return CHECKSUM_MARK + HexFormat.of().toHexDigits((int) checksum) + "\n";
  }
}
