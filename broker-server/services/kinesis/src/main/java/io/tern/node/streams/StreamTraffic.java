package io.tern.node.streams;

import io.tern.node.metrics.AwsMetric;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.raft.RaftFailure;
import io.tern.protocols.TernException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What clients have written to one stream and read from it through this node. Thread-safe. */
public final class StreamTraffic {
  private long incomingRecords;
  private long incomingBytes;
  private long outgoingRecords;
  private long outgoingBytes;
  private long throttledRecords;
  private long failedRecords;

  /** The greatest iterator age of each recent reading, as a ring. */
  private final long[] ageMillis = new long[StreamStatsLimits.AGE_READINGS];

  private int current;

  private final ResourceSamples samples;
  private final long stream;

  StreamTraffic(ResourceSamples samples, long stream) {
    this.samples = samples;
    this.stream = stream;
  }

  /** Counts the records of one request, each by its outcome. */
  public synchronized void written(List<NewRecord> records, List<PutOutcome> outcomes) {
    long recordsBefore = incomingRecords;
    long bytesBefore = incomingBytes;
    long throttledBefore = throttledRecords;
    for (int i = 0; i < records.size(); i++) {
      switch (outcomes.get(i)) {
        case PutOutcome.Written _ -> {
          incomingRecords++;
          incomingBytes += (long) records.get(i).key().size() + records.get(i).data().size();
        }
        case PutOutcome.Failed(TernException error) when error.code().isThrottling() ->
            throttledRecords++;
        case PutOutcome.Failed _ -> failedRecords++;
      }
    }
    sample(AwsMetric.INCOMING_RECORDS, incomingRecords - recordsBefore);
    sample(AwsMetric.INCOMING_BYTES, incomingBytes - bytesBefore);
    sample(AwsMetric.WRITES_THROTTLED, throttledRecords - throttledBefore);
  }

  /** Counts a page that a reader is given. */
  public void read(RecordPage page, long nowMillis) {
    long bytes = 0;
    for (StoredRecord record : page.records()) {
      bytes += (long) record.key().size() + record.data().size();
    }
    sample(AwsMetric.READ_RECORDS, page.records().size());
    sample(AwsMetric.READ_BYTES, bytes);
    sample(AwsMetric.ITERATOR_AGE, page.millisBehind(nowMillis));
    synchronized (this) {
      outgoingRecords += page.records().size();
      outgoingBytes += bytes;
      ageMillis[current] = Math.max(ageMillis[current], page.millisBehind(nowMillis));
    }
  }

  /** Counts whether a call of GetRecords was throttled. */
  public void readEnded(@Nullable Throwable failure) {
    boolean isThrottled =
        failure != null
            && RaftFailure.causeOf(failure) instanceof TernException error
            && error.code().isThrottling();
    sample(AwsMetric.READS_THROTTLED, isThrottled ? 1 : 0);
  }

  private void sample(AwsMetric metric, long value) {
    samples.add(metric, stream, (double) value);
  }

  /** The counts since the last call, and the iterator age. */
  synchronized Counts take() {
    Counts counts =
        new Counts(
            incomingRecords,
            incomingBytes,
            outgoingRecords,
            outgoingBytes,
            throttledRecords,
            failedRecords,
            Arrays.stream(ageMillis).max().orElseThrow());
    incomingRecords = 0;
    incomingBytes = 0;
    outgoingRecords = 0;
    outgoingBytes = 0;
    throttledRecords = 0;
    failedRecords = 0;
    current = (current + 1) % ageMillis.length;
    ageMillis[current] = 0;
    return counts;
  }

  record Counts(
      long incomingRecords,
      long incomingBytes,
      long outgoingRecords,
      long outgoingBytes,
      long throttledRecords,
      long failedRecords,
      long ageMillis) {}
}
