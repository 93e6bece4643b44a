package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.iam.IamGrpc;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sqs.SqsGrpc;
import io.tern.proto.sts.StsGrpc;
import io.tern.protocols.Needs;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * OpenTofu manages two stacks in three nodes that require authentication. The provider mostly
 * waits, so both stacks run at the same time.
 */
@Tag("clients")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TerraformTest {
  private static final String CHANGED = "-var=changed=true";
  private static final String QUEUES = "arn:aws:sqs:us-east-1:" + A + ":";
  private static final String NEWS = "arn:aws:sns:us-east-1:" + A + ":shop-news";
  private static final String REPORTING = ClosedNode.ROLES + "reporting";

  /** What access.tf declares for the worker. Its boundary takes sns:ListTopics away. */
  private static final List<String> DECLARED =
      List.of(
          "sqs:ReceiveMessage " + QUEUES + "shop-orders",
          "sqs:DeleteMessage " + QUEUES + "shop-orders",
          "sns:Publish " + NEWS,
          "sts:AssumeRole " + REPORTING);

  private final ClosedNode node;
  private final OpenTofu shop;
  private final FutureTask<Void> streams;

  TerraformTest() throws Exception {
    OpenTofu.install();
    node = new ClosedNode("terraform", 3);
    Visitor deployer =
        node.user(
            A, "deployer", "*", List.of("iam:*", "sqs:*", "sns:*", "kinesis:*", "dynamodb:*"));
    shop = new OpenTofu("shop", deployer);
    OpenTofu ofStreams = new OpenTofu("streams", deployer);
    streams = new FutureTask<>(() -> applyAndDestroyStreams(ofStreams));
    Thread.ofVirtual().start(streams);
  }

  @AfterAll
  void stop() {
    streams.cancel(true);
    node.close();
  }

  @Test
  @Order(1)
  void queuesTopicsUsersAndRoles() throws IOException {
    String before = node.declared();
    shop.apply();
    Visitor worker = new Visitor(node, shop.output("key"), shop.output("secret"), "");
    assertThat(permissions("worker")).containsExactlyInAnyOrderElementsOf(DECLARED);
    work(worker);
    worker.call("sqs PurgeQueue", "QueueUrl=shop-orders").refused();

    shop.apply(CHANGED);
    assertThat(permissions("worker"))
        .containsAll(DECLARED)
        .contains("sqs:PurgeQueue " + QUEUES + "shop-orders")
        .hasSize(DECLARED.size() + 1);
    worker.call("sqs PurgeQueue", "QueueUrl=shop-orders").done();

    shop.destroy(CHANGED);
    assertThat(node.declared()).isEqualTo(before);
    worker.call("sqs ReceiveMessage", "QueueUrl=shop-orders").is("InvalidClientTokenId");
    for (String list :
        List.of(
            "sqs ListQueues",
            "sns ListTopics",
            "sns ListSubscriptions",
            "sns ListPlatformApplications")) {
      Told told = node.owner.call(list);
      told.done();
      assertThat(told.text()).doesNotContain("shop");
    }
  }

  @Test
  @Order(2)
  void aStreamAConsumerAndLeaseTables() throws Exception {
    streams.get();
  }

  private Void applyAndDestroyStreams(OpenTofu stack) throws IOException {
    stack.apply();
    assertThat(node.tern("stream", "list")).contains("clicks");
    assertThat(tables()).containsExactly("analytics", "locks");

    stack.destroy();
    assertThat(node.tern("stream", "list")).doesNotContain("clicks");
    assertThat(tables()).isEmpty();
    return null;
  }

  private List<String> tables() {
    try (DynamoDbClient client =
        AwsClients.client(
            DynamoDbClient.builder(), node.address().endpoint(), node.owner.credentials())) {
      return client.listTables().tableNames();
    }
  }

  private static void work(Visitor worker) {
    worker.call("sns Publish", "TopicArn=" + NEWS, "Message={\"cart\":{\"items\":2}}").done();
    String receipt =
        await()
            .atMost(ClosedNode.WITHIN)
            .until(
                () -> worker.call("sqs ReceiveMessage", "QueueUrl=shop-orders"),
                told -> told.text().contains("ReceiptHandle"))
            .get("ReceiptHandle");
    worker.call("sqs DeleteMessage", "QueueUrl=shop-orders", "ReceiptHandle=" + receipt).done();
    worker.call("sqs SendMessage", "QueueUrl=shop-orders", "MessageBody=tea").refused();
    worker.call("sqs ReceiveMessage", "QueueUrl=shop-dead").refused();
    worker.call("sns ListTopics").refused();
    worker.call("iam GetUser").refused();

    Visitor reporting =
        worker.in(worker.call("sts AssumeRole", "RoleArn=" + REPORTING, "RoleSessionName=report"));
    reporting.call("sqs ListQueues").done();
    reporting.call("sqs ReceiveMessage", "QueueUrl=shop-orders").refused();
  }

  /** Asks the cluster about every action of every API, on the stack's resources. */
  private List<String> permissions(String user) {
    Map<String, List<String>> resources =
        Map.of(
            "sqs", List.of(QUEUES + "shop-orders", QUEUES + "shop-dead"),
            "sns", List.of(NEWS),
            "sts", List.of(REPORTING),
            "iam", List.of(REPORTING));
    return Stream.of(
            SqsGrpc.getServiceDescriptor(),
            SnsGrpc.getServiceDescriptor(),
            StsGrpc.getServiceDescriptor(),
            IamGrpc.getServiceDescriptor(),
            KinesisGrpc.getServiceDescriptor(),
            AccessGrpc.getServiceDescriptor(),
            ClusterGrpc.getServiceDescriptor())
        .flatMap(service -> service.getMethods().stream())
        .flatMap(method -> Needs.of(method).rights().stream())
        .flatMap(right ->
            resources.getOrDefault(right.service(), List.of("*")).stream()
                .map(resource -> right.action() + " " + resource))
        .distinct()
        .filter(permission -> isAllowed(user, permission.split(" ", -1)))
        .toList();
  }

  private boolean isAllowed(String user, String[] actionAndResource) {
    Told told =
        node.owner.grpc(
            AccessGrpc.getCheckAccessMethod(),
            "principal: '%s' action: '%s' resource: '%s'"
                .formatted(user, actionAndResource[0], actionAndResource[1]));
    told.done();
    return told.text().contains("allowed: true");
  }
}
