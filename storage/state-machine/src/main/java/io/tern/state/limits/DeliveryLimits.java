package io.tern.state.limits;

/**
 * The numbers of deliveries to the world outside: how much a node does at once, remembers and lets
 * wait. The part of {@link Limits} that only delivery needs.
 */
public final class DeliveryLimits {
  /** A subscription whose queue is missing is named in the log once in this time. */
  public static final long MISSING_QUEUE_LOG_MILLIS = 600_000;

  /** Subscriptions that a node names so in that time. */
  public static final int MISSING_QUEUE_LOG_LINES = 100;

  /** Longest wait for an endpoint: the whole exchange. */
  public static final long EGRESS_MILLIS = 15_000;

  /** Requests to endpoints that may be under way at a node, those waiting included. */
  public static final int EGRESS_EXCHANGES = 1_024;

  /** Names that are looked up at once; a silent name server holds one for ten seconds. */
  public static final int EGRESS_LOOKUPS = 64;

  /** Connections of a node to one host for confirmations. */
  public static final int EGRESS_CONNECTIONS_PER_HOST = 16;

  /** Requests that may wait for a connection to one host. */
  public static final int EGRESS_WAITING_PER_HOST = 128;

  /** Idle connections beyond which a node keeps none for later. */
  public static final int EGRESS_IDLE_CONNECTIONS = 256;

  /** Addresses of one name that are tried, one after the other. */
  public static final int EGRESS_ADDRESSES = 3;

  /** Bytes of whole responses that one user of the egress may be reading at once. */
  public static final int EGRESS_HELD_ANSWER_BYTES = 48 << 20;

  /** Bytes of an endpoint's answer that are read. */
  public static final int EGRESS_ANSWER_BYTES = 4_096;

  /** Deliveries to the world that a node may have under way; streams count apart. */
  public static final int DELIVERIES_UNDER_WAY = EGRESS_EXCHANGES;

  /** The highest ceiling of a destination's window, and the default. */
  public static final int DESTINATION_CALLS = DELIVERIES_UNDER_WAY / 2;

  /** The concurrent calls that any web server, function or gateway is taken to cope with. */
  public static final int USUAL_CALLS = 16;

  /** The same for a mail server. */
  public static final int USUAL_MAIL_CONNECTIONS = 2;

  /** Destinations without calls whose window a node remembers, and for how long. */
  public static final int IDLE_DESTINATIONS = 10_000;

  public static final long IDLE_DESTINATION_MILLIS = 60_000;

  /** How long a call that met a full destination is repeated without counting as an attempt. */
  public static final long REPEAT_MILLIS = 8_000;

  /** How long a destination is paced after its last 429. */
  public static final long PACED_MILLIS = 20_000;

  /** Between two attempts of a node that has no way to send. They keep its alert firing. */
  public static final long MISSING_SENDER_MILLIS = 600_000;

  /** The longest Retry-After that is honoured, and the longest wait for one turn of a recipient. */
  public static final long RETRY_AFTER_MILLIS = 3_600_000;

  /** Recipients of one provider whose unclear refusals a node remembers. */
  public static final int DOUBTED_RECIPIENTS = 20_000;

  /** Recipients of one provider that a node paces. */
  public static final int THROTTLED_RECIPIENTS = 2_000;

  /** A provider that gets no call for this long is forgotten. Retries are less far apart. */
  public static final long IDLE_PROVIDER_MILLIS = 900_000;

  /** Steps of deliveries that may wait for the pool at a node: one of each subscription at most. */
  public static final int DELIVERY_STEPS = 1_000_000;

  /** Records of delivery streams that a node may have under way. */
  public static final int STREAM_RECORDS_UNDER_WAY = 16_384;

  /** Questions to owners of endpoints that a node may have under way. */
  public static final int CONFIRMATIONS_UNDER_WAY = 1_000;

  /** Questions that the owner of one mail address may be sent at once. */
  public static final int QUESTIONS_AT_ONCE = 10;

  /** After those at once, a mail address is sent one question in that time. */
  public static final long QUESTION_INTERVAL_MILLIS = 10_000;

  /** The same of a web endpoint, which may be that of many topics. */
  public static final int WEB_QUESTIONS_AT_ONCE = 100;

  public static final long WEB_QUESTION_INTERVAL_MILLIS = 1_000;

  /** Longest that a question is put off for that; beyond, it is dropped. */
  public static final long QUESTION_WAIT_MILLIS = 300_000;

  /** Endpoints whose newest questions a node remembers. */
  public static final int QUESTIONED_ENDPOINTS = 10_000;

  /**
   * Deliveries of one subscription beyond which the oldest move to its dead-letter queue, if it has
   * one.
   */
  public static final long DELIVERIES_WAITING = 1_000_000;

  /** Undelivered messages of one subscription whose age a node knows. */
  public static final int AGED_DELIVERIES = 64;

  /** Subscriptions whose deliveries have figures of their own at a node. */
  public static final int METERED_SUBSCRIPTIONS = 1_000;

  /** The default ceiling of a node's connections to the mail server, and the highest. */
  public static final int MAIL_CONNECTIONS = 16;

  public static final int MOST_MAIL_CONNECTIONS = 128;

  /** Mails of one connection. Relays limit them, and the lowest common limits are near this. */
  public static final int CONNECTION_MAILS = 100;

  /** How long an unused connection to the mail server stays open. */
  public static final long IDLE_MAIL_CONNECTION_MILLIS = 5_000;

  /** Mails that may wait for a connection to the mail server. */
  public static final int MAILS_WAITING = 256;

  /** Records of one subscription to a delivery stream that may be under way. */
  public static final int SUBSCRIPTION_RECORDS = 1_000;

  /** How often a failed delivery tries again at once to leave for its dead-letter queue. */
  public static final int GIVE_UP_RETRIES = 100;

  /** Between two of those tries. */
  public static final long GIVE_UP_PAUSE_MILLIS = 50;

  private DeliveryLimits() {}
}
