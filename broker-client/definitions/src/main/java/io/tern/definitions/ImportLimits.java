package io.tern.definitions;

import io.tern.support.Backoff;

/** The limits of reading and applying a definitions file. */
public final class ImportLimits {
  /** Bytes of a file. */
  public static final int FILE_BYTES = 4 * 1_048_576;

  /** Templates that are imported together. */
  static final int TEMPLATES = 20;

  /** Levels of nesting in a document, and in the evaluation of a template. */
  static final int DEPTH = 200;

  /** Characters of a document after its aliases, substitutions or functions are expanded. */
  static final long EXPANDED_CHARACTERS = 64L * 1_048_576;

  /** What each value counts toward that, beside its text. */
  static final int VALUE_CHARACTERS = 64;

  /** Resources that are created at the same time. */
  static final int CONCURRENT_STEPS = 64;

  /** Resources that are read from a source at the same time. AWS throttles SNS at low rates. */
  static final int CONCURRENT_READS = 8;

  /** Tries of one request that a source throttles, or fails with a server error. */
  static final int ATTEMPTS = 12;

  /** Tries of one request that gets no answer. */
  static final int UNANSWERED_ATTEMPTS = 3;

  static final Backoff BACKOFF = new Backoff(100, 5_000);

  /** Requests for one list of a source. It ends a list whose pages go on for ever. */
  static final int LIST_REQUESTS = 50_000;

  /** The same for a topic's subscriptions or an application's devices, a hundred to a page. */
  static final int RECIPIENT_REQUESTS = 1_000_000;

  /** Subscriptions of a topic outside its subscriber lists. A cluster returns these first. */
  static final int UNLISTED_SUBSCRIPTIONS = 10_000;

  /** Subscriptions of phones, or of email addresses, that a file holds of one topic. */
  static final int COPIED_RECIPIENTS = 10_000;

  /** A file holds no devices. Up to this many on a topic get a note each. */
  static final int NAMED_DEVICES = 10;

  /** Records of the cluster's memory that one call reads or writes. */
  static final int RECORDS_AT_ONCE = 500;

  /** Files whose settings are remembered for one resource. */
  static final int REMEMBERED_FILES = 4;

  /** Settings of one resource that are remembered for one file. */
  static final int REMEMBERED_SETTINGS = 200;

  /** Former tokens, or times of a one-time schedule, that are remembered for one resource. */
  static final int REMEMBERED_SECRETS = 32;

  /** Devices of an application, or subscribers of a topic, that are remembered as copied. */
  static final int REMEMBERED_RECIPIENTS = 250_000;

  /** How many of those one record holds. */
  static final int RECIPIENTS_IN_RECORD = 500;

  /** Resources that a note names; it counts the others. */
  static final int NAMED_RESOURCES = 10;

  private ImportLimits() {}
}
