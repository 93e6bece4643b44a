package io.tern.state.limits;

/** The limits of the index of messages. */
public final class IndexLimits {
  /**
   * Messages that expire or become visible in one step. Replicas must agree, so a change needs a
   * level.
   */
  public static final int STEP_MESSAGES = 1_000;

  /**
   * Up to so many large queues share a step of expiry; each costs range deletes. A change needs a
   * level too.
   */
  public static final int STEP_QUEUES = 8;

  /** Deduplication IDs that a queue or topic forgets in one step. A change needs a level too. */
  public static final int STEP_SENDS = 16_000;

  /** Bodies that one step frees behind one that is still needed. A change needs a level too. */
  public static final int STEP_BODIES = 4_000;

  /** The entries of one page. */
  public static final int PAGE_ENTRIES = 64;

  /** The receive attempts of one page. */
  public static final int PAGE_ATTEMPTS = 8;

  /** The heap of a partition's changed rows, which a checkpoint has to write. */
  public static final long DIRTY_BYTES = 1 << 20;

  /** Towards the next checkpoint, each change and each access to a row counts as so much log. */
  public static final int REPLAY_WEIGHT_BYTES = 256;

  private IndexLimits() {}
}
