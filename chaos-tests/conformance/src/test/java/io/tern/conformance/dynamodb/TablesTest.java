package io.tern.conformance.dynamodb;

import static io.tern.conformance.dynamodb.Dynamo.arn;
import static io.tern.conformance.dynamodb.Dynamo.attribute;
import static io.tern.conformance.dynamodb.Dynamo.invalid;
import static io.tern.conformance.dynamodb.Dynamo.key;
import static io.tern.conformance.dynamodb.Dynamo.keySchema;
import static io.tern.conformance.dynamodb.Dynamo.n;
import static io.tern.conformance.dynamodb.Dynamo.refused;
import static io.tern.conformance.dynamodb.Dynamo.s;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Tables, their settings, and what Tern refuses. */
@OnEachDeployment(nodes = 3)
@SuppressWarnings("unchecked") // The builders of the SDK take lambdas as generic varargs.
class TablesTest {
  private final Dynamo dynamo;

  TablesTest(Deployment deployment) {
    this.dynamo = Dynamo.of(deployment);
  }

  private TableDescription describe(String table) {
    return dynamo.next().describeTable(r -> r.tableName(table)).table();
  }

  @Test
  void aTableThatIsCreatedAgainIsEmptyOnEveryNode() {
    String table = dynamo.newTable();
    dynamo.put(table, key("old"));
    TableDescription first = describe(arn(table));
    assertThat(first.tableStatusAsString()).isEqualTo("ACTIVE");
    assertThat(first.warmThroughput().statusAsString()).isEqualTo("ACTIVE");
    assertThat(first.billingModeSummary().billingModeAsString()).isEqualTo("PAY_PER_REQUEST");
    assertThat(first.itemCount()).isOne();
    assertThat(first.tableSizeBytes()).isEqualTo(4);
    assertThat(dynamo.next().listTablesPaginator(r -> r.limit(2)).tableNames()).contains(table);
    refused("ResourceInUseException", () -> dynamo.next().createTable(Dynamo.table(table).build()))
        .isEqualTo("Table already exists: " + table);

    dynamo.next().deleteTable(r -> r.tableName(table));
    refused("ResourceNotFoundException", () -> dynamo.get(table, "old"))
        .isEqualTo("Requested resource not found");
    refused("ResourceNotFoundException", () -> describe(table))
        .endsWith("Table: " + table + " not found");
    dynamo.next().createTable(Dynamo.table(table).build());

    assertThat(dynamo.get(table, "old")).isEmpty();
    assertThat(describe(table).tableId()).isNotEqualTo(first.tableId());
  }

  @Test
  void settingsAndTagsAreKept() {
    String table =
        dynamo.newTable(r ->
            r.billingMode("PROVISIONED")
                .provisionedThroughput(p -> p.readCapacityUnits(3L).writeCapacityUnits(4L))
                .deletionProtectionEnabled(true)
                .tags(tag -> tag.key("old").value("")));
    assertThat(describe(table).provisionedThroughput().writeCapacityUnits()).isEqualTo(4);
    invalid(() -> dynamo.next().deleteTable(r -> r.tableName(table)))
        .contains("protected against deletion");

    dynamo
        .next()
        .tagResource(r -> r.resourceArn(arn(table)).tags(tag -> tag.key("team").value("tea")));
    dynamo.next().untagResource(r -> r.resourceArn(arn(table)).tagKeys("old"));
    dynamo
        .next()
        .updateTable(r ->
            r.tableName(table).billingMode("PAY_PER_REQUEST").deletionProtectionEnabled(false));

    assertThat(describe(table).provisionedThroughput().writeCapacityUnits()).isZero();
    assertThat(dynamo.next().listTagsOfResource(r -> r.resourceArn(arn(table))).tags())
        .extracting(tag -> tag.key() + "=" + tag.value())
        .containsExactly("team=tea");
    assertThat(
            dynamo
                .next()
                .describeContinuousBackups(r -> r.tableName(table))
                .continuousBackupsDescription()
                .pointInTimeRecoveryDescription()
                .pointInTimeRecoveryStatusAsString())
        .isEqualTo("DISABLED");
    dynamo.next().deleteTable(r -> r.tableName(table));
  }

  @Test
  void protectiveSettingsAreStoredAndDescribed() {
    String table = dynamo.newTable(r -> r.sseSpecification(sse -> sse.enabled(true)));
    assertThat(describe(table).sseDescription().statusAsString()).isEqualTo("ENABLED");
    dynamo
        .next()
        .updateTable(r ->
            r.tableName(table)
                .sseSpecification(sse -> sse.enabled(true).sseType("KMS").kmsMasterKeyId("1234")));
    assertThat(describe(table).sseDescription().kmsMasterKeyArn())
        .isEqualTo("arn:aws:kms:us-east-1:000000000000:key/1234");
    dynamo.next().updateTable(r -> r.tableName(table).sseSpecification(sse -> sse.enabled(false)));
    assertThat(describe(table).sseDescription()).isNull();

    dynamo
        .next()
        .updateContinuousBackups(r ->
            r.tableName(table)
                .pointInTimeRecoverySpecification(
                    p -> p.pointInTimeRecoveryEnabled(true).recoveryPeriodInDays(7)));
    var recovery =
        dynamo
            .next()
            .describeContinuousBackups(r -> r.tableName(table))
            .continuousBackupsDescription()
            .pointInTimeRecoveryDescription();
    assertThat(recovery.pointInTimeRecoveryStatusAsString()).isEqualTo("ENABLED");
    assertThat(recovery.recoveryPeriodInDays()).isEqualTo(7);
  }

  @Test
  void itemsExpire() {
    String table = dynamo.newTable();
    long now = Instant.now().getEpochSecond();
    dynamo.put(table, Map.of("k", s("past"), "until", n(now - 60)));
    dynamo.put(table, Map.of("k", s("future"), "until", n(now + 86_400)));
    Runnable enable =
        () ->
            dynamo
                .next()
                .updateTimeToLive(r ->
                    r.tableName(table)
                        .timeToLiveSpecification(t -> t.enabled(true).attributeName("until")));

    enable.run();

    await().atMost(Duration.ofMinutes(1)).until(() -> dynamo.get(table, "past").isEmpty());
    assertThat(dynamo.get(table, "future")).isNotEmpty();
    assertThat(
            dynamo
                .next()
                .describeTimeToLive(r -> r.tableName(table))
                .timeToLiveDescription()
                .attributeName())
        .isEqualTo("until");
    invalid(enable::run).isEqualTo("TimeToLive is already enabled");
  }

  @Test
  void anInvalidDefinitionIsRefused() {
    invalid(() -> dynamo.newTable(r -> r.tableName("no spaces")))
        .contains("at 'tableName' failed to satisfy");
    invalid(() -> dynamo.newTable(r -> r.billingMode("PROVISIONED")))
        .contains("must both be specified");
    invalid(() -> dynamo.newTable(r -> r.keySchema(keySchema("x"))))
        .endsWith("Keys: [x], AttributeDefinitions: [k]");
    invalid(() ->
            dynamo.newTable(r -> r.attributeDefinitions(attribute("k", "S"), attribute("x", "N"))))
        .contains("does not exactly match");
    invalid(() -> dynamo.newTable(r -> r.attributeDefinitions(attribute("k", "SS"))))
        .endsWith("enum value set: [B, N, S]");
  }

  @Test
  void whatLeaseTablesLackIsRefusedByName() {
    refused(
            "UnsupportedOperation",
            () -> dynamo.next().executeStatement(r -> r.statement("SELECT")))
        .startsWith("Tern does not support ExecuteStatement");
    refused("UnsupportedOperation", () -> dynamo.next().batchGetItem(_ -> {}))
        .contains("BatchGetItem");
    invalid(() -> dynamo.newTable(r -> r.streamSpecification(stream -> stream.streamEnabled(true))))
        .contains("DynamoDB Streams");
    invalid(() -> dynamo.newTable(r -> r.localSecondaryIndexes(index -> index.indexName("local"))))
        .contains("local secondary indexes");
  }
}
