package io.tern.node.backup;

import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogObject;
import io.tern.state.limits.LogFeedLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the batches of all feeds into the objects of one {@link LogRun}, and knows where each
 * feed continues. Used by one thread of {@link LogFollower}.
 */
final class LogWriter {
  /** Where the feed of one partition stands. */
  private static final class Feed {
    /** Negative until the feed of a new run has said where the log ends. */
    long first;

    long next;
    long markMillis;

    Feed(long next, long markMillis) {
      this.first = next;
      this.next = next;
      this.markMillis = markMillis;
    }
  }

  private final LogArchive archive;
  private final String cluster;
  private final List<Feed> feeds = new ArrayList<>();
  private final List<LogBatch> batches = new ArrayList<>();
  private long bytes;
  private int checkedClaim;
  private @Nullable LogRun run;
  private LogRun.Name written = new LogRun.Name(0, 0);

  private LogWriter(LogArchive archive, String cluster) {
    this.cluster = cluster;
    this.archive = archive;
  }

  /** Begins a new run where the logs end now. */
  static LogWriter begin(LogArchive archive, String cluster, int partitions) {
    LogWriter writer = new LogWriter(archive, cluster);
    while (writer.feeds.size() < partitions) {
      writer.feeds.add(new Feed(-1, 0));
    }
    return writer;
  }

  /** Continues a run after its last object. */
  static LogWriter resume(LogArchive archive, String cluster, LogRun run, LogRun.Name last)
      throws IOException {
    LogWriter writer = new LogWriter(archive, cluster);
    writer.run = run;
    writer.written = last;
    LogObject object = run.read(last);
    for (long first : object.getFirstIndexesList()) {
      writer.feeds.add(new Feed(first, last.markMillis()));
    }
    object.getBatchesList().forEach(writer::add);
    writer.emptied();
    return writer;
  }

  String cluster() {
    return cluster;
  }

  int partitions() {
    return feeds.size();
  }

  /** Where the partition's feed continues; empty for the end of the log. */
  OptionalLong next(int partition) {
    long next = feeds.get(partition).next;
    return next < 0 ? OptionalLong.empty() : OptionalLong.of(next);
  }

  /** Takes the next batch of a feed. It may tell of partitions that were added. */
  void add(LogBatch batch) {
    Feed feed = feeds.get(batch.getPartition());
    if (feed.next < 0) {
      feed.first = batch.getFirstIndex();
    } else if (feed.next != batch.getFirstIndex()) {
      throw new IllegalStateException(
          "partition %d continues at entry %d instead of %d"
              .formatted(batch.getPartition(), batch.getFirstIndex(), feed.next));
    }
    feed.next = batch.getFirstIndex() + batch.getEntriesCount();
    while (feeds.size() <= batch.getHeartbeat().getDataPartitions()) {
      feeds.add(new Feed(0, written.markMillis()));
    }
    feed.markMillis = Math.max(feed.markMillis, batch.getHeartbeat().getMarkMillis());
    batches.add(batch);
    bytes += batch.getSerializedSize();
  }

  /** Whether the next object has to be written before another batch is added. */
  boolean isFull() {
    return bytes >= LogFeedLimits.OBJECT_BYTES;
  }

  /** Whether an object would have a later mark than the last one. */
  boolean hasAdvanced() {
    return markMillis() > written.markMillis();
  }

  /** Whether every feed has said where it begins, which the first object of a run needs. */
  boolean hasBegun() {
    return markMillis() > 0;
  }

  private long markMillis() {
    return feeds.stream().mapToLong(feed -> feed.markMillis).min().orElse(0);
  }

  /** Writes the next object. If that fails, another call writes the same one. */
  void write() throws IOException {
    int claim = archive.requireOwner(cluster);
    if (claim != checkedClaim && run != null && archive.isSuperseded(cluster, run)) {
      throw new SetOwner.Refusal(
          "another cluster has archived its log after "
              + run.store().show("")
              + "; start the log archive again");
    }
    checkedClaim = claim;
    LogRun.Name name = new LogRun.Name(written.number() + 1, markMillis());
    LogRun into = run == null ? archive.run(name.markMillis()) : run;
    into.write(
        LogObject.newBuilder()
            .setName(name.text())
            .setPrevious(written.number() == 0 ? "" : written.text())
            .addAllFirstIndexes(firstIndexes())
            .addAllBatches(batches)
            .setClusterId(cluster)
            .build());
    run = into;
    written = name;
    emptied();
  }

  private void emptied() {
    feeds.forEach(feed -> feed.first = feed.next);
    batches.clear();
    bytes = 0;
  }

  /** Empty until the first object is written. */
  Optional<LogRun> run() {
    return Optional.ofNullable(run);
  }

  /** The mark of the last object. */
  long writtenMillis() {
    return written.markMillis();
  }

  /** For each partition, the first entry that is in no object yet. */
  List<Long> firstIndexes() {
    return feeds.stream().map(feed -> feed.first).toList();
  }
}
