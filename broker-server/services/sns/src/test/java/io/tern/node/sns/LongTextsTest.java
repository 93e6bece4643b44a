package io.tern.node.sns;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.node.access.TestAccess;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.PolicyChecks;
import io.tern.node.api.Protections;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.TestCaller;
import io.tern.node.config.PushConfig;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.delivery.PushChecks;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.Recorder;
import io.tern.node.sns.LongRequests.LongRequest;
import io.tern.node.sqs.SqsApi;
import io.tern.proto.sns.CreatePlatformApplicationRequest;
import io.tern.proto.sns.CreatePlatformEndpointRequest;
import io.tern.proto.sns.CreateTopicRequest;
import io.tern.proto.sns.DeleteTopicRequest;
import io.tern.proto.sns.SetTopicAttributesRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.Bytes;
import io.tern.state.QueueName;
import io.tern.state.TopicDefinitionCommand.AddSigningKey;
import io.tern.state.TopicDefinitionCommand.CreateTopic;
import io.tern.state.TopicName;
import io.tern.state.catalogue.SigningKey;
import io.tern.state.limits.ErrorFault;
import io.tern.state.limits.TextLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No text of any request is stored, or told again, however long it is. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LongTextsTest {
  private static final String REGION = "us-east-1";

  /** They store nothing, so that they may also have nothing against it. */
  private static final Pattern READING = Pattern.compile("(List|Get|Check).*");

  private final LedCatalogue catalogue = new LedCatalogue();
  private final TopicDirectory topics = catalogue.directory();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final OperationHandlers table = table();
  private final Map<String, String> arns = new TreeMap<>();

  /** All but the one that has nothing against long texts and asks a partition for messages. */
  static Stream<Operation> operations() {
    return Stream.of(OperationTable.sqs(), OperationTable.sns())
        .flatMap(service -> service.operations().stream())
        .filter(operation -> !operation.name().equals("ReceiveMessage"));
  }

  @BeforeAll
  void define() {
    catalogue.execute(new AddSigningKey(new SigningKey("k", Bytes.of(new byte[1]), ""), true));
    call("sqs", "CreateQueue", CreateQueueRequest.newBuilder().setQueueName("q").build()).join();
    String topic =
        made("CreateTopic", "topic_arn", CreateTopicRequest.newBuilder().setName("t").build());
    String application =
        made(
            "CreatePlatformApplication",
            "platform_application_arn",
            CreatePlatformApplicationRequest.newBuilder()
                .setName("a")
                .setPlatform("GCM")
                .putAttributes("PlatformCredential", "secret")
                .build());
    arns.put("TopicArn", topic);
    arns.put("ResourceArn", topic);
    arns.put("PlatformApplicationArn", application);
    arns.put(
        "EndpointArn",
        made(
            "CreatePlatformEndpoint",
            "endpoint_arn",
            CreatePlatformEndpointRequest.newBuilder()
                .setPlatformApplicationArn(application)
                .setToken("t")
                .build()));
    arns.put(
        "SubscriptionArn",
        made(
            "Subscribe",
            "subscription_arn",
            SubscribeRequest.newBuilder()
                .setTopicArn(topic)
                .setProtocol("sqs")
                .setEndpoint(LongRequests.QUEUE)
                .build()));
  }

  private String made(String operation, String member, Message request) {
    Message answer = call("sns", operation, request).join();
    return String.valueOf(answer.getField(answer.getDescriptorForType().findFieldByName(member)));
  }

  @AfterAll
  void stop() {
    timer.shutdownNow();
    catalogue.close();
  }

  @ParameterizedTest
  @MethodSource("operations")
  void aLongTextIsRefusedInAFewWords(Operation operation) {
    List<Object> before = definitions();
    for (LongRequest each : LongRequests.of(operation, arns)) {
      Optional<String> told = refusal(operation, each.request());
      if (READING.matcher(operation.name()).matches() && told.isEmpty()) {
        continue;
      }
      assertThat(told).as(each.member()).isPresent();
      assertThat(told.get())
          .as(each.member())
          .hasSizeLessThanOrEqualTo(TextLimits.ERROR_CHARACTERS);
      if (each.isNamed()) {
        assertThat(told.get()).containsIgnoringCase(each.member());
      }
    }
    assertThat(definitions()).isEqualTo(before);
  }

  /** What was stored when there was no limit is still there, and can be made shorter. */
  @Test
  void whatIsStoredAlreadyStaysAndMayBecomeShorter() {
    TopicName old = new TopicName(REGION, LedCatalogue.ACCOUNT, "old");
    String key = "x".repeat(TextLimits.DEFINITION_BYTES);
    TreeMap<String, String> attributes = new TreeMap<>(Map.of("KmsMasterKeyId", key));
    catalogue.execute(new CreateTopic(old, attributes, new TreeMap<>()));

    assertThat(refusal(set(old, "DisplayName", "another")))
        .contains(
            "Invalid parameter: Attributes Reason: all together must be at most 1572864 bytes long");
    assertThat(refusal(set(old, "KmsMasterKeyId", "short"))).isEmpty();
    assertThat(refusal(set(old, "DisplayName", "another"))).isEmpty();
    assertThat(topics.mirror().topic(old).orElseThrow().attributes())
        .isEqualTo(Map.of("KmsMasterKeyId", "short", "DisplayName", "another"));
    call("sns", "DeleteTopic", DeleteTopicRequest.newBuilder().setTopicArn(Arn.of(old)).build())
        .join();
  }

  private static SetTopicAttributesRequest set(TopicName topic, String name, String value) {
    return SetTopicAttributesRequest.newBuilder()
        .setTopicArn(Arn.of(topic))
        .setAttributeName(name)
        .setAttributeValue(value)
        .build();
  }

  private Optional<String> refusal(SetTopicAttributesRequest request) {
    return refusal(operation("sns", "SetTopicAttributes"), request);
  }

  /** What the caller is told to be his mistake, of a batch what he is told of its entry. */
  private Optional<String> refusal(Operation operation, Message request) {
    try {
      Message answer = call(operation, request).orTimeout(30, TimeUnit.SECONDS).join();
      FieldDescriptor failed = answer.getDescriptorForType().findFieldByName("failed");
      return failed == null || answer.getRepeatedFieldCount(failed) == 0
          ? Optional.empty()
          : Optional.of(message((Message) answer.getRepeatedField(failed, 0)));
    } catch (CompletionException failure) {
      return failure.getCause() instanceof TernException told
              && told.code().fault() == ErrorFault.SENDER
          ? Optional.of(String.valueOf(told.getMessage()))
          : Optional.empty();
    }
  }

  private static String message(Message entry) {
    return String.valueOf(entry.getField(entry.getDescriptorForType().findFieldByName("message")));
  }

  private List<Object> definitions() {
    return List.of(
        topics.mirror().find(new QueueName(LedCatalogue.ACCOUNT, "q")).orElseThrow(),
        topics.mirror().topic(new TopicName(REGION, LedCatalogue.ACCOUNT, "t")).orElseThrow(),
        topics.topics(TestCaller.signed(), "", 10).size());
  }

  private CompletableFuture<? extends Message> call(String service, String name, Message request) {
    return call(operation(service, name), request);
  }

  private static Operation operation(String service, String name) {
    return operations()
        .filter(each -> each.key().equals(Operation.key(service, name)))
        .findFirst()
        .orElseThrow();
  }

  private CompletableFuture<? extends Message> call(Operation operation, Message request) {
    return table.handle(operation, TestCaller.signed(), request);
  }

  private OperationHandlers table() {
    QueueDirectory queues =
        new QueueDirectory(
            topics.mirror(),
            () -> CompletableFuture.completedFuture(null),
            new TernConfig.Identity(LedCatalogue.ACCOUNT, REGION, "", false));
    SnsApi.Ports ports =
        new SnsApi.Ports(
            catalogue.router(),
            topics.mirror(),
            () -> CompletableFuture.completedFuture(null),
            (_, _, _) -> {},
            RemoteQueues.NONE,
            new PushChecks(PushConfig.OFF),
            /* lacksName= */ false,
            timer,
            WallClock.system());
    return SqsApi.of(
            catalogue.router(),
            new QueueRouter(
                catalogue.router(),
                queues.mirror(),
                () -> CompletableFuture.completedFuture(null),
                timer,
                Recorder.OFF),
            queues,
            TestAccess.open(new TernConfig.Identity(LedCatalogue.ACCOUNT, REGION, "", false))
                .authorizer(queues),
            new ResourceSamples(),
            new MemoryShare(1 << 20),
            LedCatalogue.SEALING_KEY,
            true,
            false)
        .table()
        .and(
            SnsApi.table(
                ports,
                new PolicyChecks(() -> true),
                new Protections(ports.mirror().keyring(), true),
                LedCatalogue.SEALING_KEY));
  }
}
