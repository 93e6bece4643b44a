package io.tern.conformance.dynamodb;

import static io.tern.conformance.dynamodb.Dynamo.arn;
import static io.tern.conformance.dynamodb.Dynamo.attribute;
import static io.tern.conformance.dynamodb.Dynamo.key;
import static io.tern.conformance.dynamodb.Dynamo.keySchema;
import static io.tern.conformance.dynamodb.Dynamo.refused;
import static io.tern.conformance.dynamodb.Dynamo.s;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.client.TernClient;
import io.tern.commandline.Tern;
import io.tern.conformance.ClosedRun;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.Policy;
import io.tern.proto.access.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Lease tables on a node that requires authentication and has a master key. */
@Tag("streams")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@SuppressWarnings("unchecked") // The builders of the SDK take lambdas as generic varargs.
class TableOperationTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  private static final String POLICY =
      """
      {"Statement": [
        {"Effect": "Allow", "Action": ["dynamodb:CreateTable", "dynamodb:PutItem", "dynamodb:Scan"], "Resource": "%1$s*"},
        {"Effect": "Allow", "Action": "dynamodb:GetItem", "Resource": "*",
         "Condition": {"StringEquals": {"aws:ResourceTag/team": "tea"}}},
        {"Effect": "Allow", "Action": "dynamodb:UpdateItem", "Resource": "*",
         "Condition": {"ForAllValues:StringEquals": {"dynamodb:LeadingKeys": "ann"}}},
        {"Effect": "Allow", "Action": "dynamodb:TagResource", "Resource": "*",
         "Condition": {"StringEquals": {"aws:RequestTag/a": "allowed"}}},
        {"Effect": "Deny", "Action": "dynamodb:Scan", "Resource": "%1$s/index/*"}]}
      """
          .formatted(arn("mine"));

  private final TernCluster cluster =
      ClosedRun.startClosed(
          ClusterSpec.ofNodes("closed-tables", 1).withFlags("--audit-data", "--log-format=json"));
  private final DynamoDbClient owner =
      Dynamo.client(cluster.endpoints().getFirst(), ClosedRun.OWNER);

  @AfterAll
  void stop() {
    owner.close();
    cluster.close();
  }

  private static AbstractStringAssert<?> denied(ThrowingCallable call) {
    return refused("AccessDeniedException", call);
  }

  private DynamoDbClient ann() {
    Declaration.Builder declared =
        Declaration.newBuilder()
            .addPolicies(Policy.newBuilder().setName("ann").setDocument(POLICY))
            .addUsers(User.newBuilder().setName("ann").addPolicies("ann"))
            .addKeys(AccessKey.newBuilder().setId("anns_key").setUser("ann").setSecret("anns_key"));
    try (TernClient root =
        TernClient.builder()
            .endpoints(cluster.grpcTargets())
            .accessKey(ClosedRun.OWNER, ClosedRun.OWNER)
            .build()) {
      root.call(
          AccessGrpc.getApplyAccessMethod(),
          ApplyAccessRequest.newBuilder().setDeclaration(declared).build());
    }
    return Dynamo.client(cluster.endpoints().getFirst(), "anns_key");
  }

  @Test
  void eachTableIndexAndActionOfATransactionIsChecked() {
    owner.createTable(Dynamo.table("theirs").tags(tag -> tag.key("team").value("tea")).build());
    try (DynamoDbClient ann = ann()) {
      ann.createTable(Dynamo.table("mine").tags(tag -> tag.key("a").value("allowed")).build());
      ann.transactWriteItems(
          r -> r.transactItems(i -> i.put(p -> p.tableName("mine").item(key("a")))));
      assertThat(ann.scan(r -> r.tableName(arn("mine"))).count()).isOne();
      assertThat(ann.getItem(r -> r.tableName("theirs").key(key("a"))).hasItem()).isFalse();

      denied(() -> ann.getItem(r -> r.tableName("mine").key(key("a"))))
          .contains("dynamodb:GetItem", arn("mine"));
      denied(() -> ann.putItem(r -> r.tableName(arn("theirs")).item(key("a"))))
          .contains(arn("theirs"));
      denied(() -> ann.scan(r -> r.tableName("mine").indexName("any")))
          .contains(arn("mine/index/any"));
      denied(() -> ann.updateItem(r -> r.tableName("mine").key(key("bob"))));
      denied(() ->
              ann.createTable(Dynamo.table("mine2").tags(tag -> tag.key("a").value("b")).build()))
          .contains("dynamodb:TagResource");
      denied(() ->
              ann.transactWriteItems(r ->
                  r.transactItems(
                      i -> i.put(p -> p.tableName("mine").item(key("b"))),
                      i -> i.delete(d -> d.tableName("mine").key(key("a"))))))
          .contains("dynamodb:DeleteItem");
      denied(ann::listTables);
    }
  }

  @Test
  void itemsAreInNeitherLogsNorReadableFilesAndSurviveACrashAndARestore(@TempDir Path folder)
      throws IOException {
    Map<String, AttributeValue> item =
        Map.of("k", s("confidential key"), "o", s("confidential owner"));
    owner.createTable(
        Dynamo.table("secret")
            .attributeDefinitions(attribute("k", "S"), attribute("o", "S"))
            .globalSecondaryIndexes(i ->
                i.indexName("byOwner")
                    .keySchema(keySchema("o"))
                    .projection(p -> p.projectionType("ALL")))
            .build());
    owner.putItem(r -> r.tableName("secret").item(item));
    assertThat(owner.scan(r -> r.tableName("secret")).items()).containsExactly(item);
    NodeProcess node = cluster.node(0);
    await().atMost(WITHIN).untilAsserted(() -> assertAuditedAndMeasured(node));
    Tern tern =
        new Tern(
            Map.of("AWS_ACCESS_KEY_ID", ClosedRun.OWNER, "AWS_SECRET_ACCESS_KEY", ClosedRun.OWNER));
    String backup = folder.resolve("backup").toString();
    tern.run("cluster", "backup", backup, "--endpoint", cluster.grpcTargets().getFirst()).done();

    node.kill();
    for (Path place : List.of(node.log(), cluster.dataOf(node), folder)) {
      try (Stream<Path> files = Files.walk(place)) {
        assertThat(files.filter(Files::isRegularFile))
            .allSatisfy(file ->
                assertThat(
                        Files.readString(file, StandardCharsets.ISO_8859_1)
                            .contains("confidential"))
                    .isFalse());
      }
    }
    node.start();
    node.awaitReady();
    assertThat(owner.getItem(r -> r.tableName("secret").key(key("confidential key"))).item())
        .isEqualTo(item);
    assertRestored(tern, backup, item);
  }

  private static void assertRestored(Tern tern, String backup, Map<String, AttributeValue> item) {
    try (TernCluster restored =
            TernCluster.start(
                ClusterSpec.ofNodes("restored-tables", 1)
                    .withFlags(ClosedRun.FLAGS.toArray(String[]::new)),
                (id, data) ->
                    tern.run("cluster", "restore", backup, "--data=" + data, "--node-id", id)
                        .done());
        DynamoDbClient client = Dynamo.client(restored.endpoints().getFirst(), ClosedRun.OWNER)) {
      client.putItem(r -> r.tableName("secret").item(key("later")));
      assertThat(client.scan(r -> r.tableName("secret").indexName("byOwner")).items())
          .containsExactly(item);
    }
  }

  private static void assertAuditedAndMeasured(NodeProcess node) throws IOException {
    assertThat(Files.readAllLines(node.log()))
        .filteredOn(line -> line.replace("\\/", "/").contains(arn("secret")))
        .anyMatch(line -> line.contains("operation=CreateTable "))
        .anyMatch(line -> line.contains("operation=PutItem "))
        .anyMatch(line -> line.contains("operation=Scan ") && line.contains("\"readOnly\":true"))
        .allMatch(line -> line.contains("AWS::DynamoDB::Table"));
    assertThat(node.metrics()).containsPattern("dynamodb_items\\{.*table=\"secret\".*} 1.0");
  }
}
