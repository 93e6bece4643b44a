package io.tern.state;

import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.RetryBackoff;
import java.util.Optional;

/**
 * Every way in which a decision depends on the feature level. Rules ask the questions here, and
 * name no level. No node serves below {@link FeatureLevel#OLDEST_SERVED}, but an old log must be
 * replayed exactly as its release decided it, so no answer for a released level may change.
 */
public record RuleSet(int level) {
  private static final int UNLIMITED = Integer.MAX_VALUE;

  // Commands that were refused.

  /** The level that a command of the catalogue needs, if this one is lower. */
  public Optional<FeatureLevel> lackedBy(Command command) {
    Optional<FeatureLevel> needed =
        switch (command) {
          case MembershipCommand.AddPartitions add when add.automatic() ->
              Optional.of(FeatureLevel.AUTOMATIC_PARTITIONS);
          case MembershipCommand.AddPartitions _, MembershipCommand.RecordPlacement _ ->
              Optional.of(FeatureLevel.MOVING_REPLICAS);
          case LayoutCommand _ -> Optional.of(FeatureLevel.MOVING_QUEUES);
          case ControlCommand _ -> Optional.of(FeatureLevel.QUEUE_CONTROLS);
          case TopicDefinitionCommand.SealSecret _ -> Optional.of(FeatureLevel.ACCESS);
          case TopicDefinitionCommand.ChangeResources _ -> Optional.of(FeatureLevel.IAM);
          case TopicDefinitionCommand.PutResource put -> levelOf(put.key().kind());
          case Command _ -> Optional.empty();
        };
    return needed.filter(each -> !has(each));
  }

  private static Optional<FeatureLevel> levelOf(ResourceKind kind) {
    return switch (kind) {
      case PLATFORM_APPLICATION,
          PLATFORM_ENDPOINT,
          SMS_ATTRIBUTES,
          OPTED_OUT_NUMBER,
          SANDBOX_NUMBER ->
          Optional.empty();
      case ACCESS_SETTINGS,
          USER,
          ACCESS_KEY,
          GROUP,
          ROLE,
          ACCESS_POLICY,
          IDENTITY_PROVIDER,
          ACCOUNT,
          CLUSTER_KEY ->
          Optional.of(FeatureLevel.ACCESS);
      case SERVICE_DEFINITION -> Optional.of(FeatureLevel.SERVICES);
      case BACKUP_RECORD -> Optional.of(FeatureLevel.BACKUP_RECORD);
      case BUSY_PARTITIONS -> Optional.of(FeatureLevel.PLACEMENT_BY_LOAD);
      case ENDPOINT_EVENT -> Optional.of(FeatureLevel.ENDPOINT_EVENTS);
      case LOG_READER -> Optional.of(FeatureLevel.LOG_READERS);
    };
  }

  public boolean movesSegmentsToTiers() {
    return has(FeatureLevel.TIERED_STORAGE);
  }

  // Caps from the time when the index was in the heap.

  /** The delayed messages of one queue. */
  public int mostDelayed() {
    return hasBoundedSteps() ? UNLIMITED : 1_000_000;
  }

  public long mostFifoMessages() {
    return hasBoundedSteps() ? Long.MAX_VALUE : 20_000_000;
  }

  /** The deduplication IDs of one queue or topic. */
  public int mostRememberedSends() {
    return hasBoundedSteps() ? UNLIMITED : 4_000_000;
  }

  /** The receive attempts of one queue. Beyond so many, the oldest are forgotten. */
  public int mostReceiveAttempts() {
    return recordsSizes() ? UNLIMITED : 10_000;
  }

  // Steps.

  /** Whether one entry does only a part of the work that time causes. */
  public boolean hasBoundedSteps() {
    return has(FeatureLevel.INDEX_ROWS);
  }

  /** The messages that expire or become visible in one step. */
  public int stepMessages() {
    return hasBoundedSteps() ? IndexLimits.STEP_MESSAGES : UNLIMITED;
  }

  /** The part of a step of expiry that each of so many queues gets. */
  public int stepShare(int queues) {
    return hasBoundedSteps()
        ? IndexLimits.STEP_MESSAGES / Math.clamp(queues, 1, IndexLimits.STEP_QUEUES)
        : UNLIMITED;
  }

  /** The deduplication IDs that one step forgets. */
  public int stepSends() {
    return hasBoundedSteps() ? IndexLimits.STEP_SENDS : UNLIMITED;
  }

  // Queues and topics.

  /** Whether a full outbox takes messages in transit, which keep their bodies and ages. */
  public boolean keepsMessagesInTransit() {
    return has(FeatureLevel.KEPT_ON_THE_WAY);
  }

  public boolean deletesWithEarlierReceipts() {
    return has(FeatureLevel.OLD_RECEIPTS);
  }

  /** Whether the sizes of new messages are known, and the references to new bodies counted. */
  public boolean recordsSizes() {
    return has(FeatureLevel.MESSAGE_SIZES);
  }

  /** Whether moves count against a budget of bytes, and dead letters can wait for it. */
  public boolean boundsMoves() {
    return has(FeatureLevel.BOUNDED_MOVES);
  }

  /** Whether a queue's settings give its limit of messages in flight. */
  public boolean hasOwnInFlightLimits() {
    return has(FeatureLevel.BOUNDED_MOVES);
  }

  // The catalogue.

  public boolean comparesDefinitionIds() {
    return has(FeatureLevel.STREAMS);
  }

  /** Whether subscriptions can join lists, and platform endpoints are stored in rows. */
  public boolean hasSubscriberLists() {
    return has(FeatureLevel.SUBSCRIBER_LISTS);
  }

  public boolean hasListsByApplication() {
    return has(FeatureLevel.DESTINATIONS);
  }

  public boolean recordsEndpointEvents() {
    return has(FeatureLevel.ENDPOINT_EVENTS);
  }

  public boolean limitsAllEndpointEvents() {
    return has(FeatureLevel.BOUNDED_MOVES);
  }

  /** Whether the catalogue records if the number of partitions follows the nodes. */
  public boolean recordsPartitionChoice() {
    return has(FeatureLevel.AUTOMATIC_PARTITIONS);
  }

  /**
   * Whether new queues and topics share few partitions, unless an operator has fixed their number.
   */
  public boolean packsQueues() {
    return has(FeatureLevel.MOVING_QUEUES);
  }

  /** Whether the tag of {@link RetryBackoff} has an effect. */
  public boolean backsOffRetries() {
    return has(FeatureLevel.QUEUE_CONTROLS);
  }

  /** Whether an account's maximum number of resources has an effect. */
  public boolean limitsResourcesOfAccounts() {
    return has(FeatureLevel.ACCOUNTS);
  }

  public boolean recordsQueueRegions() {
    return has(FeatureLevel.SAFE_DEFAULTS);
  }

  /** Whether the removal of a node is refused when a node that it counts on is gone. */
  public boolean checksStayingNodes() {
    return has(FeatureLevel.BOUNDED_MOVES);
  }

  // Services.

  /** Whether streams store the retention clock, and expire by it alone. */
  public boolean hasStreamClock() {
    return has(FeatureLevel.STREAM_CLOCK);
  }

  /** Whether metrics that alarms watch have higher limits. */
  public boolean prefersWatchedSeries() {
    return has(FeatureLevel.WATCHED_SERIES);
  }

  /** Whether an owner's share of the room for deliveries shrinks with that room. */
  public boolean hasShrinkingDeliveryShares() {
    return has(FeatureLevel.DELIVERY_SHARES);
  }

  private boolean has(FeatureLevel feature) {
    return feature.in(level);
  }
}
