package io.tern.node.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tern.node.jq.Json;
import io.tern.node.outbound.WebAddress;
import io.tern.node.outbound.WebExchange;
import io.tern.node.outbound.WebExchange.Answered;
import io.tern.node.outbound.WebExchange.Forbidden;
import io.tern.node.outbound.WebExchange.Unanswered;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.RecordFailure;
import io.tern.proto.firehose.SearchDestinationConfiguration;
import io.tern.state.Bytes;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The bulk API of OpenSearch and Elasticsearch: one document a record, each judged by itself. */
final class SearchEndpoint implements Endpoint {
  private static final int BAD_REQUEST = 400;

  /** In the US locale a week begins on Sunday, and the first one has the year's first Saturday. */
  private static final Map<String, String> ROTATIONS =
      Map.of(
          "OneHour", "-yyyy-MM-dd-HH",
          "OneDay", "-yyyy-MM-dd",
          "OneWeek", "-YYYY-'w'ww",
          "OneMonth", "-yyyy-MM");

  private final SearchDestinationConfiguration search;
  private final RecordFailure.Type errorType;
  private final WebAddress bulk;
  private final DateTimeFormatter rotation;
  private final boolean sendsIds;

  SearchEndpoint(
      SearchDestinationConfiguration search, WebAddress cluster, RecordFailure.Type errorType) {
    this.search = search;
    this.errorType = errorType;
    String target = cluster.target().replaceFirst("/?(\\?.*)?$", "/_bulk$1");
    this.bulk =
        new WebAddress(
            cluster.secure(), cluster.host(), cluster.port(), target, cluster.userInfo());
    this.rotation =
        DateTimeFormatter.ofPattern(
                ROTATIONS.getOrDefault(search.getIndexRotationPeriod(), ""), Locale.US)
            .withZone(ZoneOffset.UTC);
    this.sendsIds =
        !search.getDocumentIdOptions().getDefaultDocumentIdFormat().equals("NO_DOCUMENT_ID");
  }

  @Override
  public RecordFailure.Type errorType() {
    return errorType;
  }

  @Override
  public int retrySeconds() {
    return search.getRetryOptions().getDurationInSeconds();
  }

  @Override
  public boolean countsWaits() {
    return true;
  }

  @Override
  public int responseBytes() {
    return DestinationLimits.BULK_RESPONSE_BYTES;
  }

  /** Anything but one object could add actions of its own to the request. */
  @Override
  public Optional<Refusal> screen(DataRecord record) {
    return Json.readOrMissing(record.data()).isObject()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                record, code("MalformedData"), "The record is not a single JSON object.", true));
  }

  @Override
  public WebExchange.Request request(List<DataRecord> records, String requestId, long nowMillis) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (DataRecord record : records) {
      ObjectNode action = Json.object();
      ObjectNode target = action.putObject("index").put("_index", index(record));
      if (!search.getTypeName().isEmpty()) {
        target.put("_type", search.getTypeName());
      }
      if (sendsIds) {
        target.put("_id", record.id());
      }
      writeLine(Json.write(action), body);
      writeLine(record.data().clone(), body);
    }
    Map<String, String> headers = new HashMap<>();
    headers.put("Content-Type", "application/x-ndjson");
    headers.put("Authorization", bulk.basicAuthorization());
    headers.values().removeIf(String::isEmpty);
    return new WebExchange.Request("POST", bulk, headers, Bytes.of(body.toByteArray()), false);
  }

  /** In valid JSON a line break can only be white space. */
  private static void writeLine(byte[] json, ByteArrayOutputStream body) {
    for (int i = 0; i < json.length; i++) {
      if (json[i] == '\n' || json[i] == '\r') {
        json[i] = ' ';
      }
    }
    body.writeBytes(json);
    body.write('\n');
  }

  private String index(DataRecord record) {
    return search.getIndexName() + rotation.format(Instant.ofEpochMilli(record.arrivalMillis()));
  }

  @Override
  public List<Refusal> judge(
      List<DataRecord> records, String requestId, WebExchange.Answer answer) {
    return switch (answer) {
      case Answered answered -> judgeItems(records, answered);
      case Forbidden(String reason) ->
          Refusal.ofAll(records, code("ConnectionFailed"), reason, false);
      case Unanswered(String reason, _) ->
          Refusal.ofAll(records, code("ConnectionFailed"), reason, false);
    };
  }

  private List<Refusal> judgeItems(List<DataRecord> records, Answered answered) {
    JsonNode items = Json.readOrMissing(answered.body().array()).path("items");
    if (!isSuccess(answered.status()) || !items.isArray() || items.size() != records.size()) {
      return Refusal.ofAll(
          records,
          code("ServiceException"),
          "The cluster did not take the bulk request. "
              + answered.status()
              + ": "
              + answered.text(),
          answered.status() == TOO_LARGE);
    }
    List<Refusal> refusals = new ArrayList<>();
    for (int i = 0; i < records.size(); i++) {
      JsonNode item = items.path(i).path("index");
      int status = item.path("status").asInt();
      if (!isSuccess(status)) {
        refusals.add(
            new Refusal(
                records.get(i),
                Integer.toString(status),
                item.path("error").toString(),
                status == BAD_REQUEST));
      }
    }
    return refusals;
  }

  private static boolean isSuccess(int status) {
    return status / 100 == 2;
  }

  private String code(String name) {
    return (errorType == RecordFailure.Type.OPENSEARCH ? "OS." : "ES.") + name;
  }

  @Override
  public Map<String, Object> errorDetails(DataRecord record) {
    return Map.of(
        "esDocumentId", sendsIds ? record.id() : "",
        "esIndexName", index(record),
        "esTypeName", search.getTypeName());
  }
}
