package io.tern.node.webhooks;

import io.tern.state.limits.Limits;

/** The limits of webhooks. */
final class WebhookLimits {
  /** In one cluster. */
  static final int WEBHOOKS = 1_000;

  static final int NAME_CHARACTERS = 80;

  /** A random token of this length cannot be guessed, so wrong ones need no rate limit. */
  static final int LEAST_TOKEN_CHARACTERS = 20;

  static final int MOST_TOKEN_CHARACTERS = 256;

  /** How long a replaced token may stay valid. */
  static final int GRACE_SECONDS = 30 * 86_400;

  /** Headers that become message attributes: as many as a message may have. */
  static final int HEADERS = 10;

  static final int HEADER_NAME_CHARACTERS = 128;

  static final int BODY_BYTES = Limits.MESSAGE_BYTES;

  /** Of bucket events: room for SeaweedFS's longest lists of chunks, before and after a change. */
  static final int EVENT_BODY_BYTES = Limits.REQUEST_BYTES;

  /** Bucket events in one request. They are sent one after the other. */
  static final int EVENTS = 100;

  /** What is kept of a webhook's last error. */
  static final int ERROR_CHARACTERS = 300;

  /** Webhooks that have metrics of their own; the others share one series. */
  static final int METERED_WEBHOOKS = 100;

  /** How long an answer waits for the statistics of other nodes. */
  static final long STATS_MILLIS = 2_000;

  private WebhookLimits() {}
}
