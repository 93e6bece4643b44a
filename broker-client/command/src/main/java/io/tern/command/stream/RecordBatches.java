package io.tern.command.stream;

import com.google.protobuf.ByteString;
import io.tern.command.output.ItemStream;
import io.tern.command.output.Value;
import io.tern.definitions.setup.StreamLimits;
import io.tern.proto.kinesis.PutRecordsRequest;
import io.tern.proto.kinesis.PutRecordsRequestEntry;
import io.tern.proto.kinesis.PutRecordsResultEntry;
import io.tern.support.CommandFailure;
import io.tern.support.Pause;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Puts records in batches, one batch after the other, and retries the records that fail. */
final class RecordBatches {
  private final Session session;
  private final String name;
  private final ItemStream output;
  private final List<PutRecordsRequestEntry> batch = new ArrayList<>();
  private int batchBytes;
  private long stored;

  RecordBatches(Session session, String name, ItemStream output) {
    this.session = session;
    this.name = name;
    this.output = output;
  }

  /** How many records the cluster has acknowledged. */
  long stored() {
    return stored;
  }

  void add(String key, ByteString data) throws IOException {
    PutRecordsRequestEntry record =
        PutRecordsRequestEntry.newBuilder().setPartitionKey(key).setData(data).build();
    if (batch.size() == StreamLimits.BATCH_RECORDS
        || batchBytes + record.getSerializedSize() > StreamLimits.BATCH_BYTES) {
      flush();
    }
    batch.add(record);
    batchBytes += record.getSerializedSize();
  }

  /**
   * Puts the records that wait. After a failure, none of them waits any more.
   *
   * @throws CommandFailure when a record keeps failing
   */
  void flush() throws IOException {
    List<PutRecordsRequestEntry> left = List.copyOf(batch);
    batch.clear();
    batchBytes = 0;
    int failures = 0;
    while (!left.isEmpty()) {
      PutRecordsRequest request =
          PutRecordsRequest.newBuilder().setStreamName(name).addAllRecords(left).build();
      List<PutRecordsResultEntry> results =
          Retries.call(() -> session.kinesis().putRecords(request)).getRecordsList();
      left = failed(left, results);
      failures = left.size() < results.size() ? 1 : failures + 1;
      if (failures == StreamLimits.ATTEMPTS) {
        PutRecordsResultEntry refusal = results.getFirst();
        throw CommandFailure.refused(
            Printable.cell(refusal.getErrorMessage()) + " (" + refusal.getErrorCode() + ")");
      }
      if (!left.isEmpty()) {
        Pause.forMillis(StreamLimits.BACKOFF.millis(failures));
      }
    }
  }

  /** Prints the records that were stored, and returns the others. */
  private List<PutRecordsRequestEntry> failed(
      List<PutRecordsRequestEntry> records, List<PutRecordsResultEntry> results)
      throws IOException {
    List<PutRecordsRequestEntry> failed = new ArrayList<>();
    for (int i = 0; i < records.size(); i++) {
      PutRecordsResultEntry result = results.get(i);
      if (result.hasErrorCode()) {
        failed.add(records.get(i));
      } else {
        stored++;
        output.item(
            List.of(),
            Value.fields()
                .with("partitionKey", records.get(i).getPartitionKey())
                .with("shardId", result.getShardId())
                .with("sequenceNumber", result.getSequenceNumber()));
      }
    }
    return failed;
  }
}
