package io.tern.node.streams;

/** The limits of enhanced fan-out, beside {@link StreamLimits}. */
public final class FanOutLimits {
  /** How long a subscription lasts, as on AWS. */
  public static final long SUBSCRIPTION_MILLIS = 300_000;

  /** An event is sent at least this often, with no records if there are none. */
  public static final long HEARTBEAT_MILLIS = 5_000;

  /** A subscription that is younger than this cannot be taken over, as on AWS. */
  static final long TAKEOVER_MILLIS = 5_000;

  /** How often a subscription renews its claim, and so how soon it learns of a takeover. */
  public static final long RENEWAL_MILLIS = 2_000;

  /** A leader forgets a claim that has not been renewed for this long. */
  static final long CLAIM_MILLIS = 15_000;

  /** Claims that the leader of one partition holds. */
  static final int CLAIMS = 50_000;

  /** How long a subscription waits for a shard without a leader, before it fails. */
  public static final long OUTAGE_MILLIS = 20_000;

  /** The pause before a read is repeated that has failed, or has not waited for records. */
  public static final long RETRY_MILLIS = 100;

  /** A node serves one subscription for this many bytes of its heap. */
  public static final long HEAP_BYTES_PER_SUBSCRIPTION = 128 * 1_024;

  /** The records of one event, unless the first block on disk is larger. */
  public static final int EVENT_BYTES = 1 << 20;

  /** The same for one event of each subscription together: with many, events get smaller. */
  public static final int ALL_EVENTS_BYTES = 16 << 20;

  /** The records of one event, as those of one GetRecords. */
  public static final int EVENT_RECORDS = 10_000;

  private FanOutLimits() {}
}
