package io.tern.support.rpc;

/** The limits of calls to a cluster, for the command and for definitions files. */
public final class RpcLimits {
  /** Bytes of one body; the cluster takes no more. */
  public static final int BODY_BYTES = 1_048_576;

  /** Bytes of one answer: ten of the largest messages and room for their attributes. */
  public static final int ANSWER_BYTES = 16 * 1_048_576;

  /** Queues, topics or subscriptions that a list can show. */
  public static final int LISTED = 100_000;

  /** Names on one page of a list, as in the API. */
  public static final int PAGE = 1_000;

  /** Requests on their way at the same time, where one command needs many. */
  public static final int REQUESTS_IN_FLIGHT = 32;

  /** How long a node may take to accept a connection before the next one is tried as well. */
  public static final int CONNECT_SECONDS = 5;

  /** The longest wait of one receive, as in the API. */
  public static final int POLL_SECONDS = 20;

  /** Between two questions about long work. */
  public static final int PROGRESS_MILLIS = 500;

  /** How long a connection may take to close; the JVM waits as long for one that is open. */
  public static final long CLOSE_MILLIS = 300;

  private RpcLimits() {}
}
