package io.tern.state.limits;

/** The limits that apply to every service. A service's own limits are in its module. */
public final class ServiceLimits {
  /** The largest definition of a service. */
  public static final int DEFINITION_BYTES = 256 * 1_024;

  /** The largest command that a service sends to another partition. It may hold a message. */
  public static final int SENT_COMMAND_BYTES = Limits.MESSAGE_BYTES + DEFINITION_BYTES;

  /** Beyond this in an outbox, which is in the heap, a service should keep its work in rows. */
  public static final long STEADY_OUTBOX_BYTES = 2L << 20;

  /** An outbox is full when the crossings of services in it have this size. */
  public static final long OUTBOX_BYTES = 16L << 20;

  /** The largest row of a service's image. */
  public static final int IMAGE_CHUNK_BYTES = 256 * 1_024;

  /** Deleted ranges that a store remembers for compaction. Beyond this it merges them into one. */
  public static final int DELETED_RANGES = 1_024;

  private ServiceLimits() {}
}
