package io.tern.conformance.kinesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.conformance.ClosedRun;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/** What clients that speak JSON get. The SDK can be switched to JSON only for a whole process. */
@OnEachDeployment
class StreamJsonTest {
  private final Deployment deployment;
  private final Kinesis kinesis;

  StreamJsonTest(Deployment deployment) {
    this.deployment = deployment;
    this.kinesis = Kinesis.of(deployment);
  }

  @Test
  void jsonAndCborShowTheSameRecordAndTime() throws Exception {
    String name = deployment.newName("json");
    assertThat(call("CreateStream", "{'StreamName':'%s','ShardCount':1}".formatted(name)))
        .isEmpty();
    assertThat(
            call(
                "PutRecords",
                "{'StreamName':'%s','Records':[{'PartitionKey':'a','Data':'dGVh'}]}"
                    .formatted(name)))
        .contains("'FailedRecordCount':0")
        .doesNotContain("EncryptionType");
    String start = kinesis.iterator(name, 0, "TRIM_HORIZON");
    var record = kinesis.records(start).getFirst();
    BigDecimal seconds = BigDecimal.valueOf(record.approximateArrivalTimestamp().toEpochMilli(), 3);

    String iterator =
        call(
            "GetShardIterator",
            "{'StreamName':'%s','ShardId':'0','ShardIteratorType':'AT_TIMESTAMP','Timestamp':%s}"
                .formatted(name, seconds));
    String read = call("GetRecords", iterator);

    assertThat(record.data().asUtf8String()).isEqualTo("tea");
    assertThat(read)
        .contains("'Data':'dGVh'", "'MillisBehindLatest':0", record.sequenceNumber())
        .doesNotContain("ChildShards");
    assertThat(
            new BigDecimal(read.replaceFirst(".*'ApproximateArrivalTimestamp':([\\d.E]+).*", "$1")))
        .isEqualByComparingTo(seconds);
  }

  @Test
  void descriptionsHaveTheirEmptyMembersAndErrorsTheirType() throws Exception {
    String stream = "{'StreamName':'%s'}".formatted(kinesis.newStream(1));

    assertThat(call("DescribeStream", stream))
        .contains("'EnhancedMonitoring':[{'ShardLevelMetrics':[]}]", "'HasMoreShards':false")
        .doesNotContain("KeyId", "ParentShardId", "EndingSequenceNumber");
    assertThat(call("DescribeStreamSummary", stream)).contains("'ConsumerCount':0");
    assertThat(call("ListTagsForStream", stream)).isEqualTo("{'Tags':[],'HasMoreTags':false}");
    assertThat(call("ListShards", "{}"))
        .contains(
            "InvalidArgumentException'", "Either NextToken or StreamName should be provided.");
  }

  /** Request and answer have single quotes in place of double ones. */
  private String call(String operation, String request) throws Exception {
    String body = request.replace('\'', '"');
    HttpRequest.Builder post =
        HttpRequest.newBuilder(deployment.endpoint().resolve("/"))
            .header("Content-Type", "application/x-amz-json-1.1")
            .header("X-Amz-Target", "Kinesis_20131202." + operation)
            .POST(HttpRequest.BodyPublishers.ofString(body));
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(
              ClosedRun.signed(post, "kinesis", body), HttpResponse.BodyHandlers.ofString())
          .body()
          .replace('"', '\'');
    }
  }
}
