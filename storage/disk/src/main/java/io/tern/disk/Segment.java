package io.tern.disk;

import io.tern.state.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * What the log says about a segment file as of some entry. It is the same on every replica. The
 * file may be longer, because later entries append to it.
 *
 * @param path below the partition's segment folder: the service's number, a slash and the name
 * @param digest SHA-256, chained over the headers of its frames, which hold the CRCs of the content
 */
public record Segment(String path, long length, boolean closed, Bytes digest) {
  static final int DIGEST_BYTES = 32;

  /** A segment before its first frame. */
  public static Segment empty(String path) {
    return new Segment(path, 0, false, Bytes.of(new byte[DIGEST_BYTES]));
  }

  static String pathOf(int service, String name) {
    return service + "/" + name;
  }

  /** The segment with one more frame. */
  public Segment with(byte[] header, int contentBytes) {
    MessageDigest sha = sha256();
    sha.update(digest.array());
    return new Segment(
        path, length + header.length + contentBytes, closed, Bytes.of(sha.digest(header)));
  }

  Segment asClosed() {
    return new Segment(path, length, true, digest);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256.", e);
    }
  }
}
