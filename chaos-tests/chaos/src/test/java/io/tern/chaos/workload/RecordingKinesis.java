package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.StreamRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResultEntry;

/** The calls of one client to Kinesis, each recorded in the history. */
final class RecordingKinesis {
  private final ClientCalls calls;

  /** By shard. After a failed read the client asks for a new iterator, as real ones do. */
  private final Map<String, String> iterators = new HashMap<>();

  RecordingKinesis(ClientCalls calls) {
    this.calls = calls;
  }

  /** PutRecord for one entry, PutRecords for several. */
  void put(String stream, List<PutRecordsRequestEntry> entries) {
    List<Call.PutRecord> puts =
        entries.stream()
            .map(each ->
                new Call.PutRecord(
                    stream, each.partitionKey(), StreamRecord.summary(each.data().asUtf8String())))
            .toList();
    if (entries.size() > 1) {
      calls.batch(
          puts, node -> end(node.kinesis().putRecords(r -> r.streamName(stream).records(entries))));
      return;
    }
    PutRecordsRequestEntry entry = entries.getFirst();
    calls.one(
        puts.getFirst(),
        node -> {
          PutRecordResponse put =
              node.kinesis()
                  .putRecord(r ->
                      r.streamName(stream).partitionKey(entry.partitionKey()).data(entry.data()));
          return new Answer.Written(put.shardId(), put.sequenceNumber());
        });
  }

  private static ClientCalls.BatchEnd end(PutRecordsResponse response) {
    Map<String, Answer> done = new HashMap<>();
    Map<String, Failure> failed = new HashMap<>();
    for (int i = 0; i < response.records().size(); i++) {
      PutRecordsResultEntry entry = response.records().get(i);
      if (entry.errorCode() == null) {
        done.put(Integer.toString(i), new Answer.Written(entry.shardId(), entry.sequenceNumber()));
      } else {
        boolean refused = !entry.errorCode().equals("InternalFailure");
        failed.put(
            Integer.toString(i), Failure.ofEntry(refused, entry.errorCode(), entry.errorMessage()));
      }
    }
    return new ClientCalls.BatchEnd(done, failed);
  }

  /** Reads at most that many records, and moves the cursors. */
  Operation read(ShardCursors cursors, int limit) {
    Call.GetRecords call = cursors.next();
    Operation read =
        calls.one(
            call,
            node -> {
              String kept = iterators.remove(call.shard());
              String iterator =
                  kept != null
                      ? kept
                      : node.kinesis()
                          .getShardIterator(KinesisAnswers.iteratorFor(call))
                          .shardIterator();
              GetRecordsResponse page =
                  node.kinesis().getRecords(r -> r.shardIterator(iterator).limit(limit));
              if (page.nextShardIterator() != null) {
                iterators.put(call.shard(), page.nextShardIterator());
              }
              return KinesisAnswers.of(page);
            });
    cursors.note(read);
    return read;
  }

  Operation list(String stream) {
    return calls.one(
        new Call.ListShards(stream),
        node -> KinesisAnswers.of(node.kinesis().listShards(r -> r.streamName(stream))));
  }

  void reshard(String stream, String change, Consumer<KinesisClient> request) {
    calls.one(
        new Call.Reshard(stream, change),
        node -> {
          request.accept(node.kinesis());
          return new Answer.Nothing();
        });
  }
}
