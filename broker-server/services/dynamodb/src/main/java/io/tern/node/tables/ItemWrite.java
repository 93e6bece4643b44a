package io.tern.node.tables;

import com.google.protobuf.Message;
import io.tern.node.expressions.DocumentPath;
import io.tern.node.expressions.DynamoError;
import io.tern.node.expressions.ExpressionLimits;
import io.tern.node.expressions.ItemParameters;
import io.tern.node.expressions.ItemUpdate;
import io.tern.node.expressions.Values;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.ErrorBody;
import io.tern.proto.dynamodb.WriteItemResult;
import io.tern.proto.tables.TableAnswer;
import io.tern.protocols.TernException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * PutItem, UpdateItem, DeleteItem, or one action of a transaction. A missing item is an empty one.
 */
final class ItemWrite implements ItemOperation {
  /** What happens to the item if the condition holds. */
  enum Kind {
    PUT,
    UPDATE,
    DELETE,
    CHECK
  }

  private final Kind kind;
  private final ItemParameters request;

  /** The item of a put, else the key. */
  private final Map<String, AttributeValue> given;

  ItemWrite(Kind kind, Message message) {
    this.kind = kind;
    this.request = new ItemParameters(message);
    this.given = request.item(kind == Kind.PUT ? "Item" : "Key");
    if (kind != Kind.UPDATE
        && !List.of("", "NONE", "ALL_OLD").contains(request.text("ReturnValues"))) {
      throw DynamoError.invalid("ReturnValues can only be ALL_OLD or NONE");
    }
    if (kind == Kind.PUT && Values.bytes(given) > ExpressionLimits.ITEM_BYTES) {
      throw DynamoError.invalid("Item size has exceeded the maximum allowed size");
    }
  }

  @Override
  public TableAnswer run(List<Table> tables, ItemStore store, long wallMillis) {
    Table table = tables.getFirst();
    String key = keyIn(table);
    Map<String, AttributeValue> before = store.items(table).get(key);
    if (!holds(before)) {
      throw new TernException(DynamoError.CONDITIONAL_CHECK_FAILED)
          .withMembers(ErrorBody.newBuilder().putAllItem(returnedOnFailure(before)).build());
    }
    Map<String, AttributeValue> after = apply(table, before);
    write(table, store, key, after);
    WriteItemResult.Builder result =
        WriteItemResult.newBuilder().putAllAttributes(returned(before, after));
    CapacityUnits.report(
            request.text("ReturnConsumedCapacity"), table, CapacityUnits.ofWrite(before, after))
        .ifPresent(result::setConsumedCapacity);
    return TableAnswer.newBuilder().setWritten(result).build();
  }

  /** Checks the request against the table's schema, and returns the key of its item. */
  String keyIn(Table table) {
    if (kind == Kind.PUT) {
      String key = table.schema().checkedKeyOf(given);
      checkIndexed(table, given);
      return key;
    }
    String key = table.schema().checkedKey(given);
    List<DocumentPath> targets = request.update().targets().paths();
    for (DocumentPath target : targets) {
      if (given.containsKey(target.attribute())) {
        throw DynamoError.invalidParameter(
            "Cannot update attribute "
                + target.attribute()
                + ". This attribute is part of the key");
      }
    }
    table.checkPaths(targets);
    return key;
  }

  boolean holds(Map<String, AttributeValue> current) {
    return request.condition().holds(current);
  }

  /** What the item becomes. */
  Map<String, AttributeValue> apply(Table table, Map<String, AttributeValue> current) {
    return switch (kind) {
      case PUT -> given;
      case DELETE -> Map.of();
      case CHECK -> current;
      case UPDATE -> {
        ItemUpdate update = request.update();
        if (current.isEmpty() && !update.creates()) {
          yield current;
        }
        Map<String, AttributeValue> updated = update.apply(current.isEmpty() ? given : current);
        checkIndexed(table, update.targets().select(updated));
        yield updated;
      }
    };
  }

  void write(Table table, ItemStore store, String key, Map<String, AttributeValue> item) {
    if (kind != Kind.CHECK) {
      store.write(table, key, item);
    }
  }

  private static void checkIndexed(Table table, Map<String, AttributeValue> written) {
    table.indexes().forEach(index -> index.schema().checkIndexed(index.name(), written));
  }

  Map<String, AttributeValue> returnedOnFailure(Map<String, AttributeValue> current) {
    return request.text("ReturnValuesOnConditionCheckFailure").equals("ALL_OLD")
        ? current
        : Map.of();
  }

  private Map<String, AttributeValue> returned(
      Map<String, AttributeValue> before, Map<String, AttributeValue> after) {
    return switch (request.text("ReturnValues")) {
      case "ALL_OLD" -> before;
      case "ALL_NEW" -> after;
      case "UPDATED_OLD" -> request.update().targets().select(before);
      case "UPDATED_NEW" -> request.update().targets().select(after);
      default -> Map.of();
    };
  }

  @Override
  public long answerBytes() {
    boolean returnsItem =
        Stream.of("ReturnValues", "ReturnValuesOnConditionCheckFailure")
            .map(request::text)
            .anyMatch(wanted -> !wanted.isEmpty() && !wanted.equals("NONE"));
    return returnsItem ? TableLimits.ITEM_ANSWER_BYTES : 0;
  }
}
