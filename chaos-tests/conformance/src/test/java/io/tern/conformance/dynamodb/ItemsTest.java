package io.tern.conformance.dynamodb;

import static io.tern.conformance.dynamodb.Dynamo.invalid;
import static io.tern.conformance.dynamodb.Dynamo.key;
import static io.tern.conformance.dynamodb.Dynamo.n;
import static io.tern.conformance.dynamodb.Dynamo.refused;
import static io.tern.conformance.dynamodb.Dynamo.s;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.AttributeValueUpdate;
import software.amazon.awssdk.services.dynamodb.model.CancellationReason;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.ExpectedAttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;

/** Conditional writes and transactions, as lease and lock libraries use them. */
@OnEachDeployment(nodes = 3)
@SuppressWarnings("unchecked") // The builders of the SDK take lambdas as generic varargs.
class ItemsTest {
  private static final int CONTENDERS = 9;

  private final Dynamo dynamo;
  private final String table;

  ItemsTest(Deployment deployment) {
    this.dynamo = Dynamo.of(deployment);
    this.table = dynamo.newTable();
  }

  private UpdateItemResponse update(Consumer<UpdateItemRequest.Builder> request) {
    return dynamo.next().updateItem(r -> request.accept(r.tableName(table).key(key("lease"))));
  }

  /** As KCL takes a lease. */
  private boolean take(long counter, String owner) {
    try {
      update(r ->
          r.expected(
                  Map.of(
                      "leaseCounter", ExpectedAttributeValue.builder().value(n(counter)).build()))
              .attributeUpdates(
                  Map.of(
                      "leaseCounter",
                          AttributeValueUpdate.builder().action("ADD").value(n(1)).build(),
                      "leaseOwner",
                          AttributeValueUpdate.builder().action("PUT").value(s(owner)).build(),
                      "pending", AttributeValueUpdate.builder().action("DELETE").build())));
      return true;
    } catch (ConditionalCheckFailedException _) {
      return false;
    }
  }

  private static <T> List<T> contend(IntFunction<T> contender) {
    try (ExecutorService threads = Executors.newFixedThreadPool(CONTENDERS)) {
      List<CompletableFuture<T>> running =
          IntStream.range(0, CONTENDERS)
              .mapToObj(i -> CompletableFuture.supplyAsync(() -> contender.apply(i), threads))
              .toList();
      return running.stream().map(CompletableFuture::join).toList();
    }
  }

  @Test
  void oneContenderWinsAndNoAdditionIsLost() {
    dynamo.put(table, Map.of("k", s("lease"), "leaseCounter", n(0), "pending", s("")));

    List<Boolean> won = contend(i -> take(0, "worker" + i));

    assertThat(won).containsOnlyOnce(true);
    assertThat(dynamo.get(table, "lease"))
        .isEqualTo(
            Map.of(
                "k",
                s("lease"),
                "leaseCounter",
                n(1),
                "leaseOwner",
                s("worker" + won.indexOf(true))));
    assertThat(
            contend(_ ->
                update(r ->
                        r.updateExpression("ADD n :one")
                            .expressionAttributeValues(Map.of(":one", n(1)))
                            .returnValues("UPDATED_NEW"))
                    .attributes()))
        .doesNotHaveDuplicates()
        .contains(Map.of("n", n(CONTENDERS)));
  }

  @Test
  void writesReturnWhatIsAskedFor() {
    Map<String, AttributeValue> item = Map.of("k", s("lease"), "a", n(1));
    assertThat(
            update(r ->
                    r.updateExpression("SET a = :a")
                        .expressionAttributeValues(Map.of(":a", n(1)))
                        .returnValues("ALL_NEW"))
                .attributes())
        .isEqualTo(item);

    ConditionalCheckFailedException lost =
        catchThrowableOfType(
            ConditionalCheckFailedException.class,
            () ->
                update(r ->
                    r.conditionExpression("attribute_not_exists(k)")
                        .returnValuesOnConditionCheckFailure("ALL_OLD")));
    assertThat(lost.item()).isEqualTo(item);
    assertThat(lost.awsErrorDetails().errorMessage()).isEqualTo("The conditional request failed");
    assertThat(lost.awsErrorDetails().sdkHttpResponse().firstMatchingHeader("x-amz-crc32"))
        .isPresent();

    assertThat(update(r -> r.updateExpression("REMOVE a").returnValues("UPDATED_OLD")).attributes())
        .isEqualTo(Map.of("a", n(1)));
    assertThat(
            dynamo
                .next()
                .getItem(r -> r.tableName(table).key(key("lease")).projectionExpression("a"))
                .hasItem())
        .isTrue();
    DeleteItemResponse deleted =
        dynamo
            .next()
            .deleteItem(r ->
                r.tableName(table)
                    .key(key("lease"))
                    .returnValues("ALL_OLD")
                    .returnConsumedCapacity("TOTAL"));
    assertThat(deleted.attributes()).isEqualTo(key("lease"));
    assertThat(deleted.consumedCapacity().capacityUnits()).isEqualTo(1);
    assertThat(dynamo.next().getItem(r -> r.tableName(table).key(key("lease"))).hasItem())
        .isFalse();
  }

  @Test
  void keysMustFitTheSchema() {
    invalid(() -> dynamo.put(table, Map.of("a", n(1)))).endsWith("Missing the key k in the item");
    invalid(() -> dynamo.put(table, Map.of("k", n(1)))).endsWith("key k expected: S actual: N");
    invalid(() -> dynamo.get(table, "")).endsWith("cannot contain an empty string value. Key: k");
    invalid(() -> update(r -> r.key(Map.of("k", s("a"), "a", n(1)))))
        .isEqualTo("The provided key element does not match the schema");
    invalid(() -> update(r -> r.updateExpression("REMOVE k")))
        .endsWith("This attribute is part of the key");
    invalid(() -> dynamo.put(table, Map.of("k", s("a"), "a", s("x".repeat(409_600)))))
        .isEqualTo("Item size has exceeded the maximum allowed size");
  }

  /** As KCL 3.5 moves an item into the lease table while it holds the lock in another. */
  private void move(String from, String holder, String token) {
    dynamo
        .next()
        .transactWriteItems(r ->
            r.clientRequestToken(token)
                .transactItems(
                    i ->
                        i.put(p ->
                            p.tableName(table)
                                .item(key("state"))
                                .conditionExpression("attribute_not_exists(k)")),
                    i -> i.delete(d -> d.tableName(from).key(key("state"))),
                    i ->
                        i.conditionCheck(c ->
                            c.tableName(from)
                                .key(key("lock"))
                                .conditionExpression("holder = :me")
                                .expressionAttributeValues(Map.of(":me", s(holder))))));
  }

  @Test
  void aTransactionOverTwoTablesHappensOnceOrNotAtAll() {
    String legacy = dynamo.newTable();
    dynamo.put(legacy, Map.of("k", s("lock"), "holder", s("me")));
    dynamo.put(legacy, key("state"));

    TransactionCanceledException canceled =
        catchThrowableOfType(
            TransactionCanceledException.class, () -> move(legacy, "other", table));
    assertThat(canceled.cancellationReasons())
        .extracting(CancellationReason::code)
        .containsExactly("None", "None", "ConditionalCheckFailed");
    assertThat(dynamo.get(table, "state")).isEmpty();
    assertThat(dynamo.get(legacy, "state")).isNotEmpty();

    move(legacy, "me", table);
    move(legacy, "me", table);

    assertThat(dynamo.get(table, "state")).isNotEmpty();
    assertThat(dynamo.get(legacy, "state")).isEmpty();
    refused("IdempotentParameterMismatchException", () -> move(legacy, "other", table));
    refused("TransactionCanceledException", () -> move(legacy, "me", legacy))
        .endsWith("[ConditionalCheckFailed, None, None]");
    invalid(() -> move(table, "me", legacy)).endsWith("multiple operations on one item");
  }
}
