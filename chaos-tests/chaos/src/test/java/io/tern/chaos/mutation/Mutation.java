package io.tern.chaos.mutation;

import java.util.List;

/** A bug that a checker must find. Each names the words of the product that it changes. */
public enum Mutation {
  /** A replica refuses entries while its log's folder has a file named poison. */
  REFUSED_ENTRIES(
      List.of(
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/raft/transport/PeersOnly.java",
              "if (!(request instanceof InstallSnapshotRequestProto)) {",
              """
              var to = replicas.apply(ProtoUtils.toRaftGroupId(head.getRaftGroupId()));
              if (request instanceof AppendEntriesRequestProto append
                  && append.getEntriesCount() > 0
                  && to != null
                  && new java.io.File(to.getRaftStorage().getStorageDir().getCurrentDir(), "poison")
                      .exists()) {
                return "planted";
              }
              if (!(request instanceof InstallSnapshotRequestProto)) {
              """))),

  /**
   * After a start from a checkpoint nothing is remembered of the last five minutes' sends; and
   * checkpoints come so often that a short run has some.
   */
  DEDUPLICATION_NOT_IN_CHECKPOINTS(
      List.of(
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/raft/RaftMaintenance.java",
              "checkpointIsDue(threshold(partition), intervalOver)",
              "checkpointIsDue(32_768, intervalOver)"),
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/queue/RememberedSends.java",
              "byNumber.read(in);",
              "byNumber.read(in); byNumber.clear();"))),

  /**
   * What a relay brings is taken whatever was taken before; and outboxes are settled so late that a
   * new leader always has something to bring again.
   */
  INBOX_WITHOUT_NUMBERS(
      List.of(
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/partition/OutboxRelay.java",
              "settle(new Command.SettleOutbox(destination, upTo));",
              "alarm.after(settleMillis == 0 ? 0 : 3_000, () -> settle(new Command.SettleOutbox(destination, upTo)));"),
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/crossing/Inbox.java",
              "if (previous > taken) {",
              "if (previous < 0) {"),
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/crossing/Inbox.java",
              "if (entry.number() == last + 1) {",
              "if (entry.number() >= 0) {"))),

  /** A closed part is cleared when it has only delayed messages and messages in flight. */
  CLOSED_PARTS_CLEARED(
      List.of(
          new Edit(
              "broker-server/services/sqs/src/main/java/io/tern/node/queues/PartUpkeep.java",
              "} else if (state == PartState.CLOSED && gauge.isEmpty()) {",
              """
              } else if (state == PartState.CLOSED && !gauge.isEmpty() && gauge.visible() == 0) {
                node.router().send(part.partition(), new Command.PurgeQueue(part.queue(), 0));
              } else if (state == PartState.CLOSED && gauge.isEmpty()) {
              """))),

  /** A broadcast also goes to those who subscribed after its publish. */
  BROADCASTS_REACH_LATECOMERS(
      List.of(
          new Edit(
              "broker-server/services/sns/src/main/java/io/tern/node/delivery/BroadcastStep.java",
              "SubscriptionId.listed(message.content().getListVersion())",
              "SubscriptionId.listed(message.content().getListVersion() + 1_000)"),
          new Edit(
              "broker-server/services/sns/src/main/java/io/tern/node/delivery/BroadcastStep.java",
              "member.sinceVersion() >",
              "0 >"))),

  /** A closed shard reports its end at once, without the records that the reader still lacks. */
  CLOSED_SHARDS_END_EARLY(
      List.of(
          new Edit(
              "broker-server/services/kinesis/src/main/java/io/tern/node/shards/ShardReader.java",
              "|| end.getStoredBytes() == 0",
              "|| end.getStoredBytes() == 0 || !Shards.isOpen(stream, request.getShard())"))),

  /** Writes that reach the leader together all check their conditions against the old item. */
  CONDITIONS_NOT_ATOMIC(
      List.of(
          new Edit(
              "broker-server/services/dynamodb/src/main/java/io/tern/node/tables/Sequencer.java",
              "batch.add(evaluate(taken.getLast(), store));",
              "store.rollBack(0); batch.add(evaluate(taken.getLast(), store));"))),

  /** An error document counts as a success if it comes with the status 200 and no header. */
  EMULATED_ERRORS_SUCCEED(
      List.of(
          new Edit(
              "broker-server/common/src/main/java/io/tern/node/outbound/FunctionResponses.java",
              "if (found.size() > 1",
              "if (found.size() > ERROR_MEMBERS.size()"))),
  /** Records expire by the wall clock, and readers skip them without counting. */
  SILENT_EXPIRY(
      List.of(
          new Edit(
              "broker-server/services/kinesis/src/main/java/io/tern/node/streams/ShardLeader.java",
              "Shards.horizonMillis(state, clockMillis())",
              "Shards.horizonMillis(state, term.ports().clock().wallMillis())"),
          new Edit(
              "broker-server/services/kinesis/src/main/java/io/tern/node/readers/Stats.java",
              "position.getExpiredRecords() + counts.getExpiredRecords()",
              "0"))),

  /** Timers are due two seconds too early. */
  TIMERS_FIRE_EARLY(
      List.of(
          new Edit(
              "broker-server/services/timers/src/main/java/io/tern/node/timerstore/TimerKeys.java",
              "Math.max(0, dueMillis)",
              "Math.max(0, name.isEmpty() ? dueMillis : dueMillis - 2_000)"))),

  /** A node that is stuck neither hands over nor exits. */
  STUCK_LEADER_STAYS(
      List.of(
          new Edit(
              "broker-server/cluster/src/main/java/io/tern/node/health/Watchdog.java",
              "if (replica.leads() &&",
              "if (false &&"),
          new Edit(
              "broker-server/cluster/src/main/java/io/tern/node/health/Watchdog.java",
              "ports.fatal().accept(new NodeStuck(problem));",
              ""))),

  /** A leader passes a barrier without asking whether it still leads. */
  BARRIER_WITHOUT_MAJORITY(
      List.of(
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/raft/workarounds/LeadershipCheck.java",
              "rounds.pass().copy()",
              "CompletableFuture.<Void>completedFuture(null)"))),

  /** No bug but the version after this one: it knows one more gate. */
  NEXT_VERSION(
      List.of(
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/FeatureLevel.java",
              "private final int level;",
              "private static final int KNOWN_TO_COME = 1;\n  private final int level;"),
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/FeatureLevel.java",
              "    return newest;",
              "    return newest + KNOWN_TO_COME;"))),

  /**
   * Not a bug: a new leader skips 15 minutes, which ends all delays and deduplication intervals.
   */
  SKIPPED_TIME(
      List.of(
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/partition/EntryClock.java",
              "= lastQueueMillis;",
              "= lastQueueMillis + 900_000;"))),

  /** Not a bug either: ten minutes pass with each entry. */
  RACING_TIME(
      List.of(
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/partition/EntryClock.java",
              "final long firstQueueMillis;",
              "volatile long firstQueueMillis;"),
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/partition/EntryClock.java",
              "return new EntryTime(",
              "firstQueueMillis += 600_000; return new EntryTime("))),

  /** Not a bug: each request for a move takes one step of it, so a test can stop after any. */
  ONE_STEP_OF_A_MOVE(
      List.of(
          new Edit(
              "broker-server/cluster/src/main/java/io/tern/node/cluster/QueueMover.java",
              "return step(command, QueueMoveLimits.STEP_TRIES);",
              """
              return sender.send(PartitionId.CATALOGUE, command)
                  .thenApply(r -> r instanceof Reply.DefinitionTaken ? new Reply.Done() : r);
              """))),

  /** Not a bug: the apply thread sleeps 20 ms for each send, so a light load saturates it. */
  SLOW_SENDS(
      List.of(
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/EntryRunner.java",
              "replies.add(decision.reply());",
              """
              replies.add(decision.reply());
              if (command instanceof Command.SendMessage) {
                java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
              }
              """))),

  /** Leases run on the leader's wall clock, wherever it jumps. */
  CLOCK_NOT_CLAMPED(
      List.of(
          new Edit(
              "broker-server/runtime/src/main/java/io/tern/node/partition/EntryClock.java",
              "return firstQueueMillis + TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - firstNanos);",
              "return clock.wallMillis() + 0 * (firstQueueMillis + TimeUnit.NANOSECONDS.toMillis(firstNanos));"),
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/ClockRules.java",
              "Math.max(last.queueMillis(), time.queueMillis())",
              "time.queueMillis()"),
          // Otherwise the node that notices ends, before anybody sees a lease that is over too
          // early.
          new Edit(
              "storage/state-machine/src/main/java/io/tern/state/ClockRules.java",
              "Math.clamp(time.wallMillis() - unslewed, -allowed, allowed)",
              "Math.clamp(time.wallMillis() - unslewed, -Math.abs(allowed), Math.abs(allowed))")));

  /**
   * @param source from the root of the repository
   * @param original must be there exactly once
   */
  record Edit(String source, String original, String mutant) {}

  @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
  private final List<Edit> edits;

  Mutation(List<Edit> edits) {
    this.edits = edits;
  }

  List<Edit> edits() {
    return edits;
  }
}
