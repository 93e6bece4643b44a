package io.tern.conformance.lambda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tern.chaos.Concurrently;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import io.tern.functions.FunctionServer.Response;
import io.tern.functions.Lambda;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingRequest;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingResponse;
import software.amazon.awssdk.services.lambda.model.EventSourceMappingConfiguration;
import software.amazon.awssdk.services.lambda.model.Filter;
import software.amazon.awssdk.services.lambda.model.GetEventSourceMappingResponse;
import software.amazon.awssdk.services.lambda.model.InvalidParameterValueException;
import software.amazon.awssdk.services.lambda.model.LambdaException;
import software.amazon.awssdk.services.lambda.model.ResourceConflictException;
import software.amazon.awssdk.services.lambda.model.ResourceNotFoundException;
import software.amazon.awssdk.services.lambda.model.UpdateEventSourceMappingResponse;

/** The operations on mappings and their tags. */
@OnEachDeployment
class MappingApiTest extends MappingCase {
  private final LambdaClient api = lambda.api();
  private final String function = functions.define("unused", _ -> Response.SUCCESS);

  MappingApiTest(Deployment deployment) {
    super(deployment);
  }

  @Test
  void theMappingOfAQueueFromCreateToDelete() {
    String queue = queue();
    CreateEventSourceMappingResponse created =
        api.createEventSourceMapping(r -> r.eventSourceArn(queue).functionName(function));
    String uuid = created.uuid();

    assertThat(created.sdkHttpResponse().statusCode()).isEqualTo(202);
    assertThat(created.toBuilder().lastModified(null).build().toString())
        .contains("BatchSize=10", "MaximumBatchingWindowInSeconds=0", "FunctionResponseTypes=[]")
        .contains("State=Creating", "StateTransitionReason=USER_INITIATED")
        .doesNotContain("LastProcessingResult", "DestinationConfig", "MaximumRetryAttempts");
    assertThat(created.eventSourceMappingArn())
        .isEqualTo("arn:aws:lambda:us-east-1:000000000000:event-source-mapping:" + uuid);
    assertThat(get(uuid).state()).isEqualTo("Enabled");

    UpdateEventSourceMappingResponse updated =
        api.updateEventSourceMapping(r ->
            r.uuid(uuid)
                .enabled(false)
                .functionResponseTypesWithStrings("ReportBatchItemFailures")
                .scalingConfig(scaling -> scaling.maximumConcurrency(1))
                .filterCriteria(criteria -> criteria.filters(filter("{\"body\": [\"a\"]}"))));
    assertThat(updated.state()).isEqualTo("Disabling");
    api.updateEventSourceMapping(r -> r.uuid(uuid).batchSize(3).scalingConfig(_ -> {}));
    assertThat(get(uuid).toString())
        .contains(
            "State=Disabled", "BatchSize=3", "[ReportBatchItemFailures]", "{\"body\": [\"a\"]}")
        .doesNotContain("ScalingConfig");
    api.updateEventSourceMapping(
        r -> r.uuid(uuid).functionResponseTypesWithStrings(List.of()).filterCriteria(_ -> {}));
    assertThat(get(uuid).toString()).contains("FunctionResponseTypes=[]").doesNotContain("Filter");

    assertThat(api.deleteEventSourceMapping(r -> r.uuid(uuid)).state()).isEqualTo("Deleting");
    assertThatExceptionOfType(ResourceNotFoundException.class)
        .isThrownBy(() -> get(uuid))
        .withMessageStartingWith("The resource you requested does not exist.")
        .matches(error -> error.statusCode() == 404);
  }

  @Test
  void theMappingOfAStreamSpellsOutItsDefaults() {
    Instant start = Instant.ofEpochSecond(1_700_000_000);
    String uuid =
        map(
            stream(),
            _ -> Response.SUCCESS,
            r -> r.startingPosition("AT_TIMESTAMP").startingPositionTimestamp(start));

    assertThat(get(uuid).toString())
        .contains("BatchSize=100", "ParallelizationFactor=1", "MaximumRecordAgeInSeconds=-1")
        .contains("MaximumRetryAttempts=-1", "BisectBatchOnFunctionError=false")
        .contains("TumblingWindowInSeconds=0", "DestinationConfig(OnFailure=OnFailure())")
        .contains("StateTransitionReason=User action", "LastProcessingResult=No records processed")
        .contains("StartingPositionTimestamp=" + start);
  }

  @Test
  void listsAreFilteredAndPaged() {
    String queue = queue();
    List<String> uuids =
        List.of(
            map(queue, _ -> Response.SUCCESS, _ -> {}), map(queue, _ -> Response.SUCCESS, _ -> {}));

    assertThat(api.listEventSourceMappingsPaginator(r -> r.eventSourceArn(queue).maxItems(1)))
        .hasSize(2)
        .flatExtracting(page -> page.eventSourceMappings())
        .extracting(EventSourceMappingConfiguration::uuid)
        .hasSameElementsAs(uuids);
    String first = get(uuids.getFirst()).functionArn();
    assertThat(api.listEventSourceMappings(r -> r.functionName(first)).eventSourceMappings())
        .extracting(EventSourceMappingConfiguration::uuid)
        .containsExactly(uuids.getFirst());
    assertThat(api.listEventSourceMappings(r -> r.functionName("nobody")).eventSourceMappings())
        .isEmpty();
  }

  @Test
  void tagsAreAddedAndRemoved() {
    String arn =
        get(map(queue(), _ -> Response.SUCCESS, r -> r.tags(Map.of("a b", "1", "c", "2"))))
            .eventSourceMappingArn();

    api.tagResource(r -> r.resource(arn).tags(Map.of("d", "3")));
    api.untagResource(r -> r.resource(arn).tagKeys("a b", "d+"));

    assertThat(api.listTags(r -> r.resource(arn)).tags()).isEqualTo(Map.of("c", "2", "d", "3"));
    assertThatExceptionOfType(InvalidParameterValueException.class)
        .isThrownBy(() ->
            api.tagResource(r -> r.resource(arn).tags(Map.of("tern:timeout-seconds", "901"))));
  }

  @Test
  void ofEqualMappingsThatAreCreatedAtOnceOneExists() {
    String queue = queue();

    Concurrently.forEach(
        List.of(anyNode(deployment), anyNode(deployment), anyNode(deployment)),
        node -> {
          try {
            node.map(queue, function, _ -> {});
          } catch (ResourceConflictException conflict) {
            assertThat(conflict).hasMessageContaining("delete the existing mapping with UUID");
          }
        });

    List<EventSourceMappingConfiguration> all =
        api.listEventSourceMappings(r -> r.eventSourceArn(queue)).eventSourceMappings();
    assertThat(all).hasSize(1);
    api.updateEventSourceMapping(r -> r.uuid(all.getFirst().uuid()).functionName(function + "2"));
    String second = lambda.map(queue, function, _ -> {});
    api.deleteEventSourceMapping(r -> r.uuid(second));
    api.deleteEventSourceMapping(r -> r.uuid(all.getFirst().uuid()));
  }

  @Test
  void mistakesNameTheirCause() {
    String queue = queue();
    String fifo = fifoQueue();
    String stream = stream();

    refused(queue, r -> r.eventSourceArn(null), "Unrecognized event source.");
    refused(queue + "x", _ -> {}, "Error occurred while ReceiveMessage.");
    refused(stream + "x", _ -> {}, "Stream not found: " + stream + "x");
    refused(queue.replace(":000000000000:", ":111111111111:"), _ -> {}, "another account");
    refused(queue, r -> r.batchSize(11), "Maximum batch window in seconds must be greater than 0");
    refused(fifo, r -> r.maximumBatchingWindowInSeconds(1), "not supported for FIFO queues");
    refused(queue, r -> r.startingPosition("LATEST"), "not valid for SQS event sources.");
    refused(queue, Lambda.givingUp(1, queue), "Unsupported ");
    refused(stream, r -> r.startingPosition((String) null), "Value null at 'startingPosition'");
    refused(stream, r -> r.tumblingWindowInSeconds(5), "not support TumblingWindowInSeconds");
    refused(stream, r -> r.maximumRecordAgeInSeconds(59), "MaximumRecordAgeInSeconds");
    refused(stream, Lambda.givingUp(1, fifo), "must be a standard queue");
    refused(stream, Lambda.givingUp(1, queue + "x"), "does not exist");
    refused(stream, Lambda.givingUp(1, "arn:aws:s3:::failures"), "--firehose-store-buckets");
    refused(queue, r -> r.topics("orders"), "Tern does not support Topics.");
    refused(queue, r -> r.functionName("http://a:b@127.0.0.1/"), "a user or a password");
    for (String pattern : List.of("", "\"text\"", "{\"body\":\"a\"}", "{\"body\":[]}")) {
      refused(
          queue,
          r -> r.filterCriteria(criteria -> criteria.filters(filter(pattern))),
          "Invalid filter pattern definition.");
    }
    for (String name : List.of("..", "a/b")) {
      assertThatExceptionOfType(LambdaException.class)
          .isThrownBy(() -> lambda.map(queue, name, _ -> {}))
          .matches(error -> error.awsErrorDetails().errorCode().equals("ValidationException"));
    }
    assertThatExceptionOfType(ResourceNotFoundException.class)
        .isThrownBy(() -> api.updateEventSourceMapping(r -> r.uuid(UUID.randomUUID().toString())));
  }

  @Test
  void otherOperationsAreRefusedByName() {
    assertThatExceptionOfType(LambdaException.class)
        .isThrownBy(() -> api.invoke(r -> r.functionName("f")))
        .withMessageStartingWith("Tern does not support Invoke:")
        .matches(error -> error.statusCode() == 400);
    assertThatExceptionOfType(LambdaException.class)
        .isThrownBy(() -> api.listFunctionEventInvokeConfigs(r -> r.functionName("f")))
        .withMessageStartingWith("Tern does not support ListFunctionEventInvokeConfigs:");
  }

  private GetEventSourceMappingResponse get(String uuid) {
    return anyNode(deployment).api().getEventSourceMapping(r -> r.uuid(uuid));
  }

  private void refused(
      String source, Consumer<CreateEventSourceMappingRequest.Builder> settings, String cause) {
    assertThatExceptionOfType(InvalidParameterValueException.class)
        .isThrownBy(() -> lambda.map(source, function, settings))
        .withMessageContaining(cause)
        .matches(error -> error.type().equals("User"));
  }

  static Filter filter(String pattern) {
    return Filter.builder().pattern(pattern).build();
  }
}
