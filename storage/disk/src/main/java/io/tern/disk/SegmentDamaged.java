package io.tern.disk;

/**
 * A segment file lacks bytes or has wrong ones. Only reads of that place fail: the replica goes on,
 * and the file is repaired from another one.
 */
public final class SegmentDamaged extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String path;
  private final long offset;

  /** Has no cause, so that nobody takes it for a {@link DiskFault} of the whole replica. */
  public SegmentDamaged(String path, long offset, String reason) {
    super("The segment " + path + " is damaged at byte " + offset + ": " + reason);
    this.path = path;
    this.offset = offset;
  }

  /** As in {@link Segment#path}. */
  public String path() {
    return path;
  }

  /** Where the first bad frame begins; 0 if that is unknown. */
  public long offset() {
    return offset;
  }
}
