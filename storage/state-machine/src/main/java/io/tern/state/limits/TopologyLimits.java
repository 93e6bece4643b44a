package io.tern.state.limits;

/** What bounds a look at topics, their subscriptions, and what feeds what. */
public final class TopologyLimits {
  /** Subscriptions that a dry run names; the others are counted. Promised to callers. */
  public static final int VERDICTS = 200;

  /** Topics, queues and endpoints in one topology; promised to callers. */
  public static final int PLACES = 600;

  /** Links between them; promised to callers. */
  public static final int LINKS = 1_200;

  /** Links from a place to the farthest one that is shown with it; promised to callers. */
  public static final int HOPS = 10;

  /** The same if the caller does not choose. */
  public static final int USUAL_HOPS = 2;

  /** Definitions that are looked at for one topology, those that the caller may not see too. */
  public static final int LOOKED_AT = 20_000;

  /** Topics whose traffic a node counts at a time; the figures of others are not known. */
  public static final int COUNTED_TOPICS = 10_000;

  /** Filter policies whose words a node remembers. */
  public static final int WORDED_FILTERS = 4 * LINKS;

  /** Characters that are kept of what was said about a failed delivery. */
  public static final int FAILURE_CHARACTERS = 200;

  /** Recipients whose last failure a node remembers, of all topics together. */
  public static final int FAILED_RECIPIENTS = 10_000;

  /** Those that a topic's page lists. */
  public static final int FAILED_RECIPIENTS_SHOWN = 20;

  /** How long a look waits for another node before it answers with what it has. */
  public static final long PATIENCE_MILLIS = 500;

  /** Steps of looks that wait for a thread; more are refused, and may be tried again. */
  public static final int WAITING_STEPS = 128;

  private TopologyLimits() {}
}
