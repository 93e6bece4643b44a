package io.tern.node.tables;

import io.tern.node.expressions.ItemParameters;
import io.tern.node.expressions.Values;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.GetItemResult;
import io.tern.proto.tables.TableAnswer;
import java.util.List;
import java.util.Map;

/** GetItem. */
final class ItemRead implements ItemOperation {
  private final ItemParameters request;
  private final Map<String, AttributeValue> key;

  ItemRead(ItemParameters request) {
    this.request = request;
    this.key = request.item("Key");
  }

  @Override
  public TableAnswer run(List<Table> tables, ItemStore store, long wallMillis) {
    Table table = tables.getFirst();
    Map<String, AttributeValue> item = store.items(table).get(table.schema().checkedKey(key));
    request.projection().ifPresent(projection -> table.checkPaths(projection.paths()));
    GetItemResult.Builder result = GetItemResult.newBuilder();
    if (!item.isEmpty()) {
      result
          .getItemBuilder()
          .putAllValues(request.projection().map(paths -> paths.select(item)).orElse(item));
    }
    CapacityUnits.ofRead(request, table, Values.bytes(item)).ifPresent(result::setConsumedCapacity);
    return TableAnswer.newBuilder().setItem(result).build();
  }

  @Override
  public long answerBytes() {
    return TableLimits.ITEM_ANSWER_BYTES;
  }
}
