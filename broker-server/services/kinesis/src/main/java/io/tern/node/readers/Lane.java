package io.tern.node.readers;

import io.tern.node.api.Failures;
import io.tern.node.config.RandomIds;
import io.tern.node.kinesis.ShardIds;
import io.tern.node.memory.DeliveryHealth;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.outbound.Quotes;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.RecordReader;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.BatchRange;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardState;
import io.tern.protocols.TernException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reader in one shard, on a virtual thread of the shard's leader. It finds a batch, commits its
 * range and id, has it delivered, and commits the position after it. So it may be stopped between
 * any two steps: the next lane continues with the same batch.
 */
final class Lane {
  private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

  private final LanePorts ports;
  private final ShardDefinition shard;
  private final ReaderPosition initial;
  private final LaneBacklog backlog;
  private final ConnectorHealth status;
  private final DeliveryHealth health = new DeliveryHealth();
  private final Thread thread =
      Thread.ofVirtual()
          .name("reader")
          .uncaughtExceptionHandler((_, fault) -> crashed(fault))
          .unstarted(this::run);
  private final Semaphore readerChanged = new Semaphore(0);
  private volatile Reader reader;
  private volatile ReaderPosition position;
  private volatile boolean isStopped;

  /** The oldest waiting record by the retention clock, as {@link #skipExpired} last found it. */
  private long oldestMillis = Long.MIN_VALUE;

  /** An earlier lane's command has come between. This one continues from what is stored. */
  static final class Superseded extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /**
   * @param initial where the reader begins, with revision 0
   * @param stored null if the reader has no position in the shard yet
   */
  Lane(
      LanePorts ports,
      Reader reader,
      ShardDefinition shard,
      ReaderPosition initial,
      @Nullable ReaderPosition stored) {
    this.ports = ports;
    this.reader = reader;
    this.shard = shard;
    this.initial = initial;
    this.backlog = new LaneBacklog(ports);
    this.status = new ConnectorHealth(ports.clock(), _ -> {});
    this.position = stored == null ? initial : stored;
    if (position.getBatch().getFailures() > 0) {
      health.failed();
      status.failed("An earlier attempt at the current batch has failed.");
    }
  }

  void start() {
    if (!position.getFinished()) {
      thread.start();
    }
  }

  void stop() {
    isStopped = true;
    thread.interrupt();
  }

  Reader reader() {
    return reader;
  }

  void follow(Reader newest) {
    if (!newest.equals(reader)) {
      reader = newest;
      readerChanged.release();
    }
  }

  ReaderPosition position() {
    return position;
  }

  ConnectorHealth status() {
    return status;
  }

  /** Counts what was waiting when the stream was deleted. */
  void discardBacklog(ShardState last) {
    stop();
    long records = stats(last).getRecordsBehind();
    if (records > 0) {
      reader.connector().logDiscarded(records, source(), "were deleted with their stream");
      ports.count(ReaderStats.newBuilder().setExpiredRecords(records).build());
    }
  }

  private String source() {
    return (reader.deletesDelivered() ? "direct-put" : reader.stream().arn())
        + "/"
        + ShardIds.of(shard.getIndex());
  }

  private void warn(String event, String problem) {
    reader
        .connector()
        .warn(event, reader.logFields() + " shard=" + ShardIds.of(shard.getIndex()), problem);
  }

  /** The records below this number are done. */
  long doneNumber() {
    return position.getNext().getNumber();
  }

  void measureGap(ShardState end) throws InterruptedException {
    if (backlog.mayHaveGap(position, end)) {
      backlog.measureGap(position, end);
    }
  }

  ReaderStats stats(ShardState end) {
    return backlog.stats(status.stats(), position, end);
  }

  /** A record may be the cause, so ending the process would end one node after the other. */
  private void crashed(Throwable fault) {
    LOG.error("a reader has stopped connector={}", reader.connector().name(), fault);
    status.failed("The reader of a shard has stopped after an internal error. See the node's log.");
  }

  private void run() {
    try {
      while (!isStopped && !position.getFinished()) {
        step();
      }
    } catch (InterruptedException _) {
      LOG.debug("a reader of stream {} has been stopped", reader.stream().arn());
    }
  }

  private void step() throws InterruptedException {
    try {
      if (position.getRevision() == 0 && !ports.areParentsFinished()) {
        if (doneNumber() == 0) {
          // Fixes where it begins, so that what expires while it waits is counted later.
          skipTo(peek());
        }
        Thread.sleep(ReaderLimits.ASK_MILLIS);
      } else if (position.hasBatch() && hasExpired()) {
        BatchRange range = position.getBatch();
        finishBatch(
            ReaderStats.newBuilder()
                .setExpiredRecords(range.getRecords() - range.getCountedRecords())
                .build());
      } else if (!mayDeliver()) {
        skipExpired();
        Thread.sleep(reader.isEnabled() ? ReaderLimits.ASK_MILLIS : ReaderLimits.UPKEEP_MILLIS);
      } else if (position.hasBatch()) {
        new Attempt(this, ports, shard, health).run();
      } else {
        gather();
      }
    } catch (Superseded _) {
      LOG.debug("a reader of stream {} has found a newer position", reader.stream().arn());
    } catch (RuntimeException failure) {
      status.failed(problemOf(failure));
      Thread.sleep(ReaderLimits.ASK_MILLIS);
    }
  }

  /** Whether the reader is enabled and has access. A refusal is shown, and logged once. */
  boolean mayDeliver() {
    String now = reader.isEnabled() ? reader.refusal().orElse("") : "";
    if (status.refused(now)) {
      warn("a connector waits for access", now);
    }
    return reader.isEnabled() && now.isEmpty();
  }

  /** Finds the oldest waiting record, without waiting for one. */
  private Gathering peek() throws InterruptedException {
    Gathering first = new Gathering(position.getNext());
    first.add(ports.read(first.end(), new RecordReader.Amount(1, 1, 0)), reader.buffering());
    return first;
  }

  /** Keeps count of what expires while the reader does not deliver. */
  private void skipExpired() throws InterruptedException {
    if (!position.hasBatch() && oldestMillis < ports.horizonMillis()) {
      Gathering first = peek();
      skipTo(first);
      oldestMillis = first.isEmpty() ? Long.MIN_VALUE : first.range().getFirstClockMillis();
      if (first.isShardOver()) {
        finishShard();
      }
    }
  }

  private void gather() throws InterruptedException {
    Gathering batch = new Gathering(position.getNext());
    while (mayDeliver()) {
      // Taken before the read, so that the batch has all that arrived within its interval.
      long ageMillis = batch.isEmpty() ? 0 : backlog.ageMillis(batch.range());
      boolean isIdle = read(batch);
      // The reader may have changed while the read waited.
      Reader revision = reader;
      status.recovered();
      skipTo(batch);
      if (batch.isDue(revision.buffering(), ageMillis)) {
        commit(
            position.toBuilder()
                .setBatch(
                    batch.range(RandomIds.next(), revision.version(), ports.clock().wallMillis())));
        return;
      }
      if (batch.isShardOver()) {
        finishShard();
        return;
      }
      if (isIdle && !batch.isDue(revision.buffering(), backlog.ageMillis(batch.range()))) {
        Thread.sleep(ReaderLimits.FILL_MILLIS);
      }
    }
  }

  /** Adds the next page to the batch, and returns whether there is nothing more to read for now. */
  private boolean read(Gathering batch) throws InterruptedException {
    RecordPage page =
        ports.read(batch.end(), batch.amount(reader.buffering(), backlog.ageMillis(batch.range())));
    batch.add(page, reader.buffering());
    return page.caughtUp() || page.records().isEmpty();
  }

  /** Moves to the start of a batch. Every record on the way has expired, and is counted. */
  private void skipTo(Gathering batch) throws InterruptedException {
    backlog.gathered(batch.range());
    long from = doneNumber();
    long to = Math.max(1, batch.start().getNumber());
    // A reader that starts at a time is owed nothing until it has found its first record.
    if (to <= from || (from == 0 && batch.isEmpty() && batch.start().getFromMillis() > 0)) {
      return;
    }
    long expired = from == 0 ? 0 : ports.recordsBetween(from, to);
    ReaderPosition.Builder next =
        position.toBuilder().setNext(batch.start().toBuilder().setNumber(to));
    if (expired == 0) {
      position = next.build();
    } else {
      commit(next, ReaderStats.newBuilder().setExpiredRecords(expired).build());
    }
  }

  private void finishShard() throws InterruptedException {
    commit(position.toBuilder().setFinished(true));
  }

  /** Commits the position after the current batch. */
  void finishBatch(ReaderStats counts) throws InterruptedException {

    ReaderPosition.Builder next =
        position.toBuilder().clearBatch().setNext(position.getBatch().getEnd());
    oldestMillis = Long.MIN_VALUE;
    commit(
        counts.getDeliveredRecords() > 0
            ? next.setLastDeliveryMillis(ports.clock().wallMillis())
            : next,
        counts);
  }

  /** Whether all records of the current batch have expired. */
  boolean hasExpired() throws InterruptedException {
    BatchRange range = position.getBatch();
    return range.getLastClockMillis() < ports.horizonMillis()
        && (range.getLastClockMillis() != 0
            || peek().start().getNumber() >= range.getEnd().getNumber());
  }

  /** Counts a failed attempt, and pauses unless the reader has changed since that revision. */
  void failed(Reader revision, String problem, long pauseMillis) throws InterruptedException {
    if (!status.stats().getFailing() && !isStopped) {
      warn(
          "a batch of records could not be delivered and will be retried", Quotes.removed(problem));
    }
    status.failed(problem);
    BatchRange range = position.getBatch();
    commit(
        position.toBuilder().setBatch(range.toBuilder().setFailures(range.getFailures() + 1)),
        ReaderStats.newBuilder().setFailedAttempts(1).build());
    readerChanged.drainPermits();
    if (revision.equals(reader)) {
      var _ = readerChanged.tryAcquire(pauseMillis, TimeUnit.MILLISECONDS);
    }
  }

  /** Counts are committed with the position, so a failover neither loses nor repeats any. */
  void commit(ReaderPosition.Builder next, ReaderStats counts) throws InterruptedException {
    commit(Stats.add(next, counts));
    ports.count(counts);
    if (counts.getExpiredRecords() > 0) {
      reader.connector().logDiscarded(counts.getExpiredRecords(), source(), "expired");
    }
  }

  /** Repeats the command until its outcome is known, which is safe because of the revision. */
  private void commit(ReaderPosition.Builder next) throws InterruptedException {
    ReaderPosition wanted = next.setRevision(position.getRevision() + 1).build();
    ReaderPosition stored = null;
    while (stored == null) {
      if (isStopped) {
        throw new InterruptedException();
      }
      try {
        stored = ports.save(wanted);
      } catch (RuntimeException failure) {
        status.failed(problemOf(failure));
        Thread.sleep(ReaderLimits.ASK_MILLIS);
      }
    }
    position = stored.getRevision() == 0 ? initial : stored;
    if (!stored.equals(wanted)) {
      throw new Superseded();
    }
  }

  String problemOf(RuntimeException failure) throws InterruptedException {
    if (isStopped) {
      throw new InterruptedException();
    }
    TernException told = Failures.told(failure);
    return told.detail().isEmpty() ? told.code().text() : told.detail();
  }
}
