package io.tern.node.deliverystreams;

/** The limits of delivery streams, beyond the constraints in firehose.proto. */
public final class FirehoseLimits {
  /** Delivery streams of one account in one region. */
  static final int DELIVERY_STREAMS = 5_000;

  /** The whole configuration of a destination. */
  static final int DESTINATION_BYTES = 100 * 1_024;

  /** The data of one PutRecordBatch. */
  public static final int CALL_BYTES = 4 << 20;

  /** Records of one request to an HTTP endpoint. */
  static final int HTTP_RECORDS = 10_000;

  /** Records of any other batch, which only very small records reach. */
  static final int BATCH_RECORDS = 1_000_000;

  /** How long directly put records wait for their delivery at most. */
  public static final int BUFFER_HOURS = 24;

  /** The pause between two searches for the buffers of deleted delivery streams. */
  public static final long UPKEEP_MILLIS = 10_000;

  /** Delivery streams that have metrics of their own. */
  public static final int METERED_DELIVERY_STREAMS = 100;

  private FirehoseLimits() {}
}
