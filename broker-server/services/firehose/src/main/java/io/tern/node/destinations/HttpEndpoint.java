package io.tern.node.destinations;

import static io.tern.node.destinations.Configurations.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tern.node.jq.Json;
import io.tern.node.outbound.WebAddress;
import io.tern.node.outbound.WebExchange;
import io.tern.node.outbound.WebExchange.Answered;
import io.tern.node.outbound.WebExchange.Forbidden;
import io.tern.node.outbound.WebExchange.Unanswered;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.RecordFailure;
import io.tern.proto.firehose.HttpEndpointCommonAttribute;
import io.tern.proto.firehose.HttpEndpointDestinationConfiguration;
import io.tern.state.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/** Version 1.0 of Firehose's protocol for HTTP endpoints. */
final class HttpEndpoint implements Endpoint {
  private static final int OK = 200;

  private final WebAddress address;
  private final Map<String, String> headers = new LinkedHashMap<>();
  private final boolean compresses;
  private final int retrySeconds;

  /** Throws {@link IllegalArgumentException} with the text for the caller. */
  HttpEndpoint(HttpEndpointDestinationConfiguration http, WebAddress address, String streamArn) {
    this.address = address;
    this.compresses = http.getRequestConfiguration().getContentEncoding().equals("GZIP");
    this.retrySeconds = http.getRetryOptions().getDurationInSeconds();
    String accessKey = http.getEndpointConfiguration().getAccessKey();
    require(accessKey.matches("[ -~]*+"), "AccessKey must consist of printable ASCII characters");
    headers.put("Content-Type", "application/json");
    headers.put("Content-Encoding", compresses ? "gzip" : "");
    headers.put("Authorization", address.basicAuthorization());
    headers.put("X-Amz-Firehose-Protocol-Version", "1.0");
    headers.put("X-Amz-Firehose-Source-Arn", streamArn);
    headers.put("X-Amz-Firehose-Access-Key", accessKey.strip());
    headers.put(
        "X-Amz-Firehose-Common-Attributes",
        commonAttributes(http.getRequestConfiguration().getCommonAttributesList()));
    headers.values().removeIf(String::isEmpty);
  }

  /** JSON in printable ASCII, as a header needs it. */
  private static String commonAttributes(List<HttpEndpointCommonAttribute> attributes) {
    if (attributes.isEmpty()) {
      return "";
    }
    ObjectNode document = Json.object();
    ObjectNode values = document.putObject("commonAttributes");
    for (HttpEndpointCommonAttribute attribute : attributes) {
      String name = attribute.getAttributeName();
      require(!values.has(name), "Http Endpoint Common Attributes have duplicate name " + name);
      values.put(name, attribute.getAttributeValue());
    }
    return document
        .toString()
        .chars()
        .mapToObj(
            c -> c <= '~' ? Character.toString(c) : "\\u" + HexFormat.of().toHexDigits((char) c))
        .collect(Collectors.joining());
  }

  @Override
  public RecordFailure.Type errorType() {
    return RecordFailure.Type.HTTP_ENDPOINT;
  }

  @Override
  public int retrySeconds() {
    return retrySeconds;
  }

  @Override
  public boolean countsWaits() {
    return false;
  }

  @Override
  public int responseBytes() {
    return DestinationLimits.ENDPOINT_RESPONSE_BYTES;
  }

  @Override
  public Optional<Refusal> screen(DataRecord record) {
    return Optional.empty();
  }

  @Override
  public WebExchange.Request request(List<DataRecord> records, String requestId, long nowMillis) {
    ObjectNode document = Json.object().put("requestId", requestId).put("timestamp", nowMillis);
    ArrayNode entries = document.putArray("records");
    records.forEach(record -> entries.addObject().put("data", record.data()));
    byte[] body = Json.write(document);
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put("X-Amz-Firehose-Request-Id", requestId);
    return new WebExchange.Request(
        "POST", address, all, Bytes.of(compresses ? gzip(body) : body), false);
  }

  private static byte[] gzip(byte[] body) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(body);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return compressed.toByteArray();
  }

  @Override
  public List<Refusal> judge(
      List<DataRecord> records, String requestId, WebExchange.Answer answer) {
    return switch (answer) {
      case Answered answered -> judgeResponse(records, requestId, answered);
      case Forbidden(String reason) ->
          Refusal.ofAll(records, "HttpEndpoint.ConnectionFailed", reason, false);
      case Unanswered(String reason, Unanswered.Kind kind) ->
          Refusal.ofAll(records, code(kind), reason, false);
    };
  }

  private static String code(Unanswered.Kind kind) {
    return switch (kind) {
      case NOT_SENT, NO_PROXY -> "HttpEndpoint.ConnectionFailed";
      case BROKEN, NO_ROOM -> "HttpEndpoint.ConnectionReset";
      case LATE -> "HttpEndpoint.RequestTimeout";
      case TOO_LARGE -> "HttpEndpoint.ResponseTooLarge";
    };
  }

  private static List<Refusal> judgeResponse(
      List<DataRecord> records, String requestId, Answered answered) {
    JsonNode response = Json.readOrMissing(answered.body().array());
    if (answered.status() != OK) {
      return Refusal.ofAll(
          records,
          "HttpEndpoint.DestinationException",
          "The following response was received from the endpoint destination. %d: %s"
              .formatted(answered.status(), response.path("errorMessage").asText(answered.text())),
          answered.status() == TOO_LARGE);
    }
    return response.path("requestId").asText().equals(requestId)
        ? List.of()
        : Refusal.ofAll(
            records,
            "HttpEndpoint.InvalidResponseFromDestination",
            "The response received from the specified endpoint is invalid. It must be JSON with"
                + " the requestId of the request.",
            false);
  }

  @Override
  public Map<String, Object> errorDetails(DataRecord record) {
    return Map.of();
  }
}
