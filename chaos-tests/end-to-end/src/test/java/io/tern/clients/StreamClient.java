package io.tern.clients;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One SDK or tool that speaks Kinesis. It tries each call once, and throws if that fails. */
interface StreamClient extends AutoCloseable {
  /**
   * @param nextIterator null at the end of a closed shard
   */
  record Page(Answer.Records records, @Nullable String nextIterator) {}

  void create(String stream, int shards);

  /** PutRecord for one, PutRecords for several. A failed entry has no answer. */
  List<Optional<Answer.Written>> put(List<Call.PutRecord> records);

  String iterator(Call.GetRecords position);

  Page records(String iterator);

  @Override
  void close() throws IOException;
}
