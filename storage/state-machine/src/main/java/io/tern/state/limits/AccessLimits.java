package io.tern.state.limits;

/** The numbers of signatures, policies and roles, beside {@link Limits}. */
public final class AccessLimits {

  /** How far the clock of a caller may be from ours, in both directions. */
  public static final int SIGNATURE_SKEW_SECONDS = 900;

  /** How long a presigned URL may be used. */
  public static final int PRESIGNED_SECONDS = 604_800;

  /** Characters of an Authorization header; the names of the signed headers are most of it. */
  public static final int SIGNATURE_CHARACTERS = 16_384;

  /** Keys for a day, a region and a service that are remembered, so that none is derived twice. */
  public static final int SCOPED_KEYS = 10_000;

  /** Lists of signed headers that are remembered; each SDK has a few. */
  public static final int HEADER_LISTS = 100;

  /** Characters of a policy that is read; a topic's is the longest that callers may set. */
  public static final int POLICY_CHARACTERS = 61_440;

  /**
   * Characters of a value that a policy compares; a longer one allows nothing and forbids. An ARN,
   * an address on the web and what a client says of itself are all shorter.
   */
  public static final int COMPARED_CHARACTERS = 2_048;

  /** How long the credentials of a role may last, and do when nobody says. */
  public static final int SHORTEST_SESSION_SECONDS = 900;

  public static final int USUAL_SESSION_SECONDS = 3_600;

  public static final int LONGEST_SESSION_SECONDS = 43_200;

  /** The longest session from GetSessionToken. The root user gets an hour at most. */
  public static final int KEY_SESSION_SECONDS = 129_600;

  /** The longest session of somebody who is in a role already. */
  public static final int CHAINED_SESSION_SECONDS = 3_600;

  /** Characters of a policy that narrows one session. */
  public static final int SESSION_POLICY_CHARACTERS = 2_048;

  /** Characters of what somebody calls his time in a role, and himself in it. */
  public static final int SESSION_NAME_CHARACTERS = 64;

  /** How far the clock of an identity provider may be from ours. */
  public static final int TOKEN_SKEW_SECONDS = 60;

  /** How often the keys of an identity provider are fetched at most. */
  public static final long KEY_SET_PAUSE_MILLIS = 60_000;

  /** Identity providers of a cluster. */
  public static final int IDENTITY_PROVIDERS = 100;

  /** Characters of a web identity token. */
  public static final int WEB_TOKEN_CHARACTERS = 20_000;

  /** Wrong signatures of a key from an address in a second, after which none is looked at. */
  public static final int WRONG_SIGNATURES = 10;

  /** Keys, each from an address, whose wrong signatures are counted. */
  public static final int WATCHED_CALLERS = 10_000;

  /** Refusals that are remembered so that the log tells each once in a while. */
  public static final int TOLD_REFUSALS = 10_000;

  /**
   * How long the same refusal is not told again: in a closed cluster, and in one that only logs.
   */
  public static final long REFUSAL_PAUSE_MILLIS = 1_000;

  public static final long WOULD_REFUSE_PAUSE_MILLIS = 600_000;

  /** Generations of data keys of a cluster: one a day for eleven years. */
  public static final int DATA_KEYS = 4_096;

  /** Earlier master keys whose names a cluster remembers, and that a node reports. */
  public static final int EARLIER_MASTER_KEYS = 64;

  /** Keys of hours that a node keeps derived. */
  public static final int HOUR_KEYS = 512;

  /** Bytes of a file with master keys or a token, and of an answer of a key service. */
  public static final int MASTER_KEY_TEXT_BYTES = 65_536;

  /** How long a key service may take for an answer. */
  public static final int KEY_SERVICE_MILLIS = 10_000;

  /** Calls about the keys that may wait on a node. */
  public static final int KEY_CALLS = 64;

  /** How long a rotation waits for an earlier change of the keys before it is refused. */
  public static final int ROTATION_WAIT_SECONDS = 10;

  /** Secrets of the time before the master key that are sealed in one step. */
  public static final int SECRETS_AT_ONCE = 64;

  /** Characters of the policies of queues and topics that are kept ready to be asked. */
  public static final int READY_POLICY_CHARACTERS = 4_194_304;

  /** What was allowed lately, and is not put to the policies again. */
  public static final int RECENT_GRANTS = 1_024;

  /** Characters of a resource's ARN and policy in one of those; longer ones are asked each time. */
  public static final int GRANT_CHARACTERS = 2_048;

  /** Users, groups, keys, roles, policies, providers and accounts of a cluster, all together. */
  public static final int ACCESS_OBJECTS = 100_000;

  /** Changes through the IAM API that may wait on one node; more are throttled. */
  public static final int WAITING_TRANSACTIONS = 256;

  /** How long such a change may wait for its turn, and be repeated, before it is throttled. */
  public static final long TRANSACTION_MILLIS = 20_000;

  /** Characters of all objects that one such change writes; it must fit into a log entry. */
  public static final int TRANSACTION_CHARACTERS = 500_000;

  /** Characters of a name of one of them. */
  public static final int ACCESS_NAME_CHARACTERS = 128;

  /** Characters of a secret that nobody finds by trying: its signatures are always looked at. */
  public static final int STRONG_SECRET_CHARACTERS = 16;

  /** Declared policies that may narrow one session. */
  public static final int SESSION_POLICIES = 10;

  /** Roles, and the key or provider before them, whose withdrawal ends a chained session. */
  public static final int SESSION_SOURCES = 10;

  /** The longest claim of a web identity token that its session keeps. */
  public static final int SESSION_CLAIM_CHARACTERS = 255;

  /** Requests with unknown credentials that may wait for the node to catch up; more get 503. */
  public static final int CREDENTIAL_WAITERS = 256;

  /** The pause between two barriers that a node passes for unknown credentials. */
  public static final long CREDENTIAL_BARRIER_PAUSE_MILLIS = 10;

  /** How often streams, backups and waiting polls are checked for withdrawn access. */
  public static final long RECHECK_MILLIS = 500;

  /** Characters of the session tokens that are kept opened. */
  public static final int READY_TOKEN_CHARACTERS = 2_097_152;

  /** How often the cached tokens and signing keys of sessions are cleared. */
  public static final long SESSION_CACHE_SECONDS = 300;

  /** How long fetched keys of an identity provider count, which may withdraw one. */
  public static final long KEY_SET_MILLIS = 3_600_000;

  /** The greatest age of keys that stand in for an identity provider that does not answer. */
  public static final long KEY_SET_OUTAGE_MILLIS = 21_600_000;

  /** How long an identity provider that did not answer is left alone. */
  public static final long KEY_SET_RETRY_MILLIS = 2_000;

  /** How exactly the cluster knows when a key was used last. */
  public static final int KEY_USE_SECONDS = 600;

  /** Uses of keys that a node tells the catalogue in a second. */
  public static final int KEY_USES = 64;

  /** Characters of a name in a refusal that is told and remembered. */
  public static final int TOLD_CHARACTERS = 400;

  /** Failed sign-ins to the console with one key, after which a node looks at no more. */
  public static final int WRONG_SIGN_INS = 5;

  /** How long they count, from the first. */
  public static final long WRONG_SIGN_IN_MILLIS = 60_000;

  /** Beyond so many throttled calls of an account, a node delays its refusals. */
  public static final int REFUSALS_PER_SECOND = 200;

  /** The same for the bytes of those calls. */
  public static final int REFUSED_BYTES_PER_SECOND = 2 << 20;

  /** How long such a refusal waits, so that a client without backoff slows down. */
  public static final int FLOOD_DELAY_MILLIS = 1_000;

  /** How often the audit trail repeats that an operator works in another account. */
  public static final int GUEST_AUDIT_MILLIS = 600_000;

  /** How often a node adds the calls that it has answered to the accounts' counters. */
  public static final int USAGE_MILLIS = 1_000;

  /**
   * The accounts whose counters are kept. Beyond it, the one that was idle longest is forgotten.
   */
  public static final int COUNTED_ACCOUNTS = 20_000;

  /** The accounts that have series of their own, and the most that one command or page has. */
  public static final int METERED_ACCOUNTS = 1_000;

  private AccessLimits() {}
}
