package io.tern.node.destinations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.node.jq.Json;
import java.io.ByteArrayInputStream;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Requests to HTTP endpoints and to search clusters, their retries, and what is kept after them.
 */
class EndpointDeliveryTest extends DestinationCases {
  private static final String REQUEST_ID = "X-Amz-Firehose-Request-Id";
  private static final String HTTP_FAILED = "data/http-endpoint-failed/2016/02/25/13/";

  @Test
  void aRequestFollowsTheProtocol() throws Exception {
    endpoint = EndpointDeliveryTest::accept;

    deliver(
        http(
            "s3_backup_mode: 'AllData' request_configuration { content_encoding: 'GZIP'"
                + " common_attributes { attribute_name: 'shop' attribute_value: 'é\\n' } }"),
        "a",
        "b");

    Call call = calls.getFirst();
    JsonNode body =
        Json.read(new GZIPInputStream(new ByteArrayInputStream(call.body())).readAllBytes());
    assertThat(body.path("requestId").asText()).isEqualTo(call.headers().get(REQUEST_ID));
    assertThat(body.path("timestamp").isLong()).isTrue();
    assertThat(body.findValues("data")).map(DestinationCases::decoded).containsExactly("a", "b");
    assertThat(call.headers().entries())
        .map(header -> header.getKey() + ": " + header.getValue())
        .contains(
            "Content-Encoding: gzip",
            "X-Amz-Firehose-Protocol-Version: 1.0",
            "X-Amz-Firehose-Access-Key: secret",
            "X-Amz-Firehose-Source-Arn: arn:aws:firehose:us-east-1:000000000000:deliverystream/orders",
            "X-Amz-Firehose-Common-Attributes: {\"commonAttributes\":{\"shop\":\"\\u00e9\\n\"}}");
    assertThat(object("data/").text()).isEqualTo("ab");
  }

  @Test
  void eachRequestKeepsItsIdInRetriesAndWhenTheBatchComesAgain() throws Exception {
    endpoint = call -> calls.size() == 1 ? new Reply(503, "") : accept(call);
    String[] records = Collections.nCopies(3, "x".repeat(400_000)).toArray(String[]::new);

    deliver(http(""), records);
    deliver(http(""), records);

    List<String> ids = calls.stream().map(call -> call.headers().get(REQUEST_ID)).toList();
    assertThat(ids).containsExactly(ids.get(0), ids.get(1), ids.get(1), ids.get(0), ids.get(1));
    assertThat(ids.get(0)).isNotEqualTo(ids.get(1));
    assertThat(objects).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          500 | {"errorMessage":"busy"} | 5 | HttpEndpoint.DestinationException           | 500: busy
          302 | moved                   | 5 | HttpEndpoint.DestinationException           | 302: moved
          413 | large                   | 1 | HttpEndpoint.DestinationException           | 413: large
          200 | {"requestId":"other"}   | 5 | HttpEndpoint.InvalidResponseFromDestination | requestId
          """)
  void whatTheEndpointDoesNotTakeIsKept(
      int status, String body, int attempts, String code, String reason) throws Exception {
    endpoint = _ -> new Reply(status, body);

    deliver(http("retry_options { duration_in_seconds: 10 }"), "a");

    assertThat(calls).hasSize(attempts);
    assertThat(errors(HTTP_FAILED)).containsExactly(code + " a");
    assertThat(object(HTTP_FAILED).text()).contains(reason, "\"attemptsMade\":" + attempts);
  }

  @Test
  void waitsForAnswersUseUpOnlyTheRetryDurationOfASearchCluster() throws Exception {
    endpoint =
        call -> {
          pausedMillis.addAndGet(11_000);
          return calls.size() < 3 ? new Reply(504, "") : accept(call);
        };
    deliver(http("retry_options { duration_in_seconds: 10 }"), "a");
    assertThat(calls).hasSize(4);
    assertThat(objects).isEmpty();

    calls.clear();
    deliver(search("retry_options { duration_in_seconds: 10 }"), "{}");
    assertThat(calls).hasSize(1);
  }

  @Test
  void afterAnOutageTheRestOfTheBatchIsNotSent() throws Exception {
    endpoint = _ -> new Reply(503, "");

    deliver(
        http("retry_options { duration_in_seconds: 0 }"),
        Collections.nCopies(3, "x".repeat(600_000)).toArray(String[]::new));

    assertThat(calls).hasSize(1);
    assertThat(errors(HTTP_FAILED).size()).isEqualTo(3);
  }

  @Test
  void anAddressThatIsNotAllowedGetsNoRequest() throws Exception {
    allowed = "127.0.0.2";

    ListBatch batch = deliver(http(""), "a");
    deliver(search(""), "{}");

    assertThat(calls).isEmpty();
    assertThat(batch.problems.getFirst()).contains("127.0.0.1 is not public and not allowed");
    assertThat(errors(HTTP_FAILED)).containsExactly("HttpEndpoint.ConnectionFailed a");
    assertThat(errors("data/AmazonOpenSearchService-failed/"))
        .containsExactly("OS.ConnectionFailed {}");
  }

  @ParameterizedTest
  @CsvSource({
    "NoRotation, logs",
    "OneHour, logs-2016-02-25-13",
    "OneDay, logs-2016-02-25",
    "OneWeek, logs-2016-w09",
    "OneMonth, logs-2016-02"
  })
  void theIndexRotatesByArrival(String period, String index) throws Exception {
    endpoint = this::index;

    deliver(
        search(
            "index_rotation_period: '%s' document_id_options { default_document_id_format: 'NO_DOCUMENT_ID' }"
                .formatted(period)),
        "{\n\"a\": 1}\r\n");

    assertThat(calls.getFirst().path()).isEqualTo("/cluster/_bulk");
    assertThat(calls.getFirst().text())
        .isEqualTo("{\"index\":{\"_index\":\"" + index + "\"}}\n{ \"a\": 1}  \n");
  }

  @Test
  void eachDocumentIsJudgedByItselfAndKeepsItsId() throws Exception {
    endpoint = this::index;
    String injection = "{}\n{\"delete\":{\"_index\":\"other\",\"_id\":\"1\"}}";

    deliver(
        search("") + " elasticsearch: true",
        "{}",
        "{\"status\":429}",
        "{\"status\":400}",
        injection);

    List<JsonNode> first = Json.readAll(calls.get(0).body());
    assertThat(first).hasSize(6).doesNotHaveDuplicates();
    assertThat(calls).hasSize(2);
    assertThat(Json.readAll(calls.get(1).body())).isEqualTo(first.subList(2, 4));
    assertThat(errors("data/elasticsearch-failed/"))
        .containsExactly("ES.MalformedData " + injection, "400 {\"status\":400}");
    assertThat(object("data/").text()).contains("\"esIndexName\":\"logs-2016-02-25\"");
  }

  @Test
  void oneDocumentThatKeepsFailingIsNoOutage() throws Exception {
    endpoint = this::index;
    String large = "{\"text\":\"" + "x".repeat(600_000) + "\"}";
    deliver(search("retry_options { duration_in_seconds: 0 }"), "{\"status\":429}", large, large);
    assertThat(calls).hasSize(2);
    assertThat(errors("data/")).containsExactly("429 {\"status\":429}");
  }

  @Test
  void aPasswordInTheUrlIsSentAsBasicAuthentication() throws Exception {
    endpoint = this::index;

    deliver(search("").replace("SERVER", url.replace("//", "//u:p@")), "{}");

    assertThat(calls.getFirst().headers().get("Authorization")).isEqualTo("Basic dTpw");
  }

  private static Reply accept(Call call) {
    return new Reply(
        200, "{\"requestId\":\"" + call.headers().get(REQUEST_ID) + "\",\"timestamp\":1}");
  }

  /** In the first request a document gets the status that it names. */
  private Reply index(Call call) {
    return new Reply(
        200,
        call.text()
            .lines()
            .map(line -> Json.readOrMissing(line.getBytes(UTF_8)))
            .filter(line -> !line.has("index"))
            .map(document -> calls.isEmpty() ? document.path("status").asInt(201) : 201)
            .map(status -> "{\"index\":{\"status\":" + status + "}}")
            .collect(Collectors.joining(",", "{\"items\":[", "]}")));
  }

  private static String http(String settings) {
    return "http { endpoint_configuration { url: 'SERVER/in' access_key: 'secret' } s3_configuration { %s } %s }"
        .formatted(BUCKET, settings);
  }

  private static String search(String settings) {
    return "search { cluster_endpoint: 'SERVER/cluster/' index_name: 'logs' s3_configuration { %s } %s }"
        .formatted(BUCKET, settings);
  }
}
