package io.tern.state.limits;

/** The numbers of the figures that people look at, beside {@link Limits}. */
public final class StatsLimits {

  /** Resources on one page; promised to callers. */
  public static final int PAGE_ROWS = 100;

  /** Queues in need of care, and as many conditions and moves, that the overview names. */
  public static final int OVERVIEW_ROWS = 20;

  /** Other queues that it names. */
  public static final int BUSIEST_QUEUES = 10;

  /** Readings of a history: an hour. */
  public static final int HISTORY_READINGS = 720;

  /** Queues, and as many accounts, that have a history on one node; fewer with a small heap. */
  public static final int HISTORIES = 200;

  /** The length of one step of a day's history, and how often that history is written to disk. */
  public static final long DAY_STEP_MILLIS = 300_000;

  /** Steps of a day's history. */
  public static final int DAY_STEPS = 288;

  /** Clients of queues that a node lists; as many again of the queues that somebody views. */
  public static final int CLIENTS = 1_000;

  /** Clients that are shown of one queue. */
  public static final int CLIENTS_SHOWN = 50;

  /** How long a client is listed after its last request. */
  public static final long CLIENT_MILLIS = 900_000;

  /** Characters that are kept of each text about a client. */
  public static final int CLIENT_CHARACTERS = 128;

  /** Points of the overview's chart, and of the line beside a queue. */
  public static final int OVERVIEW_POINTS = 120;

  public static final int LINE_POINTS = 60;

  /** Queues whose messages one reading looks at, and how long it goes on with that. */
  public static final int AGE_LOOKS = 1_000;

  public static final long AGE_LOOKS_MILLIS = 100;

  /** Receives after which a message that is still in its queue counts as a poison message. */
  public static final int POISON_RECEIVES = 5;

  /** The same in a queue whose dead-letter queue will take the message in the end. */
  public static final int POISON_RECEIVES_WITH_REDRIVE = 20;

  /** Queues that a node's metrics name for each condition. */
  public static final int METERED_CONDITIONS = 100;

  /** Idle queues that are found to need care because their dead-letter queue is gone. */
  public static final int ORPHANED_QUEUES = 1_000;

  /** Heap that the figures of a queue take at its leader, and again at a node that shows them. */
  public static final int PART_BYTES = 500;

  /** Bytes of a reading between nodes. */
  public static final int READING_BYTES = Limits.PEER_MESSAGE_BYTES / 2;

  /** How long an answer waits for other nodes, in each of its two steps. */
  public static final long PATIENCE_MILLIS = 350;

  /** How long it waits for the counts of one queue, from leaders that were just heard of. */
  public static final long COUNTS_MILLIS = 2_000;

  /** How long the statistics of a service wait for the catalogue's leader. */
  public static final long CATALOGUE_MILLIS = 2_000;

  /** For how long all who look share what the nodes said. */
  public static final long SHARED_MILLIS = 1_000;

  /** For how long a node's last answer stands in for one that is late. */
  public static final long STAND_IN_MILLIS = 3 * Limits.METERS_MILLIS;

  /** Readings for which the traffic of a queue is kept that this node does not know. */
  public static final int UNTAKEN_READINGS = 2;

  /** After so long without a look, a node forgets what it gathered. */
  public static final long FORGET_MILLIS = 60_000;

  /** Searches among the names of queues whose results are kept. */
  public static final int SEARCHES = 4;

  /** Characters of such a search: those of the longest name. */
  public static final int SEARCH_CHARACTERS = 80;

  /** Requests for figures that a node has under way. */
  public static final int LOOKS_AT_ONCE = 256;

  /** Connectors that have metrics of their own on a node. */
  public static final int METERED_CONNECTORS = 200;

  /** Characters that are kept of a connector's last error. */
  public static final int ERROR_CHARACTERS = 1_000;

  /** A connector logs one failure in this time. */
  public static final long ERROR_LOG_MILLIS = 60_000;

  /** Connectors of each type that the overview and the topology show. */
  public static final int SURVEYED_CONNECTORS = 1_000;

  /** Each of them adds this to the time for which viewers share their statuses. */
  public static final long SHARED_CONNECTOR_MILLIS = 15;

  /** Lists of connectors whose statuses are kept. */
  public static final int CONNECTOR_SURVEYS = 16;

  /**
   * How long an operator is shown what was last found of another account's topics and connectors.
   */
  public static final long ACCOUNT_FINDING_MILLIS = 300_000;

  private StatsLimits() {}
}
