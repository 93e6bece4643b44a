package io.tern.clients;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.workload.KinesisAnswers;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.CreateStreamRequest;
import software.amazon.awssdk.services.kinesis.model.GetRecordsRequest;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.GetShardIteratorRequest;
import software.amazon.awssdk.services.kinesis.model.GetShardIteratorResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordRequest;
import software.amazon.awssdk.services.kinesis.model.PutRecordResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequest;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResponse;

/** The Java SDK, synchronous over HTTP/1.1 or asynchronous over HTTP/2. Both speak CBOR. */
record JavaStreamClient(
    Consumer<CreateStreamRequest> createStream,
    Function<PutRecordRequest, PutRecordResponse> putRecord,
    Function<PutRecordsRequest, PutRecordsResponse> putRecords,
    Function<GetShardIteratorRequest, GetShardIteratorResponse> getShardIterator,
    Function<GetRecordsRequest, GetRecordsResponse> getRecords,
    Runnable closing)
    implements StreamClient {

  static StreamClient sync(URI endpoint) {
    KinesisClient sdk = SdkSettings.kinesis(endpoint);
    return new JavaStreamClient(
        sdk::createStream,
        sdk::putRecord,
        sdk::putRecords,
        sdk::getShardIterator,
        sdk::getRecords,
        sdk::close);
  }

  static StreamClient async(URI endpoint) {
    KinesisAsyncClient sdk = SdkSettings.kinesisAsync(endpoint);
    return new JavaStreamClient(
        request -> sdk.createStream(request).join(),
        request -> sdk.putRecord(request).join(),
        request -> sdk.putRecords(request).join(),
        request -> sdk.getShardIterator(request).join(),
        request -> sdk.getRecords(request).join(),
        sdk::close);
  }

  @Override
  public void create(String stream, int shards) {
    createStream.accept(
        CreateStreamRequest.builder().streamName(stream).shardCount(shards).build());
  }

  @Override
  public List<Optional<Answer.Written>> put(List<Call.PutRecord> records) {
    Call.PutRecord first = records.getFirst();
    if (records.size() == 1) {
      PutRecordResponse put =
          putRecord.apply(
              PutRecordRequest.builder()
                  .streamName(first.target())
                  .partitionKey(first.key())
                  .data(SdkBytes.fromUtf8String(first.data()))
                  .build());
      return List.of(Optional.of(new Answer.Written(put.shardId(), put.sequenceNumber())));
    }
    List<PutRecordsRequestEntry> entries =
        records.stream()
            .map(each ->
                PutRecordsRequestEntry.builder()
                    .partitionKey(each.key())
                    .data(SdkBytes.fromUtf8String(each.data()))
                    .build())
            .toList();
    return putRecords
        .apply(PutRecordsRequest.builder().streamName(first.target()).records(entries).build())
        .records()
        .stream()
        .map(entry ->
            Optional.ofNullable(entry.sequenceNumber())
                .map(number -> new Answer.Written(entry.shardId(), number)))
        .toList();
  }

  @Override
  public String iterator(Call.GetRecords position) {
    return getShardIterator.apply(KinesisAnswers.iteratorFor(position)).shardIterator();
  }

  @Override
  public Page records(String iterator) {
    GetRecordsResponse page =
        getRecords.apply(GetRecordsRequest.builder().shardIterator(iterator).build());
    return new Page(KinesisAnswers.of(page), page.nextShardIterator());
  }

  @Override
  public void close() {
    closing.run();
  }
}
