package io.tern.conformance.lambda;

import static io.tern.conformance.lambda.MappingApiTest.filter;
import static io.tern.functions.Lambda.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.AwsClients;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import io.tern.functions.FunctionServer;
import io.tern.functions.FunctionServer.Response;
import io.tern.functions.Lambda;
import io.tern.functions.Lambda.Recording;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.sns.SnsClient;

/** What a mapping does with the records of a stream. The rules in detail are tested in process. */
@OnEachDeployment
class StreamSourceTest extends MappingCase {
  StreamSourceTest(Deployment deployment) {
    super(deployment);
  }

  @Test
  void recordsFromLatestOnReachTheFunctionInAwsFormat() {
    String stream = stream();
    lambda.put(stream, "{\"kind\":\"tea\",\"old\":true}");
    Recording function = new Recording(_ -> Response.SUCCESS);
    String uuid =
        map(
            stream,
            function,
            r ->
                r.startingPosition("LATEST")
                    .filterCriteria(all -> all.filters(filter("{\"data\":{\"kind\":[\"tea\"]}}"))));

    lambda.put(stream, "{\"kind\":\"coffee\"}", "plain", "{\"kind\":\"tea\"}");

    until(() -> result(uuid).equals("OK"));
    assertThat(function.bodies()).containsOnly("{\"kind\":\"tea\"}");
    JsonNode record = function.calls().getFirst().records().getFirst();
    assertThat(record.get("eventID").asText())
        .isEqualTo("shardId-000000000000:" + record.at("/kinesis/sequenceNumber").asText());
    assertThat(record.get("eventSourceARN").asText()).isEqualTo(stream);
    assertThat(record.get("eventName").asText()).isEqualTo("aws:kinesis:record");
    assertThat(record.at("/kinesis/partitionKey").asText()).isEqualTo("{");
    assertThat(record.at("/kinesis/approximateArrivalTimestamp").isNumber()).isTrue();
  }

  @Test
  void bisectingSendsOnlyTheBadRecordToTheQueue() {
    String stream = stream();
    String failures = queue();
    lambda.put(stream, "a1", "a2", "a3", "a4");
    Recording function =
        new Recording(event ->
            event.bodies().contains("a2") ? Response.EMULATED_EXCEPTION : Response.SUCCESS);

    map(
        stream,
        function,
        Lambda.givingUp(1, failures).andThen(r -> r.bisectBatchOnFunctionError(true)));

    function.awaitBody("a4");
    JsonNode report = FunctionServer.json(lambda.receive(failures, 1).getFirst());
    until(() -> function.batches().contains(List.of("a3", "a4")));
    String bad =
        function.calls().getFirst().records().get(1).at("/kinesis/sequenceNumber").asText();
    assertThat(report.at("/requestContext/condition").asText()).isEqualTo("RetryAttemptsExhausted");
    assertThat(report.at("/requestContext/approximateInvokeCount").asInt()).isEqualTo(2);
    assertThat(report.at("/responseContext/functionError").asText()).isEqualTo("Unhandled");
    assertThat(report.at("/KinesisBatchInfo/startSequenceNumber").asText()).isEqualTo(bad);
    assertThat(report.at("/KinesisBatchInfo/endSequenceNumber").asText()).isEqualTo(bad);
    assertThat(report.at("/KinesisBatchInfo/streamArn").asText()).isEqualTo(stream);
  }

  @Test
  void aTopicCanBeTheFailureDestination() {
    String stream = stream();
    String failures = queue();
    try (SnsClient sns =
        AwsClients.client(
            SnsClient.builder(),
            deployment.endpoint(),
            AwsBasicCredentials.create("test", "test"))) {
      String topic = sns.createTopic(r -> r.name(deployment.newName("failures"))).topicArn();
      sns.subscribe(r ->
          r.topicArn(topic)
              .protocol("sqs")
              .endpoint(failures)
              .attributes(Map.of("RawMessageDelivery", "true")));
      lambda.put(stream, "a1", "a2");

      map(
          stream,
          event -> event.failing(List.of("a2")),
          Lambda.givingUp(0, topic).andThen(Lambda.reportingFailures()));
    }

    JsonNode report = FunctionServer.json(lambda.receive(failures, 1).getFirst());
    assertThat(report.at("/KinesisBatchInfo/batchSize").asInt()).isEqualTo(1);
    assertThat(report.at("/responseContext/functionError").isNull()).isTrue();
  }

  @Test
  void aFailingShardWaitsAndGoesOnWithTheNextFunction() {
    String stream = stream();
    lambda.put(stream, "a1");
    Recording broken = new Recording(_ -> Response.EMULATED_TIMEOUT);
    Recording repaired = new Recording(_ -> Response.SUCCESS);
    String uuid = map(stream, broken, _ -> {});
    until(() -> result(uuid).startsWith("PROBLEM"));
    lambda.put(stream, "a2");

    lambda
        .api()
        .updateEventSourceMapping(
            r -> r.uuid(uuid).functionName(functions.define("new", repaired)));

    repaired.awaitBody("a2");
    assertThat(broken.bodies()).containsOnly("a1");
    assertThat(repaired.bodies()).containsSubsequence("a1", "a2");
    assertThat(repaired.calls().getFirst().requestId())
        .isEqualTo(broken.calls().getFirst().requestId());
  }

  @Test
  void aConsumerIsReadLikeItsStream() {
    String stream = stream();
    String consumer =
        lambda
            .kinesis()
            .registerStreamConsumer(r -> r.streamARN(stream).consumerName("function"))
            .consumer()
            .consumerARN();
    Recording function = new Recording(_ -> Response.SUCCESS);
    map(consumer, function, _ -> {});

    lambda.put(stream, "a1");

    function.awaitBody("a1");
    assertThat(function.calls().getFirst().records().getFirst().get("eventSourceARN").asText())
        .isEqualTo(consumer);
  }

  private String result(String uuid) {
    return lambda.api().getEventSourceMapping(r -> r.uuid(uuid)).lastProcessingResult();
  }
}
