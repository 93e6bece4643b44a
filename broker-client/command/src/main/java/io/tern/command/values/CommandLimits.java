package io.tern.command.values;

import io.tern.support.rpc.RpcLimits;

/**
 * Every limit of the command; those of the cluster are its own. All packages of the command use it.
 */
public final class CommandLimits {
  /** Messages of one request, as in the API. */
  public static final int BATCH_MESSAGES = 10;

  /** Bytes of bodies in one request; the cluster takes no more in one batch. */
  public static final int BATCH_BYTES = 1_000_000;

  /** Messages that one call of the command sends as copies, or receives. */
  public static final int MESSAGES = 1_000_000;

  /** Queues, topics or subscriptions that a list shows when nothing else is asked for. */
  public static final int LISTED_BY_DEFAULT = 1_000;

  /** Questions in a row about a node that is emptied, without any replica moving. */
  public static final int STILL_QUESTIONS = 60;

  /** Links whose problems one error names. A command on many links stops after so many failures. */
  public static final int LINK_PROBLEMS = 10;

  /** Endpoints that one command tries. */
  public static final int ENDPOINTS = 64;

  /** Messages that one call of peek shows. */
  public static final int PEEKED = 100_000;

  /** Messages of one look, as in the API. */
  public static final int PEEK_PAGE = 100;

  /** Messages per second of a redrive, as in the API. */
  public static final int MOVE_RATE = 500;

  /** Longest time that bench measures. */
  public static final int BENCH_SECONDS = 3_600;

  /** How long bench waits at its end for messages that are still on their way. */
  public static final int BENCH_END_SECONDS = 30;

  /** Streams of bench that send, and as many that receive. */
  public static final int BENCH_STREAMS = 100;

  /** Messages that bench has between send and deletion. */
  public static final int BENCH_MESSAGES = 100_000;

  /** Messages that one consumer of bench has at once; the client takes no more. */
  public static final int BENCH_PREFETCH = 10_000;

  /** Bytes of a message of bench; the shortest ones have room for its number and its time. */
  public static final int BENCH_LEAST_BYTES = 64;

  public static final int BENCH_BYTES = 262_144;

  /** Bytes that bench has between send and deletion: they are in its memory too. */
  public static final int BENCH_BYTES_HELD = 32 * 1_048_576;

  /** How often a change of keys is asked about before the command gives up: for three minutes. */
  public static final long KEY_QUESTIONS = 180_000 / RpcLimits.PROGRESS_MILLIS;

  /** Columns of a command's help. An example that is longer would be broken into two commands. */
  public static final int HELP_COLUMNS = 100;

  /** How many times in a row the cluster may be unavailable while a command follows a move. */
  public static final int PROGRESS_FAILURES = 30;

  private CommandLimits() {}
}
