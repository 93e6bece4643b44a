package io.tern.node.destinations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tern.node.jq.Json;
import io.tern.node.readers.DeliveryFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the processors do to records, and that a record which fails one is kept. */
class ProcessingTest extends DestinationCases {
  private static final String RECORDS = "data/2016/";
  private static final String FAILED = "data/processing-failed/2016/02/25/13/";
  private static final List<String> FUNCTION = List.of("Lambda", "LambdaArn", "SERVER/function");
  private static final List<String> NEWLINES = List.of("AppendDelimiterToRecord");
  private static final List<String> GUNZIP = List.of("Decompression");
  private static final List<String> LOGS =
      List.of("CloudWatchLogProcessing", "DataMessageExtraction", "True");
  private static final List<String> JSON = List.of("RecordDeAggregation", "SubRecordType", "JSON");

  @Test
  void theOrderIsAwsWhateverTheList() throws Exception {
    endpoint = ProcessingTest::upperCase;
    String destination =
        "s3 { dynamic_partitioning_configuration { enabled: true } error_output_prefix: 'e/'"
            + " prefix: '!{partitionKeyFromQuery:k}/!{partitionKeyFromLambda:length}/' "
            + BUCKET
            + processors(List.of(query("{k: .K}"), FUNCTION, JSON, LOGS, GUNZIP))
            + "}";
    String logs =
        """
        {"messageType": "DATA_MESSAGE", "logEvents": [{"message": "{\\"k\\":\\"a\\"}"}, {"message": "{\\"k\\":\\"bb\\"}"}]}
        """;

    deliver(stream(destination, false), List.of(gzip(logs)));

    assertThat(objects).hasSize(2);
    assertThat(object("data/A/9/").text()).isEqualTo("{\"K\":\"A\"}");
    assertThat(object("data/BB/10/").text()).isEqualTo("{\"K\":\"BB\"}");
  }

  @Test
  void lineBreaksInAFunctionsBase64AreIgnored() throws Exception {
    endpoint =
        call -> new Reply(200, upperCase(call).body().replace("QUJDREVG", "QUJD\\r\\nREVG\\n"));
    deliver(bucket(List.of(FUNCTION)), "abcdef");
    assertThat(object(RECORDS).text()).isEqualTo("ABCDEF");
  }

  @Test
  void whatCannotBeDecompressedIsKeptAsItCame() throws Exception {
    byte[] bomb = gzip("0".repeat(7 << 20));

    deliver(
        stream(bucket(List.of(GUNZIP, LOGS)), false),
        List.of(
            gzip("{\"logEvents\":[{\"message\":\"a\"},{\"message\":\"\"}]}"),
            gzip("{\"messageType\":\"CONTROL_MESSAGE\",\"logEvents\":[{\"message\":\"b\"}]}"),
            "plain".getBytes(UTF_8),
            gzip("{}"),
            bomb));

    assertThat(object(RECORDS).text()).isEqualTo("a\n\n");
    assertThat(errors("data/decompression-failed/"))
        .hasSize(3)
        .startsWith("Decompression failed. plain")
        .endsWith("Decompression failed. " + new String(bomb, UTF_8));
    assertThat(object("data/decompression-failed/").text()).contains("larger than 6 MiB");
    assertThat(counted()).containsEntry("OutputDecompressedRecords.Failed", "3/1");
  }

  @Test
  void recordsAreSplitAtJsonObjectsOrAtADelimiter() throws Exception {
    deliver(bucket(List.of(JSON, NEWLINES)), "{\"a\": \"}é\"}{\"b\":{}}\n {}", "{}[1]");
    assertThat(object(RECORDS).text()).isEqualTo("{\"a\": \"}é\"}\n{\"b\":{}}\n{}\n");
    assertThat(errors(FAILED)).containsExactly("RecordDeAggregation.MalformedData {}[1]");

    List<String> hashes =
        List.of("RecordDeAggregation", "SubRecordType", "DELIMITED", "Delimiter", "IyM=");
    deliver(bucket(List.of(hashes, NEWLINES)), "##a#b####c#", "d##");
    assertThat(object(RECORDS).text()).isEqualTo("a#b\nc#\nd\n");
  }

  @Test
  void kplAggregatesOfAStreamAreUnpacked() throws Exception {
    endpoint = ProcessingTest::upperCase;
    // The keys p and q, and the records "a" of q and "b" of p.
    byte[] message = HexFormat.of().parseHex("0a01700a01711a0508011a01611a0508001a0162");
    ByteArrayOutputStream aggregate = new ByteArrayOutputStream();
    aggregate.writeBytes(HexFormat.of().parseHex("f3899ac2"));
    aggregate.writeBytes(message);
    aggregate.writeBytes(MessageDigest.getInstance("MD5").digest(message));
    byte[] damaged = aggregate.toByteArray();
    damaged[6]++;

    deliver(stream(bucket(List.of(FUNCTION, NEWLINES)), true), List.of(aggregate.toByteArray()));

    assertThat(object(RECORDS).text()).isEqualTo("A\nB\n");
    JsonNode event = calls.getFirst().json();
    assertThat(event.findValuesAsText("partitionKey")).containsExactly("q", "p");
    assertThat(event.findValuesAsText("subsequenceNumber")).containsExactly("0", "1");
    assertThat(event.path("sourceKinesisStreamArn").asText()).endsWith("stream/source");

    deliver(stream("s3 {" + BUCKET + "}", true), List.of(damaged));
    assertThat(object(RECORDS).body()).isEqualTo(damaged);
    deliver(stream("s3 {" + BUCKET + "}", false), List.of(aggregate.toByteArray()));
    assertThat(object(RECORDS).body()).isEqualTo(aggregate.toByteArray());
  }

  @Test
  void eachRecordHasItsOwnResult() throws Exception {
    endpoint = ProcessingTest::upperCase;

    deliver(
        bucket(List.of(FUNCTION)),
        "a",
        "Dropped",
        "ProcessingFailed",
        "Unknown",
        "missing",
        "twice",
        "b");

    assertThat(object(RECORDS).text()).isEqualTo("AB");
    assertThat(counted())
        .containsEntry("ExecuteProcessing.Success", "1/1")
        .containsEntry("SucceedProcessing.Records", "2/1");
    assertThat(errors(FAILED))
        .containsExactly(
            "Lambda.ProcessingFailedStatus ProcessingFailed",
            "Lambda.JsonProcessingException Unknown",
            "Lambda.MissingRecordId missing",
            "Lambda.DuplicatedRecordId twice");
    assertThat(Json.readAll(object(FAILED).body()).getFirst().fieldNames())
        .toIterable()
        .containsExactly(
            "attemptsMade arrivalTimestamp errorCode errorMessage attemptEndingTimestamp rawData lambdaARN"
                .split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "500, 1, 4, Lambda.FunctionError, 500",
    "429, 1, 4, Lambda.InvokeLimitExceeded, 429",
    "200, 1, 1, Lambda.JsonProcessingException, error parsing",
    "200, 6291457, 4, Lambda.FunctionError, larger than 6291456 bytes"
  })
  void aFailedCallKeepsAllItsRecords(
      int status, int bytes, int attempts, String code, String reason) throws Exception {
    endpoint = _ -> new Reply(status, "x".repeat(bytes));

    deliver(bucket(List.of(FUNCTION)), "a", "b");

    assertThat(objects).hasSize(1);
    assertThat(errors(FAILED)).containsExactly(code + " a", code + " b");
    assertThat(counted()).containsEntry("ExecuteProcessing.Success", attempts == 1 ? "1/1" : "0/4");
    assertThat(object(FAILED).text()).contains("\"attemptsMade\":" + attempts, reason);
    assertThat(calls).hasSize(attempts).map(Call::text).containsOnly(calls.getFirst().text());
  }

  @Test
  void aRecordThatTheFunctionFailsIsKeptAsItCame() throws Exception {
    endpoint = ProcessingTest::upperCase;
    byte[] failing = gzip("ProcessingFailed");
    deliver(stream(bucket(List.of(GUNZIP, FUNCTION)), false), List.of(gzip("a"), failing));
    assertThat(object(RECORDS).text()).isEqualTo("A");
    assertThat(object(FAILED).json().path("rawData").binaryValue()).isEqualTo(failing);
  }

  @Test
  void callsAreNoLargerThanTheBufferAndAreNotRepeatedForTheStore() throws Exception {
    endpoint = ProcessingTest::upperCase;
    AtomicInteger failures = new AtomicInteger();
    store = _ -> new Reply(failures.getAndIncrement() < 2 ? 503 : 200, "");

    deliver(
        bucket(List.of(FUNCTION)),
        Collections.nCopies(5, "a".repeat(400_000)).toArray(String[]::new));

    assertThat(calls).map(call -> call.json().path("records").size()).containsExactly(2, 2, 1);
    assertThat(object(RECORDS).text().equals("A".repeat(2_000_000))).isTrue();
  }

  @Test
  void recordsWaitForAFunctionThatTheNodeMayNotCall() {
    allowed = "";

    assertThatThrownBy(() -> deliver(bucket(List.of(FUNCTION)), "a"))
        .isInstanceOf(DeliveryFailure.class)
        .hasMessageContaining("not public and not allowed");
    assertThat(calls).isEmpty();
    assertThat(objects).isEmpty();
  }

  /** A function that returns data in upper case, unless the data asks for something else. */
  private static Reply upperCase(Call call) {
    ObjectNode response = Json.object();
    ArrayNode results = response.putArray("records");
    for (JsonNode record : call.json().path("records")) {
      String data = decoded(record.path("data"));
      ObjectNode result =
          Json.object()
              .put("recordId", record.path("recordId").asText())
              .put("result", Character.isUpperCase(data.charAt(0)) ? data : "Ok")
              .put("data", data.toUpperCase(Locale.ROOT).getBytes(UTF_8));
      result.putObject("metadata").putObject("partitionKeys").put("length", data.length());
      results.addAll(
          Collections.nCopies(data.equals("missing") ? 0 : data.equals("twice") ? 2 : 1, result));
    }
    return new Reply(200, response.toString());
  }

  private static String bucket(List<List<String>> processors) {
    return "s3 {" + BUCKET + processors(processors) + "}";
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(text.getBytes(UTF_8));
    }
    return compressed.toByteArray();
  }
}
