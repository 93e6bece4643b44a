package io.tern.state.limits;

/** The numbers of nodes, placements and backups, beside {@link Limits}. */
public final class ClusterLimits {

  /** Data partitions of a cluster. */
  public static final int PARTITIONS = 1_024;

  /** Partitions that one queue may be spread over; a short poll asks them all. */
  public static final int QUEUE_PARTITIONS = 128;

  /** Parts of a queue that nobody leads for which one poll waits, several seconds each. */
  public static final int HEADLESS_PARTS = 2;

  /** Replicas of data partitions that every node takes, however small its heap is. */
  public static final int NODE_REPLICAS = 17;

  /** A node with a large heap takes one replica for so many bytes of it. */
  public static final long REPLICA_HEAP_BYTES = 64 * 1_048_576L;

  /** Replicas of data partitions on a node with any heap; each has threads and open files. */
  public static final int MOST_NODE_REPLICAS = 128;

  /** Nodes that the catalogue knows, those that are gone too. */
  public static final int NODES = 1_024;

  /** Peers that are gone and hold nothing, remembered so that they stay gone. */
  public static final int GONE_NODES = 64;

  /** Characters of a node's name, zone or address. */
  public static final int NODE_TEXT_CHARACTERS = 255;

  /** Replicas that a partition may be set to have. */
  public static final int REPLICAS = 7;

  /** Replicas of the catalogue. */
  public static final int CATALOGUE_VOTERS = 5;

  /** Partitions whose replicas are moved at once. */
  public static final int REPLICA_MOVES = 2;

  /** How long a node may be away before its replicas are made anew on other nodes. */
  public static final long NODE_GRACE_MILLIS = 600_000;

  /** Every so often the controller looks at the cluster, and asks each node where it stands. */
  public static final long LOOK_MILLIS = 1_000;

  /** Between two checks of the room for a lost node. Each runs the planner for every node. */
  public static final long SPARE_ROOM_MILLIS = 20_000;

  /** A node that has not answered for so long is away: shorter silence is a busy moment. */
  public static final long NODE_SILENCE_MILLIS = 3_000;

  /** A configured node that was never heard of is registered on its behalf after so long. */
  public static final long UNHEARD_NODE_MILLIS = 30_000;

  /** A step of a move that takes longer is asked for again; it may take as often as it needs. */
  public static final long STEP_MILLIS = 600_000;

  /** The longest pause after failures before a partition's step is tried again. */
  public static final long STEP_PAUSE_MILLIS = 30_000;

  /** Members that are others than recorded are put right after so long: a step may be ending. */
  public static final long REPAIR_MILLIS = 10_000;

  /** Between two questions to removed nodes for what they still hold. */
  public static final long LEFTOVERS_MILLIS = 60_000;

  /**
   * Times that a follower asks for a vote before Ratis' timer does. Two that ask in the same moment
   * promise each other theirs, and neither stands.
   */
  public static final int ELECTION_TRIES = 3;

  /** Leaders are evened out only after so long without an election. */
  public static final long CALM_MILLIS = 10_000;

  /** And only so long after a node went away or came back: it is cold, and the next may follow. */
  public static final long RESTART_MILLIS = 20_000;

  /** A partition whose leader was moved to even out is left alone for so long. */
  public static final long LEADER_REST_MILLIS = 60_000;

  /** How long a node may take to tell another one who it is. */
  public static final int GREET_MILLIS = 1_000;

  /** The founders whose disks a node states to its peers; they must fit into a gRPC header. */
  public static final int STATED_DISKS = 16;

  /** A refusal between peers is logged once in this time, and explains unreadiness for as long. */
  public static final int REFUSAL_SECONDS = 30;

  /** The different refusals that are logged in that time. */
  public static final int LOGGED_REFUSALS = 16;

  /** How long a connection between nodes may be silent before one asks, and wait for the answer. */
  public static final int PEER_SILENCE_SECONDS = 10;

  public static final int PEER_ANSWER_SECONDS = 5;

  /** An entry waits so long at most for the callers that the one before it answered. */
  public static final int EXPECTED_CALLERS_MILLIS = 10;

  /** Calls or answers share a message between nodes up to this size; a larger one goes alone. */
  public static final int BUNDLE_BYTES = 1_048_576;

  /** What may be on its way to another node. Fixed, so that gRPC sends no pings to measure it. */
  public static final int PEER_WINDOW_BYTES = 4 * 1_048_576;

  /**
   * Entries gather so long for the follower that a majority does not need. It is also what callers
   * lose when the other follower stalls.
   */
  public static final int SPARE_FOLLOWER_MILLIS = 20;

  /** While entries follow each other this closely, a delete may wait for the next one. */
  public static final int STEADY_ENTRY_MILLIS = 10;

  /** The shortest wait for the answers of a leader that was silent until another was elected. */
  public static final long SILENT_LEADER_MILLIS = 500;

  /** To count an entry of so many commands and changes is quicker than to wake a thread. */
  public static final int SMALL_ENTRY_PARTS = 32;

  /** Ratis may notice so much later that an append, a read or a hand-over has taken too long. */
  public static final int LATE_TIMEOUT_MILLIS = 100;

  /** A node that stops takes a checkpoint of each log that has grown by so much since its last. */
  public static final long LAST_CHECKPOINT_LOG_BYTES = 4 * 1_048_576;

  /** And waits so long at most for them all; what they lack is replayed at the next start. */
  public static final long LAST_CHECKPOINTS_MILLIS = 3_000;

  /** How long a node may work on one order about a replica; a new one catches up in that time. */
  public static final long ORDER_MILLIS = 600_000;

  /** The wall-clock time from which a restored cluster computes its counters: 2025-01-01. */
  public static final long RESTORE_EPOCH_MILLIS = 1_735_689_600_000L;

  /** A clock further ahead of the epoch is wrong: 60 years, which the 40 bits of an id can hold. */
  public static final long RESTORE_SPAN_MILLIS = 60 * 365 * 86_400_000L;

  /** Message numbers reserved for each second: more than one queue or topic can take. */
  public static final long RESTORE_NUMBERS_PER_SECOND = 4_000_000;

  /** Ids of queues, topics and subscriptions reserved for each second. */
  public static final long RESTORE_IDS_PER_SECOND = 500;

  /** When the clock cannot be used, a restore skips the numbers of this much time: 30 days. */
  public static final long RESTORE_FALLBACK_SECONDS = 30 * 86_400L;

  /** Partitions of a node that are being backed up at once, by whomever. */
  public static final int BACKUP_CALLS = 2 * PARTITIONS;

  /** How long a leader keeps its crossings back for a backup, should nobody end it. */
  public static final long BACKUP_HOLD_MILLIS = 20_000;

  /** Times that a backup begins again because a node went away. */
  public static final int BACKUP_ATTEMPTS = 10;

  /** Backups that one backup set may keep. */
  public static final int BACKUPS_KEPT = 1_000;

  /** Backup sets that a cluster keeps track of. */
  public static final int BACKUP_SETS = 64;

  /** Characters of the location of such a set. */
  public static final int BACKUP_LOCATION_CHARACTERS = 1_024;

  /**
   * If the ids of queues and topics have advanced further since a backup, a restore has moved them.
   */
  public static final long IDS_BETWEEN_BACKUPS = 1_000_000;

  /** Bytes of one object of a backup in a bucket. */
  public static final int BACKUP_PIECE_BYTES = 8 * 1_048_576;

  /** Each backup adds a file for a segment that has grown. With more, it is copied as one again. */
  public static final int BACKUP_SEGMENT_PARTS = 64;

  /**
   * For so long a dead letter on its way holds receivers up; then it holds nobody, and keeps
   * nothing of them.
   */
  public static final long DEAD_LETTER_WAIT_MILLIS = 1_000;

  /** How long the settling of an outbox waits for an entry that is made anyway. */
  public static final long SETTLE_MILLIS = 100;

  /** Bytes of a relay's call that are put together without a change of threads. */
  public static final int QUICK_CALL_BYTES = 262_144;

  /** Subscribers of a topic without filters that are matched on the caller's thread. */
  public static final int QUICK_MATCH_SUBSCRIBERS = 32;

  /** The same for the bytes of the message. */
  public static final int QUICK_MATCH_BYTES = 8_192;

  /** Threads of a node on which services read rows, apart from those that serve queues. */
  public static final int SCAN_THREADS = 2;

  /** Reads that may wait for those threads; further ones are refused. */
  public static final int WAITING_SCANS = 1_024;

  private ClusterLimits() {}
}
