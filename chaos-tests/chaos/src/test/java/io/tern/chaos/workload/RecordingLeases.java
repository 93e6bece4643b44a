package io.tern.chaos.workload;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeAction;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.AttributeValueUpdate;
import software.amazon.awssdk.services.dynamodb.model.ExpectedAttributeValue;

/** The calls of one client to a lease table, each recorded in the history. */
final class RecordingLeases {
  private static final String KEY = "leaseKey";
  private static final String COUNTER = "leaseCounter";
  private static final String OWNER = "leaseOwner";

  private final ClientCalls calls;

  RecordingLeases(ClientCalls calls) {
    this.calls = calls;
  }

  Operation read(String table, String key) {
    return calls.one(
        new Call.ReadLease(table, key),
        node -> {
          Map<String, AttributeValue> item =
              node.tables()
                  .getItem(
                      r -> r.tableName(table).key(Map.of(KEY, fromS(key))).consistentRead(true))
                  .item();
          return new Answer.Lease(
              Long.parseLong(item.getOrDefault(COUNTER, fromN("0")).n()),
              item.containsKey(OWNER) ? item.get(OWNER).s() : null);
        });
  }

  /** Successive versions of a lease take turns at the three forms of a conditional write. */
  Operation take(Call.TakeLease take) {
    return calls.one(
        take,
        node -> {
          switch ((int) (take.counter() % 3)) {
            case 0 -> put(node.tables(), take);
            case 1 -> updateWithExpected(node.tables(), take);
            default -> updateWithExpressions(node.tables(), take);
          }
          return new Answer.Nothing();
        });
  }

  private static void put(DynamoDbClient tables, Call.TakeLease take) {
    tables.putItem(r ->
        r.tableName(take.target())
            .item(
                Map.of(
                    KEY, fromS(take.key()),
                    COUNTER, number(take.counter() + 1),
                    OWNER, fromS(take.owner())))
            .expected(expected(take)));
  }

  /** This is how KCL takes a lease. */
  private static void updateWithExpected(DynamoDbClient tables, Call.TakeLease take) {
    tables.updateItem(r ->
        r.tableName(take.target())
            .key(Map.of(KEY, fromS(take.key())))
            .attributeUpdates(
                Map.of(
                    COUNTER, update(AttributeAction.ADD, number(1)),
                    OWNER, update(AttributeAction.PUT, fromS(take.owner()))))
            .expected(expected(take)));
  }

  private static void updateWithExpressions(DynamoDbClient tables, Call.TakeLease take) {
    tables.updateItem(r ->
        r.tableName(take.target())
            .key(Map.of(KEY, fromS(take.key())))
            .updateExpression("SET leaseCounter = :next, leaseOwner = :owner")
            .conditionExpression("leaseCounter = :seen")
            .expressionAttributeValues(
                Map.of(
                    ":seen", number(take.counter()),
                    ":next", number(take.counter() + 1),
                    ":owner", fromS(take.owner()))));
  }

  private static Map<String, ExpectedAttributeValue> expected(Call.TakeLease take) {
    return take.counter() == 0
        ? Map.of(KEY, ExpectedAttributeValue.builder().exists(false).build())
        : Map.of(COUNTER, ExpectedAttributeValue.builder().value(number(take.counter())).build());
  }

  private static AttributeValueUpdate update(AttributeAction action, AttributeValue value) {
    return AttributeValueUpdate.builder().action(action).value(value).build();
  }

  private static AttributeValue number(long value) {
    return fromN(Long.toString(value));
  }
}
