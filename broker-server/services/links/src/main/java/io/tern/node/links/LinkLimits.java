package io.tern.node.links;

import io.tern.support.Backoff;

/** The limits of remotes and links; docs/limits.md lists those that operators meet. */
final class LinkLimits {
  static final int REMOTES = 32;
  static final int LINKS = 500;

  /** Queues of a remote in one list: a whole page of SQS, and more than can have links. */
  static final int LISTED_QUEUES = 1_000;

  static final int URLS_OF_REMOTE = 8;
  static final int QUEUE_ARNS_OF_REMOTE = 32;
  static final int URL_CHARACTERS = 512;

  /** Of a secret access key and a session token together. */
  static final int SECRET_CHARACTERS = 8_192;

  /** Batches that one link moves at the same time. */
  static final int LANES_OF_LINK = 8;

  /** Lanes of all links of one remote on a node, beyond the first of each link. */
  static final int LANES_OF_REMOTE = 32;

  /**
   * Copies of a message in the heap while it crosses: itself, its encoding and the request or
   * response.
   */
  static final long COPIES = 4;

  /** What a batch aims at. It asks for as many messages as would fit if they were like the last. */
  static final int BATCH_BYTES = 1_048_576;

  /** Of the messages in one send, unless it has only one: every SQS server takes that much. */
  static final int SEND_BYTES = 262_144;

  /** Ten messages of the largest size, with room for the escapes of JSON. */
  static final int RESPONSE_BYTES = 32 * 1_048_576;

  /** One for each link's long poll and one for its count, and one for each further lane. */
  static final int CONNECTIONS_TO_REMOTE = 2 * LINKS + LANES_OF_REMOTE;

  static final int POLL_SECONDS = 10;

  /** How long a receive waits while the link is busy, and so holds a lane. */
  static final int BUSY_POLL_SECONDS = 1;

  static final long REQUEST_MILLIS = 15_000;
  static final Backoff BACKOFF = new Backoff(100, 5_000);

  /** Messages that a link holds are hidden again when this time has passed. */
  static final long RENEWAL_MILLIS = 5_000;

  /** How long they are hidden each time: longer than a renewal, a request and a pause take. */
  static final int HIDDEN_SECONDS = 30;

  /** A message that was held back comes again within this time if it is still there. */
  static final long HELD_BACK_MILLIS = 2_000L * HIDDEN_SECONDS;

  /** Moved messages that a link remembers because it could not delete them. */
  static final int UNDELETED_MESSAGES = 1_000;

  /** The most recent links that a message carries the marks of, and so the longest loop found. */
  static final int MARKS = 16;

  static final int SENDER_CHARACTERS = 256;
  static final int PROBLEM_CHARACTERS = 300;
  static final int METERED_LINKS = 100;

  /** How often a node checks which links it should run. */
  static final long CHECK_MILLIS = 500;

  /** How often a link counts its backlog. */
  static final long COUNT_MILLIS = 15_000;

  /** How long a request waits for the node that runs a link. */
  static final long ANSWER_MILLIS = 5_000;

  /** How long a node that stops waits for its links. */
  static final long STOP_MILLIS = 2_000;

  /** The retention period of a new buffer queue: the longest that SQS has. */
  static final long BUFFER_SECONDS = 14 * 86_400;

  private LinkLimits() {}
}
