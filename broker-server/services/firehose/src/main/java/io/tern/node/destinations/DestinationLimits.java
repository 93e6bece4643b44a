package io.tern.node.destinations;

import io.tern.support.Backoff;
import java.time.Duration;

/** The limits of Firehose's destinations. */
final class DestinationLimits {
  /** AWS's limit for a prefix whose expressions are evaluated. */
  static final int PREFIX_CHARACTERS = 512;

  /** Of one batch. AWS allows 500 by default. */
  static final int ACTIVE_PREFIXES = 2_500;

  /** AWS's least buffer for dynamic partitioning and for format conversion. */
  static final int LARGE_BUFFER_MEGABYTES = 64;

  /** Objects of one batch that are uploaded at the same time. */
  static final int UPLOADS = 8;

  /** For an empty object; a larger one gets more. */
  static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(30);

  /** The data in one request to an endpoint, unless it is a single record. */
  static final int REQUEST_BYTES = 1 << 20;

  static final long REQUEST_TIMEOUT_MILLIS = 180_000;

  /** AWS's limit for the response of an HTTP endpoint. */
  static final int ENDPOINT_RESPONSE_BYTES = 1 << 20;

  /** A bulk response describes every document, and may quote it. */
  static final int BULK_RESPONSE_BYTES = 8 << 20;

  /** As AWS specifies for HTTP endpoints. */
  static final Backoff BACKOFF = new Backoff(1_000, 120_000);

  /** Shorter, because all of a shard's later records wait for the store. */
  static final long LONGEST_STORE_PAUSE_MILLIS = 15_000;

  private DestinationLimits() {}
}
