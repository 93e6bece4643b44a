package io.tern.node.kinesis;

import static io.tern.node.kinesis.KinesisCalls.CODEC;
import static io.tern.node.kinesis.KinesisCalls.bytes;
import static io.tern.node.kinesis.KinesisCalls.cbor;
import static io.tern.node.kinesis.KinesisCalls.json;
import static io.tern.node.kinesis.KinesisCalls.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tern.proto.kinesis.CreateStreamRequest;
import io.tern.proto.kinesis.GetRecordsResult;
import io.tern.proto.kinesis.GetShardIteratorRequest;
import io.tern.proto.kinesis.ListQueuesResult;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.kinesis.PutRecordRequest;
import io.tern.proto.kinesis.PutRecordsRequest;
import io.tern.proto.kinesis.PutRecordsRequestEntry;
import io.tern.proto.kinesis.PutRecordsResult;
import io.tern.proto.kinesis.StreamRecord;
import io.tern.proto.kinesis.SubscribeToShardEvent;
import io.tern.protocols.Decoded;
import io.tern.protocols.Requests;
import io.tern.protocols.StreamingProtocol;
import io.tern.protocols.TernException;
import io.tern.protocols.WireBody;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes of Kinesis' JSON, CBOR and event streams, as AWS and its SDKs write them. */
class KinesisProtocolTest {
  private static final GetRecordsResult EMPTY_RECORD =
      GetRecordsResult.newBuilder()
          .addRecords(
              StreamRecord.newBuilder()
                  .setApproximateArrivalTimestamp(1_700_000_000_120L)
                  .setData(ByteString.EMPTY))
          .setMillisBehindLatest(0)
          .build();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bf 67'Records' 9f bf 64'Data' 42'hi' 6c'PartitionKey' 61'a' ff ff 6a'StreamName' 61's' ff",
        "a2 67'Records' 81 a2 64'Data' 42'hi' 6c'PartitionKey' 61'a' 6a'StreamName' 61's'",
        "d9d9f7 a3 7807'Records' 9801 a2 64'Data' 5f 41'h' 41'i' ff 6c'PartitionKey' 7f 61'a' ff"
            + " 61'x' a1 61'y' 83 f5 f6 f93c00 6a'StreamName' 61's'"
      })
  void cborOfEitherLengthIsRead(String items) {
    assertThat(read(cbor("PutRecords", items)))
        .isEqualTo(
            PutRecordsRequest.newBuilder()
                .setStreamName("s")
                .addRecords(
                    PutRecordsRequestEntry.newBuilder()
                        .setData(ByteString.copyFromUtf8("hi"))
                        .setPartitionKey("a"))
                .build());
  }

  @Test
  void aBlobOfCborIsAViewOfTheRequest() {
    WireRequest request = cbor("PutRecord", "a1 64'Data' 42'hi'");
    ByteString data = ((PutRecordRequest) read(request)).getData();
    request.body()[request.body().length - 1] = 'o';
    assertThat(data.toStringUtf8()).isEqualTo("ho");
  }

  @Test
  void timesAreSecondsInJsonAndMillisecondsInCbor() {
    Message expected = GetShardIteratorRequest.newBuilder().setTimestamp(1700000000123L).build();
    String operation = "GetShardIterator";
    assertThat(read(json(operation, "{'Timestamp':1700000000.123999}"))).isEqualTo(expected);
    assertThat(read(json(operation, "{'Timestamp' : 1.700000000123E9}"))).isEqualTo(expected);
    assertThat(read(cbor(operation, "bf 69'Timestamp' c1 1b0000018bcfe5687b ff")))
        .isEqualTo(expected);
    assertThat(answer(json("GetRecords", "{}"), EMPTY_RECORD))
        .asString()
        .isEqualTo(
            "{\"Records\":[{\"ApproximateArrivalTimestamp\":1700000000.120,\"Data\":\"\"}],"
                + "\"MillisBehindLatest\":0}");
    assertThat(answer(cbor("GetRecords", "a0"), EMPTY_RECORD))
        .isEqualTo(
            bytes(
                "bf 67'Records' 9f bf 781b'ApproximateArrivalTimestamp' c1 1b0000018bcfe56878"
                    + " 64'Data' 40 ff ff 72'MillisBehindLatest' 00 ff"));
  }

  @Test
  void emptyAndZeroValuesArePresent() {
    assertThat(((PutRecordRequest) read(json("PutRecord", "{'Data':''}"))).hasData()).isTrue();
    assertThat(((PutRecordRequest) read(json("PutRecord", "{'Data':null}"))).hasData()).isFalse();
    Message none = PutRecordsResult.newBuilder().setFailedRecordCount(0).build();
    assertThat(answer(json("PutRecords", ""), none))
        .asString()
        .isEqualTo("{\"FailedRecordCount\":0,\"Records\":[]}");
    assertThat(
            answer(json("ListQueues", "{'MaxResults':5}"), ListQueuesResult.getDefaultInstance()))
        .asString()
        .isEqualTo("{\"QueueSummaries\":[]}");
  }

  @Test
  void anOperationWithoutResultHasAnEmptyBody() {
    WireResponse response =
        CODEC.render(CODEC.decode(cbor("CreateStream", "")), NoResult.getDefaultInstance(), "id");
    assertThat(response.body()).isEmpty();
    assertThat(response.contentType()).isEqualTo(KinesisCalls.CBOR);
    assertThat(response.headers())
        .extracting(WireResponse.Header::name)
        .containsExactly("x-amzn-RequestId", "x-amz-id-2");
  }

  @ParameterizedTest
  @CsvSource({"100000000000, 2147483647", "-1e999999999, -2147483648", "2.9, 2", "1e-999999999, 0"})
  void numbersAreCut(String number, int expected) {
    Message read = read(json("CreateStream", "{'ShardCount':" + number + "}"));
    assertThat(((CreateStreamRequest) read).getShardCount()).isEqualTo(expected);
  }

  @Test
  void base64MayBeEscaped() {
    Message read =
        read(
            json(
                "PutRecords", "{'Records':[{'Data':'\\/\\/\\/\\/'},{'D\\u0061ta':'\\u002B/8='}]}"));
    assertThat(((PutRecordsRequest) read).getRecordsList())
        .extracting(entry -> entry.getData().toByteArray())
        .containsExactly(bytes("ffffff"), bytes("fbff"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PutRecord | {'StreamName':true} | class java.lang.Boolean can not be converted to an String
          PutRecord | {'StreamName':1} | class com.amazon.coral.value.json.numbers.TruncatingBigNumber can not be converted to an String
          PutRecord | {'StreamName':[]} | Start of list found where not expected
          PutRecord | {'StreamName':{}} | Start of structure or map found where not expected.
          PutRecord | {'Data':'23456'} | '23456' can not be converted to a Blob: Base64 encoded length is expected a multiple of 4 bytes but found: 5
          PutRecord | {'Data':'23*5'} | '23*5' can not be converted to a Blob: Invalid Base64 character: '*'
          PutRecords | {'Records':1} | Expected list or null
          PutRecords | {'Records':[1]} | Expected null
          CreateStream | {'Tags':'a'} | Expected map or null
          CreateStream | {'ShardCount':'23'} | class java.lang.String can not be converted to an Integer
          GetShardIterator | {'Timestamp':'23'} | class java.lang.String can not be converted to milliseconds since epoch
          PutRecord | {'a':1,} | The request body is not valid JSON, at byte 7.
          PutRecord | {'a':01} | The request body is not valid JSON, at byte 7.
          PutRecord | {}{} | The request body is not valid JSON, at byte 2.
          """)
  void typeErrorsAreWordedAsByAws(String operation, String document, String text) {
    assertThat(refusal(json(operation, document)))
        .isEqualTo("400 {\"__type\":\"SerializationException\",\"Message\":\"" + text + "\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a1 61'x' 5b7fffffffffffffff | not valid CBOR
          a1 67'Records' 9affffffff | not valid CBOR
          bf 64'Data' 5f 5f ff ff ff | not valid CBOR
          a1 01 01 | must be texts
          a1 6a'StreamName' 61ff | not valid UTF-8
          a0 00 | not valid CBOR
          """)
  void malformedCborIsRefusedInCbor(String items, String text) {
    assertThat(refusal(cbor("PutRecords", items))).contains("vSerializationException", text);
  }

  @Test
  void depthAndCountAreBounded() {
    assertThat(refusal(cbor("PutRecord", "a1 61'x'" + "81".repeat(100_000)))).contains("nested");
    assertThat(refusal(json("PutRecord", "{'x':" + "[".repeat(100_000)))).contains("nested");
    assertThat(refusal(cbor("PutRecord", "c1".repeat(100_000)))).contains("65536 parts");
    assertThat(refusal(cbor("PutRecords", "a1 67'Records' 9f" + "a0".repeat(100_000))))
        .contains("65536 parts");
  }

  @Test
  void kinesisTakesLargerRequestsThanQueues() {
    byte[] body = " ".repeat(2 * Limits.REQUEST_BYTES).getBytes(StandardCharsets.US_ASCII);
    assertThat(read(request(KinesisCalls.JSON, "PutRecord", body)))
        .isEqualTo(PutRecordRequest.getDefaultInstance());
    assertThat(refusal(Requests.json("SendMessage", body))).startsWith("413").contains("8388608");
    assertThat(refusal(request(KinesisCalls.JSON, "PutRecord", new byte[body.length + 1])))
        .startsWith("413")
        .contains("16777216");
  }

  @Test
  void whatIsNotThereIsRefused() {
    assertThat(refusal(json("Nothing", "{}")))
        .isEqualTo("400 {\"__type\":\"UnknownOperationException\"}");
    assertThat(refusal(json("CreateChannel", "{}")))
        .startsWith("400 {\"__type\":\"UnsupportedOperation\"")
        .contains("CreateChannel");
    assertThat(refusal(request("application/json", "ListStreams", new byte[0])))
        .startsWith("404 {\"Output\":{\"__type\":\"com.amazon.coral.service#UnknownOperation");
    assertThat(refusal(request("", "ListStreams", new byte[0])))
        .startsWith("404 <UnknownOperationException>");
  }

  @ParameterizedTest
  @CsvSource({
    "MISSING_AUTHENTICATION_TOKEN, 400, MissingAuthenticationTokenException",
    "INCOMPLETE_SIGNATURE, 400, IncompleteSignatureException",
    "SIGNATURE_DOES_NOT_MATCH, 400, InvalidSignatureException",
    "ACCESS_DENIED, 400, AccessDeniedException",
    "REQUEST_THROTTLED, 400, LimitExceededException",
    "INVALID_PARAMETER_VALUE, 400, InvalidArgumentException",
    "SERVICE_UNAVAILABLE, 503, ServiceUnavailable",
    "INTERNAL_FAILURE, 500, InternalFailure"
  })
  void commonErrorsHaveTheNamesOfKinesis(ErrorCode code, int status, String type) {
    WireResponse response =
        CODEC.protocolOf(json("PutRecord", "")).renderError(new TernException(code), "id");
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.body()).asString().startsWith("{\"__type\":\"" + type + "\"");
  }

  @Test
  void eventsAreFramedAsByAws() {
    Decoded call = CODEC.decode(json("SubscribeToShard", "{}"));
    StreamingProtocol protocol = (StreamingProtocol) call.protocol();
    assertThat(protocol.renderStart("id").body())
        .isEqualTo(
            bytes(
                "00000047 00000035 d9429f13 0d':message-type' 07 0005'event'"
                    + " 0b':event-type' 07 0010'initial-response' '{}' 8de0c8a3"));
    Message heartbeat =
        SubscribeToShardEvent.newBuilder()
            .setContinuationSequenceNumber("0")
            .setMillisBehindLatest(0)
            .build();
    assertThat(protocol.renderEvent(call.operation(), heartbeat).toByteArray())
        .hasSize(177)
        .startsWith(bytes("000000b1 0000005b b43c76b1"));
    assertThat(protocol.renderFailure(new TernException(ErrorCode.SERVICE_UNAVAILABLE)).array())
        .asString(StandardCharsets.ISO_8859_1)
        .contains("exception", "InternalFailureException", "temporarily unavailable");
  }

  @ParameterizedTest
  @ValueSource(strings = {KinesisCalls.JSON, KinesisCalls.CBOR})
  void anAnswerWithRecordsIsSizedOnce(String contentType) {
    StreamRecord record =
        StreamRecord.newBuilder()
            .setSequenceNumber("4".repeat(56))
            .setApproximateArrivalTimestamp(1_700_000_000_120L)
            .setData(ByteString.copyFrom(new byte[1_000]))
            .setPartitionKey("k")
            .setEncryptionType("KMS")
            .build();
    Message result =
        GetRecordsResult.newBuilder()
            .addAllRecords(Collections.nCopies(500, record))
            .setNextShardIterator("i".repeat(512))
            .build();
    WireBody body =
        CODEC
            .render(CODEC.decode(request(contentType, "GetRecords", new byte[0])), result, "id")
            .content();
    assertThat(body.array().length).isLessThan(body.length() * 11 / 10);
  }

  private static Message read(WireRequest request) {
    return CODEC.decode(request).request();
  }

  private static byte[] answer(WireRequest request, Message result) {
    return CODEC.render(CODEC.decode(request), result, Requests.ID).body();
  }

  private static String refusal(WireRequest request) {
    TernException error = catchThrowableOfType(TernException.class, () -> read(request));
    WireResponse response = CODEC.protocolOf(request).renderError(error, Requests.ID);
    return response.status() + " " + new String(response.body(), StandardCharsets.ISO_8859_1);
  }
}
