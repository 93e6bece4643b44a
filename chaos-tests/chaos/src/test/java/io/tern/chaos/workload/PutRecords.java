package io.tern.chaos.workload;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;

/** A writer of a stream: numbered records for its own keys, alone or in batches, rarely large. */
final class PutRecords implements Step {
  /** The stream must accept records of this size. */
  static final int MAX_RECORD_KIB = 2_048;

  private static final int KEYS = 6;
  private static final int BATCH_PERCENT = 50;
  private static final int LARGEST_BATCH = 8;
  private static final int USUAL_BYTES = 600;

  /** Too large for one log entry, so it is uploaded in pieces. */
  private static final int LARGE_BYTES = 1_200_000;

  private static final int LARGE_PERCENT = 3;

  /** Every large record is read five times, and the disks are small. */
  private static final int MOST_LARGE_RECORDS = 5;

  private final String stream;
  private final String writer;
  private int largeRecords;

  PutRecords(String stream, String writer) {
    this.stream = stream;
    this.writer = writer;
  }

  @Override
  public void run(Client client) {
    int count = client.happens(BATCH_PERCENT) ? client.random().nextInt(2, LARGEST_BATCH + 1) : 1;
    // The first call has a large record, so that even the shortest run has one.
    boolean withLarge =
        largeRecords == 0 || (largeRecords < MOST_LARGE_RECORDS && client.happens(LARGE_PERCENT));
    int large = withLarge ? client.random().nextInt(count) : -1;
    largeRecords += withLarge ? 1 : 0;
    List<PutRecordsRequestEntry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int bytes = i == large ? LARGE_BYTES : client.random().nextInt(USUAL_BYTES);
      byte[] pad = new byte[bytes / 2];
      client.random().nextBytes(pad);
      entries.add(
          PutRecordsRequestEntry.builder()
              .partitionKey(writer + "-" + client.random().nextInt(KEYS))
              .data(
                  SdkBytes.fromUtf8String(
                      client.nextKey() + ":" + stream + ":" + HexFormat.of().formatHex(pad)))
              .build());
    }
    client.kinesis().put(stream, entries);
  }
}
