package io.tern.state;

/**
 * A feature level is behaviour that all replicas must begin with at the same entry. The level of a
 * partition is state, {@code AdvanceLogic} raises it once every node knows it, and a rule asks the
 * {@link RuleSet}. Outside the rules, only levels above {@link #OLDEST_SERVED} need a check.
 */
public enum FeatureLevel {
  MOVING_REPLICAS(
      1,
      "2026-11-22",
      "Placements are recorded and partitions added: nodes look there for their replicas."),
  KEPT_ON_THE_WAY(
      2,
      "2026-12-22",
      "What goes on from another partition is taken though an outbox is full, its body is kept, and"
          + " its age goes by the retention clock."),
  OLD_RECEIPTS(
      3,
      "2026-12-23",
      "An earlier receipt deletes a message of a standard queue that nobody holds."),
  ACCESS(
      4,
      "2026-12-23",
      "The catalogue defines users, keys, roles and policies, and keys that hide data."),
  TAKE_OUT(5, "2026-12-25", "The log may hold the command that moves or deletes chosen messages."),
  RESTORED_NUMBERS(
      6,
      "2026-12-26",
      "The first entry after a restore moves ids and message numbers past all earlier ones."),
  SERVICES(
      7, "2026-12-26", "The log may hold the commands, crossings and definitions of services."),
  SUBSCRIPTION_REDRIVE(
      8,
      "2026-12-26",
      "The outbox may hold a dead letter that goes back to its subscription's delivery queue."),
  STREAMS(9, "2026-12-26", "The log may hold the commands and definitions of Kinesis streams."),
  TABLES(10, "2026-12-26", "The log may hold the commands and definitions of lease tables."),
  TIERED_STORAGE(11, "2026-12-26", "The log may hold the commands that move segments to a bucket."),
  IAM(
      12,
      "2026-12-26",
      "The log may hold transactions of access objects, and identities may have inline policies."),
  FIREHOSE(
      13, "2026-12-27", "The log may hold delivery streams and the positions of their readers."),
  MAPPINGS(14, "2026-12-27", "The log may hold event source mappings and their positions."),
  WEBHOOKS(15, "2026-12-27", "The log may hold the definitions of webhooks."),
  LINKS(16, "2026-12-27", "The catalogue may define remotes and links, which every node runs."),
  LOG_READERS(
      17,
      "2026-12-27",
      "The catalogue may hold readers of the logs, and entries carry the catalogue's index."),
  BACKUP_RECORD(18, "2026-12-27", "The catalogue may hold the time of the newest backup."),
  CONNECTOR_ACCESS(
      19,
      "2026-12-28",
      "A connector's definition may say whom it acts as, and have filters beyond SNS's limits."),
  CLUSTER_IDENTITY(
      20, "2026-12-28", "The catalogue may hold the ID of the cluster, which a restore removes."),
  STREAM_CLOCK(21, "2026-12-28", "Streams store the retention clock, and expire by it alone."),
  MESSAGE_TRACE(
      22,
      "2026-12-28",
      "The catalogue may hold recordings, and a redriven message its earlier IDs."),
  PLACEMENT_BY_LOAD(
      23, "2026-12-29", "The catalogue may list busy partitions, which new resources avoid."),
  TIMERS(24, "2026-12-29", "The log may hold schedules, event buses, rules and their deliveries."),
  METRICS(25, "2026-12-30", "The log may hold CloudWatch metrics and alarms."),
  WATCHED_SERIES(26, "2027-01-01", "Custom metrics that alarms watch have higher limits."),
  DELIVERY_SHARES(
      27,
      "2027-01-01",
      "A share of the room for deliveries shrinks with that room, and schedules may have more expressions and recipients."),
  INDEX_ROWS(
      28,
      "2027-01-01",
      "The index of messages is stored in rows, queues have no caps, and time changes them in bounded steps."),
  SUBSCRIBER_LISTS(
      29,
      "2027-01-01",
      "Platform endpoints and subscriber lists are stored in rows, and the log may hold the steps of broadcasts."),
  MESSAGE_SIZES(
      30,
      "2027-01-03",
      "Sizes, send times and receive attempts are stored in rows, and a body is freed when no message refers to it."),
  DESTINATIONS(
      31,
      "2027-01-04",
      "Each platform application has its own subscriber lists and its own queue for direct messages, and a broadcast records its open calls."),
  ENDPOINT_EVENTS(
      32, "2027-01-04", "A change of a platform endpoint stores an event until it is published."),
  AUTOMATIC_PARTITIONS(
      33,
      "2027-01-04",
      "The catalogue records whether the number of partitions follows the nodes."),
  SAFE_DEFAULTS(
      34,
      "2027-01-05",
      "The catalogue records what files and imports have applied, the cluster's account, the regions of queues, and the pause after a restore."),
  BOUNDED_MOVES(
      35,
      "2027-01-06",
      "Moves are bounded in bytes and wait while disks are full. TakeOut takes messages in flight and records their source."
          + " Waiting endpoint events have a common limit, and a removal names the nodes that must stay."
          + " A subscription can have a chosen ID, and any number of deliveries in flight."),
  MOVING_QUEUES(
      36,
      "2027-01-08",
      "New queues and topics share few partitions, and standard queues move between partitions."),
  QUEUE_CONTROLS(
      37,
      "2027-01-10",
      "Queues can be paused, back off and be undeleted, move tasks can have a filter, archived messages can be deleted,"
          + " and the cluster keeps an audit trail."),
  ACCOUNTS(
      38,
      "2027-01-10",
      "Accounts have limits and usage counters, links can belong to any account, and remotes can assume a role.");

  /**
   * The level of the previous release. A leader raises a lower one before it does anything else, so
   * lower levels only occur while an old log is replayed.
   */
  public static final int OLDEST_SERVED = 33;

  private final int level;
  private final String since;
  private final String reason;

  FeatureLevel(int level, String since, String reason) {
    this.level = level;
    this.since = since;
    this.reason = reason;
  }

  /** The highest level that this version knows. */
  public static int newest() {
    int newest = 0;
    for (FeatureLevel gate : values()) {
      newest = Math.max(newest, gate.level);
    }
    return newest;
  }

  /**
   * Refuses a level that this version does not know: going on without its rules would make this
   * replica differ from the others.
   *
   * @throws UnknownFeatureLevel naming both levels
   */
  public static void require(int level) {
    if (level > newest()) {
      throw new UnknownFeatureLevel(
          "The data is of feature level "
              + level
              + ", this version knows "
              + newest()
              + ": start a newer version.");
    }
  }

  /** Whether the gate is open at that level. */
  public boolean in(int current) {
    return current >= level;
  }

  public int level() {
    return level;
  }

  /** The date on which the gate was written, as year-month-day. */
  public String since() {
    return since;
  }

  /** What is different behind the gate. */
  public String reason() {
    return reason;
  }
}
