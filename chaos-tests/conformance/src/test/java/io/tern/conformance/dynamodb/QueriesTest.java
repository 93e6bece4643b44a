package io.tern.conformance.dynamodb;

import static io.tern.conformance.dynamodb.Dynamo.attribute;
import static io.tern.conformance.dynamodb.Dynamo.invalid;
import static io.tern.conformance.dynamodb.Dynamo.key;
import static io.tern.conformance.dynamodb.Dynamo.keySchema;
import static io.tern.conformance.dynamodb.Dynamo.n;
import static io.tern.conformance.dynamodb.Dynamo.s;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Condition;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/** Query and Scan, on tables and on indexes. */
@OnEachDeployment(nodes = 3)
@SuppressWarnings("unchecked") // The builders of the SDK take lambdas as generic varargs.
class QueriesTest {
  private final Dynamo dynamo;

  QueriesTest(Deployment deployment) {
    this.dynamo = Dynamo.of(deployment);
  }

  /** The partition "a" with these sort keys in "r", between two other partitions. */
  private String sorted(String type, AttributeValue... sortKeys) {
    String table =
        dynamo.newTable(r ->
            r.attributeDefinitions(attribute("k", "S"), attribute("r", type))
                .keySchema(keySchema("k", "r")));
    Stream.of(sortKeys).forEach(each -> dynamo.put(table, Map.of("k", s("a"), "r", each)));
    Stream.of("A", "a\0")
        .forEach(other -> dynamo.put(table, Map.of("k", s(other), "r", sortKeys[0])));
    return table;
  }

  /** The sort keys that a query finds, in pages of two. */
  private List<AttributeValue> query(
      String table, String range, AttributeValue bound, boolean forward) {
    return dynamo
        .next()
        .queryPaginator(r ->
            r.tableName(table)
                .keyConditionExpression("k = :k AND " + range)
                .expressionAttributeValues(Map.of(":k", s("a"), ":r", bound))
                .scanIndexForward(forward)
                .limit(2))
        .items()
        .stream()
        .map(item -> Objects.requireNonNull(item.get("r")))
        .toList();
  }

  @Test
  void sortKeysHaveTheirOrder() {
    String numbers = sorted("N", n(10), n(-2), n(2), n(100), n(21));
    assertThat(query(numbers, "r > :r", n(2), true)).containsExactly(n(10), n(21), n(100));
    assertThat(query(numbers, "r >= :r", n(10), false)).containsExactly(n(100), n(21), n(10));
    assertThat(query(numbers, ":r > r", n(10), true)).containsExactly(n(-2), n(2));
    assertThat(query(numbers, "r <= :r", n(2), true)).containsExactly(n(-2), n(2));
    assertThat(query(numbers, "r BETWEEN :r AND :r", n(2), true)).containsExactly(n(2));
    invalid(() -> query(numbers, "r = :r", s("2"), true)).endsWith("does not match schema type");
    invalid(() -> query(numbers, "x = :r", n(2), true)).endsWith("missed key schema element: r");

    String texts = sorted("S", s("b"), s("ab"), s("a"));
    assertThat(query(texts, "begins_with(r, :r)", s("a"), true)).containsExactly(s("a"), s("ab"));
  }

  @Test
  void segmentsDivideAScanAndFiltersApplyAfterTheLimit() {
    String table = dynamo.newTable();
    IntStream.range(0, 6).forEach(i -> dynamo.put(table, Map.of("k", s("k" + i), "n", n(i))));

    assertThat(
            IntStream.range(0, 4)
                .boxed()
                .flatMap(segment ->
                    dynamo
                        .next()
                        .scanPaginator(r ->
                            r.tableName(table)
                                .segment(segment)
                                .totalSegments(4)
                                .limit(1)
                                .projectionExpression("k"))
                        .items()
                        .stream()))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, 6).mapToObj(i -> key("k" + i)).toList());
    ScanResponse counted =
        dynamo
            .next()
            .scan(r ->
                r.tableName(table)
                    .exclusiveStartKey(key("k1, which is no item"))
                    .limit(3)
                    .select("COUNT")
                    .filterExpression("n >= :n")
                    .expressionAttributeValues(Map.of(":n", n(3))));
    assertThat(List.of(counted.count(), counted.scannedCount())).containsExactly(2, 3);
    assertThat(counted.hasItems()).isFalse();
    assertThat(counted.lastEvaluatedKey()).isEqualTo(key("k4"));
  }

  private List<Map<String, AttributeValue>> leasesOf(String table, String owner) {
    Condition equal =
        Condition.builder().comparisonOperator("EQ").attributeValueList(s(owner)).build();
    return dynamo
        .next()
        .queryPaginator(
            r -> r.tableName(table).indexName("byOwner").keyConditions(Map.of("o", equal)).limit(1))
        .items()
        .stream()
        .toList();
  }

  @Test
  void anIndexThatIsAddedLaterHasEarlierItemsAndFollowsWrites() {
    String table = dynamo.newTable();
    dynamo.put(table, Map.of("k", s("1"), "o", s("ann"), "n", n(1)));
    dynamo.put(table, Map.of("k", s("2"), "o", s("bob")));
    dynamo.put(table, key("free"));

    dynamo
        .next()
        .updateTable(r ->
            r.tableName(table)
                .attributeDefinitions(attribute("o", "S"))
                .globalSecondaryIndexUpdates(u ->
                    u.create(c ->
                        c.indexName("byOwner")
                            .keySchema(keySchema("o"))
                            .projection(p -> p.projectionType("KEYS_ONLY")))));
    dynamo.put(table, Map.of("k", s("2"), "o", s("ann")));

    assertThat(leasesOf(table, "ann"))
        .containsExactly(Map.of("k", s("1"), "o", s("ann")), Map.of("k", s("2"), "o", s("ann")));
    assertThat(leasesOf(table, "bob")).isEmpty();
    assertThat(dynamo.next().scan(r -> r.tableName(table).indexName("byOwner")).count())
        .isEqualTo(2);
    invalid(() -> dynamo.put(table, Map.of("k", s("3"), "o", n(1))))
        .contains("Type mismatch for Index Key o");

    dynamo
        .next()
        .updateTable(r ->
            r.tableName(table)
                .globalSecondaryIndexUpdates(u -> u.delete(d -> d.indexName("byOwner"))));
    invalid(() -> leasesOf(table, "ann")).endsWith("does not have the specified index: byOwner");
  }
}
