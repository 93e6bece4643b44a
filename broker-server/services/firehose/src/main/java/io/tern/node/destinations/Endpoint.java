package io.tern.node.destinations;

import io.tern.node.outbound.WebExchange;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.RecordFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A destination that takes records in HTTP requests. It builds and judges; it sends nothing. */
interface Endpoint {
  int TOO_LARGE = 413;

  /** A record that the endpoint has not taken, and whether a retry would be in vain. */
  record Refusal(DataRecord record, String code, String message, boolean isFinal) {

    static List<Refusal> ofAll(
        List<DataRecord> records, String code, String message, boolean isFinal) {
      return records.stream().map(record -> new Refusal(record, code, message, isFinal)).toList();
    }
  }

  RecordFailure.Type errorType();

  /** For how long a failing request is retried. */
  int retrySeconds();

  /** Whether the waits for its answers count towards that time. */
  boolean countsWaits();

  int responseBytes();

  /** Refuses a record that must not be sent. */
  Optional<Refusal> screen(DataRecord record);

  WebExchange.Request request(List<DataRecord> records, String requestId, long nowMillis);

  List<Refusal> judge(List<DataRecord> records, String requestId, WebExchange.Answer answer);

  /** Further members of a record's error document. */
  Map<String, Object> errorDetails(DataRecord record);
}
