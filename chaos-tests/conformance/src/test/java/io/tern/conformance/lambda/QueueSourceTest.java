package io.tern.conformance.lambda;

import static io.tern.conformance.lambda.MappingApiTest.filter;
import static io.tern.functions.Lambda.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import io.tern.functions.FunctionServer;
import io.tern.functions.FunctionServer.Response;
import io.tern.functions.Lambda;
import io.tern.functions.Lambda.Recording;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ListMappingStatsRequest;
import io.tern.proto.console.ReaderStats;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/** What a mapping does with the messages of a queue. */
@OnEachDeployment
class QueueSourceTest extends MappingCase {
  QueueSourceTest(Deployment deployment) {
    super(deployment);
  }

  @Test
  void aMessageReachesTheFunctionInAwsFormatAndIsDeleted() {
    String queue = queue();
    Recording function = new Recording(_ -> Response.SUCCESS);
    map(queue, function, _ -> {});
    MessageAttributeValue binary =
        MessageAttributeValue.builder()
            .dataType("Binary")
            .binaryValue(SdkBytes.fromUtf8String("hi"))
            .build();

    String id =
        lambda
            .sqs()
            .sendMessage(r ->
                r.queueUrl(lambda.url(queue))
                    .messageBody("t\"ea 🍵")
                    .messageAttributes(Map.of("b", binary)))
            .messageId();

    function.awaitBody("t\"ea 🍵");
    JsonNode record = function.calls().getFirst().records().getFirst();
    assertThat(record.fieldNames())
        .toIterable()
        .containsExactly(
            "messageId",
            "receiptHandle",
            "body",
            "attributes",
            "messageAttributes",
            "md5OfMessageAttributes",
            "md5OfBody",
            "eventSource",
            "eventSourceARN",
            "awsRegion");
    assertThat(record.get("messageId").asText()).isEqualTo(id);
    assertThat(record.get("eventSourceARN").asText()).isEqualTo(queue);
    assertThat(record.at("/attributes/ApproximateReceiveCount").textValue()).isEqualTo("1");
    assertThat(record.at("/messageAttributes/b"))
        .isEqualTo(
            FunctionServer.json(
                """
                {"binaryValue":"aGk=","stringListValues":[],"binaryListValues":[],"dataType":"Binary"}
                """));
    until(() -> lambda.count(queue) == 0);
  }

  @Test
  void largeMessagesAreReadFromEachPartOfASpreadQueue() {
    String queue = queue("TernPartitions", "2");
    List<String> bodies = IntStream.range(0, 6).mapToObj(i -> i + "x".repeat(50_000)).toList();
    bodies.forEach(body -> lambda.send(queue, body));
    Recording function = new Recording(_ -> Response.SUCCESS);

    map(queue, function, _ -> {});

    bodies.forEach(function::awaitBody);
  }

  @Test
  void noKindOfFailureDeletesAMessage() {
    Map<String, Response> failures =
        Map.of(
            "exception",
            Response.EXCEPTION,
            "emulated exception",
            Response.EMULATED_EXCEPTION,
            "emulated timeout",
            Response.EMULATED_TIMEOUT,
            "status",
            new Response(500, "", ""),
            "throttled",
            new Response(429, "", ""),
            "not JSON",
            Response.ok("{\"batchItemFailures\":["),
            "unknown id",
            Response.ok("{\"batchItemFailures\":[{\"itemIdentifier\":\"x\"}]}"),
            "oversized",
            Response.ok(" ".repeat((6 << 20) + 1)));
    String deadLetters = queue();
    String queue = queue("VisibilityTimeout", "1", "RedrivePolicy", Lambda.redrive(deadLetters, 1));
    lambda.send(queue, failures.keySet().toArray(String[]::new));
    lambda.send(queue, "hangs");

    map(
        queue,
        event -> {
          Response response = failures.get(event.bodies().getFirst());
          if (response == null) {
            new CountDownLatch(1).await();
          }
          return response == null ? Response.SUCCESS : response;
        },
        Lambda.reportingFailures().andThen(r -> r.batchSize(1)));

    assertThat(lambda.receive(deadLetters, failures.size() + 1))
        .containsAll(failures.keySet())
        .contains("hangs");
  }

  @Test
  void onlyReportedMessagesStay() {
    String queue = queue("VisibilityTimeout", "600");
    lambda.send(queue, "a", "b", "c");
    Recording function =
        new Recording(event -> {
          // The function decides when its failed message comes back.
          for (JsonNode record : event.records()) {
            if (record.get("body").asText().equals("b")
                && record.at("/attributes/ApproximateReceiveCount").asInt() == 1) {
              String handle = record.get("receiptHandle").asText();
              lambda
                  .sqs()
                  .changeMessageVisibility(r ->
                      r.queueUrl(lambda.url(queue)).receiptHandle(handle).visibilityTimeout(1));
              return event.failing(List.of("b"));
            }
          }
          return Response.SUCCESS;
        });

    map(queue, function, Lambda.reportingFailures());

    until(() -> lambda.count(queue) == 0);
    assertThat(function.bodies()).containsExactlyInAnyOrder("a", "b", "c", "b");
  }

  @Test
  void aFailureKeepsTheLaterMessagesOfItsGroup() {
    String queue = fifoQueue("VisibilityTimeout", "600");
    lambda.send(queue, "a1", "a2", "a3", "b1");
    Recording function = new Recording(event -> event.failing(List.of("a2")));

    String uuid = map(queue, function, Lambda.reportingFailures());

    until(() -> stats(uuid).getDeliveredRecords() == 2);
    assertThat(lambda.count(queue)).isEqualTo(2);
    assertThat(function.bodies()).containsSubsequence("a1", "a2", "a3").contains("b1").hasSize(4);
    assertThat(function.calls().getFirst().records().getFirst().get("attributes").fieldNames())
        .toIterable()
        .contains("MessageGroupId", "MessageDeduplicationId", "SequenceNumber");
  }

  @Test
  void aBatchWaitsForItsSizeAndCountsOnlyWhatMatchesAFilter() {
    String queue = queue();
    Recording function = new Recording(_ -> Response.SUCCESS);
    map(
        queue,
        function,
        r ->
            r.batchSize(12)
                .maximumBatchingWindowInSeconds(300)
                .filterCriteria(criteria ->
                    criteria.filters(
                        filter("{\"body\":{\"n\":[{\"numeric\":[\">=\",3]}]}}"),
                        filter("{\"body\":[{\"prefix\":\"plain\"}]}"))));

    lambda.send(queue, "other text", "{\"n\":5} and more", "plain text");
    lambda.send(
        queue, IntStream.range(0, 14).mapToObj(n -> "{\"n\":" + n + "}").toArray(String[]::new));

    until(() -> lambda.count(queue) == 0);
    assertThat(function.batches()).hasSize(1);
    assertThat(function.bodies()).hasSize(12).contains("plain text", "{\"n\":3}", "{\"n\":13}");
  }

  @Test
  void aBatchGoesAtTheEndOfItsWindowAndIsSplitAtSixMegabytes() {
    String queue = queue("VisibilityTimeout", "600");
    // Each quote takes two bytes in the event.
    String large = "\"".repeat(1_000_000);
    lambda.send(queue, large, large, large, large);
    Recording function = new Recording(_ -> Response.SUCCESS);

    map(queue, function, r -> r.maximumBatchingWindowInSeconds(1));

    until(() -> lambda.count(queue) == 0);
    assertThat(function.calls()).allMatch(call -> call.payload().length() <= 6 << 20);
    assertThat(function.bodies().size()).isEqualTo(4);
  }

  @Test
  void aChangeWithinAWindowUsesUpNoReceive() {
    String queue = queue();
    Recording function = new Recording(_ -> Response.SUCCESS);
    String uuid =
        map(
            queue,
            function,
            r ->
                r.maximumBatchingWindowInSeconds(300)
                    .filterCriteria(all -> all.filters(filter("{\"body\":[\"tea\"]}"))));
    lambda.send(queue, "tea", "coffee");
    // The second message is discarded, so the first one waits in the window.
    until(() -> lambda.count(queue) == 1);

    lambda.api().updateEventSourceMapping(r -> r.uuid(uuid).batchSize(1));

    function.awaitBody("tea");
    JsonNode record = function.calls().getFirst().records().getFirst();
    assertThat(record.at("/attributes/ApproximateReceiveCount").asInt()).isEqualTo(1);
    assertThat(record.get("md5OfMessageAttributes").isNull()).isTrue();
  }

  @Test
  void concurrencyStaysWithinItsMaximum() {
    String queue = queue("VisibilityTimeout", "600");
    lambda.send(queue, "1", "2", "3", "4", "5", "6");
    AtomicInteger running = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    CountDownLatch both = new CountDownLatch(2);

    map(
        queue,
        _ -> {
          most.accumulateAndGet(running.incrementAndGet(), Math::max);
          both.countDown();
          both.await();
          var _ = lambda.count(queue);
          running.decrementAndGet();
          return Response.SUCCESS;
        },
        r -> r.batchSize(1).scalingConfig(scaling -> scaling.maximumConcurrency(2)));

    until(() -> lambda.count(queue) == 0);
    assertThat(most).hasValue(2);
  }

  @Test
  void aDisabledMappingTakesNothing() {
    String queue = queue();
    Recording function = new Recording(_ -> Response.SUCCESS);
    String uuid = map(queue, function, _ -> {});

    lambda.api().updateEventSourceMapping(r -> r.uuid(uuid).enabled(false));
    lambda.send(queue, "for me");
    assertThat(lambda.receive(queue, 1)).containsExactly("for me");
    lambda.send(queue, "for the function");
    lambda.api().updateEventSourceMapping(r -> r.uuid(uuid).enabled(true));

    function.awaitBody("for the function");
    assertThat(function.bodies()).doesNotContain("for me");
  }

  @Test
  void aDeadFunctionDelaysNobodyElseAndSaysWhy() {
    String blocked = queue("VisibilityTimeout", "600");
    String failing = queue("VisibilityTimeout", "600");
    String healthy = queue();
    lambda.send(blocked, "a", "b", "c", "d", "e", "f");
    lambda.send(failing, "a");
    Recording hanging =
        new Recording(_ -> {
          new CountDownLatch(1).await();
          return Response.SUCCESS;
        });
    Recording function = new Recording(_ -> Response.SUCCESS);
    map(blocked, hanging, r -> r.batchSize(1));
    String dead = map(failing, _ -> Response.ok("x".repeat((6 << 20) + 1)), _ -> {});
    map(healthy, function, _ -> {});

    // More than five at once shows that concurrency grows.
    until(() -> hanging.calls().size() == 6 && stats(dead).getFailing());
    lambda.send(healthy, "tea");

    function.awaitBody("tea");
    until(() -> stats(dead).getRecordsBehind() == 1 && stats(dead).getMillisBehind() > 0);
    assertThat(stats(dead).getLastError()).isEqualTo("The response is larger than 6291456 bytes");
  }

  @Test
  void withoutLambdaUrlAFunctionsNameTakesNothing() {
    String queue = queue();
    String uuid = map(queue, _ -> Response.SUCCESS, r -> r.functionName("brew:live"));
    lambda.send(queue, "tea");

    until(() -> stats(uuid).getFailing());

    assertThat(stats(uuid).getLastError()).contains("--lambda-url");
    assertThat(lambda.api().getEventSourceMapping(r -> r.uuid(uuid)).functionArn())
        .isEqualTo("arn:aws:lambda:us-east-1:000000000000:function:brew:live");
    assertThat(lambda.receive(queue, 1)).containsExactly("tea");
  }

  private ReaderStats stats(String uuid) {
    return ConsoleGrpc.newBlockingStub(deployment.grpc())
        .listMappingStats(ListMappingStatsRequest.newBuilder().setUuid(uuid).build())
        .getMappings(0)
        .getReader();
  }
}
