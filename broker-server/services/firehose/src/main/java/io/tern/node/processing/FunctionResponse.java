package io.tern.node.processing;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.node.jq.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Applies the outcome of one call to its records. Only an explicit Dropped discards a record. */
record FunctionResponse(String functionArn, int attempts, RecordOutput output) {
  private static final String UNREADABLE = "Lambda.JsonProcessingException";
  private static final String UNREADABLE_TEXT =
      "There was an error parsing returned records from the Lambda function. Ensure that the"
          + " returned records follow the status model required by Firehose.";

  /** Returns the transformed records, and reports the failed ones. */
  List<DataRecord> apply(byte[] payload, List<DataRecord> records) throws IOException {
    JsonNode entries = Json.readOrMissing(payload).path("records");
    if (!entries.isArray()) {
      return failAll(records, UNREADABLE, UNREADABLE_TEXT);
    }
    Map<String, List<JsonNode>> byId =
        entries.valueStream().collect(Collectors.groupingBy(e -> e.path("recordId").asText()));
    List<DataRecord> transformed = new ArrayList<>();
    for (DataRecord record : records) {
      List<JsonNode> found = byId.getOrDefault(record.id(), List.of());
      if (found.isEmpty()) {
        fail(
            record,
            "Lambda.MissingRecordId",
            "One or more record Ids were not returned. Ensure that the Lambda function returns all"
                + " received record Ids.");
      } else if (found.size() > 1) {
        fail(
            record,
            "Lambda.DuplicatedRecordId",
            "Multiple records were returned with the same record Id. Ensure that the Lambda"
                + " function returns a unique record Id for each record.");
      } else {
        applyEntry(found.getFirst(), record, transformed);
      }
    }
    return transformed;
  }

  private void applyEntry(JsonNode entry, DataRecord record, List<DataRecord> transformed)
      throws IOException {
    String result = entry.path("result").asText();
    if (result.equals("ProcessingFailed")) {
      fail(record, "Lambda.ProcessingFailedStatus", "ProcessingFailed status set for record");
    } else if (result.equals("Ok") && entry.path("data").isTextual()) {
      try {
        byte[] data =
            Base64.getDecoder()
                .decode(entry.path("data").asText().replace("\r", "").replace("\n", ""));
        transformed.add(record.withData(data).withKeys(DataRecord.FROM_FUNCTION, keys(entry)));
      } catch (IllegalArgumentException notBase64) {
        fail(record, "Lambda.FunctionError", "The returned data is not encoded in Base64.");
      }
    } else if (!result.equals("Dropped")) {
      fail(record, UNREADABLE, UNREADABLE_TEXT);
    }
  }

  private static Map<String, String> keys(JsonNode entry) {
    Map<String, String> keys = new HashMap<>();
    entry
        .path("metadata")
        .path("partitionKeys")
        .forEachEntry((name, value) -> {
          if (!value.isNull()) {
            keys.put(name, value.asText());
          }
        });
    return keys;
  }

  /** Reports every record as failed, so none is transformed. */
  List<DataRecord> failAll(List<DataRecord> records, String code, String message)
      throws IOException {
    for (DataRecord record : records) {
      fail(record, code, message);
    }
    return List.of();
  }

  private void fail(DataRecord record, String code, String message) throws IOException {
    output.fail(
        record,
        new RecordFailure(
            RecordFailure.Type.PROCESSING,
            code,
            message,
            attempts,
            Map.of("lambdaARN", functionArn)));
  }
}
