package io.tern.node.tables;

import com.google.protobuf.Message;
import io.tern.node.expressions.DocumentPath;
import io.tern.node.expressions.DynamoError;
import io.tern.node.expressions.ItemParameters;
import io.tern.node.expressions.KeyCondition;
import io.tern.node.expressions.KeyCondition.Range;
import io.tern.node.expressions.PathTree;
import io.tern.node.expressions.Values;
import io.tern.node.tables.Table.Index;
import io.tern.node.tables.TableItems.Item;
import io.tern.proto.dynamodb.AttributeMap;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.ItemList;
import io.tern.proto.dynamodb.ItemPage;
import io.tern.proto.dynamodb.QueryRequest;
import io.tern.proto.tables.TableAnswer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/** Query and Scan: one page from a range of a table or an index. */
final class ItemSearch implements ItemOperation {
  private final ItemParameters request;
  private final boolean isQuery;
  private final Map<String, AttributeValue> startKey;
  private final int requestBytes;
  private final int segment;
  private final int segments;

  ItemSearch(Message message) {
    this.request = new ItemParameters(message);
    this.isQuery = message instanceof QueryRequest;
    this.startKey = request.item("ExclusiveStartKey");
    this.requestBytes = message.getSerializedSize();
    this.segment = request.get("Segment", Integer.class, 0);
    this.segments = request.get("TotalSegments", Integer.class, 1);
    if (isQuery && request.keyConditions().isEmpty()) {
      throw DynamoError.invalid(
          "Either the KeyConditions or KeyConditionExpression parameter must be specified in the request.");
    }
    checkSegment();
    checkSelect(request.text("Select"));
  }

  private void checkSegment() {
    if (request.has("Segment") != request.has("TotalSegments")) {
      throw DynamoError.invalid(
          request.has("Segment")
              ? "The TotalSegments parameter is required but was not present in the request when Segment parameter is present"
              : "The Segment parameter is required but was not present in the request when parameter TotalSegments is present");
    }
    if (segment >= segments) {
      throw DynamoError.invalid(
          ("The Segment parameter is zero-based and must be less than parameter TotalSegments:"
                  + " Segment: %d is not less than TotalSegments: %d")
              .formatted(segment, segments));
    }
  }

  private void checkSelect(String select) {
    boolean isSpecific = select.equals("SPECIFIC_ATTRIBUTES");
    if (isSpecific && request.projection().isEmpty()) {
      throw DynamoError.invalid(
          "Must specify the AttributesToGet or ProjectionExpression when choosing to get SPECIFIC_ATTRIBUTES");
    }
    if (!select.isEmpty() && !isSpecific && request.projection().isPresent()) {
      throw DynamoError.invalid(
          "Cannot specify the %s when choosing to get %s"
              .formatted(
                  request.has("AttributesToGet") ? "AttributesToGet" : "ProjectionExpression",
                  select.equals("COUNT") ? "only the Count" : select));
    }
    if (select.equals("ALL_PROJECTED_ATTRIBUTES") && !request.has("IndexName")) {
      throw DynamoError.invalid(
          "ALL_PROJECTED_ATTRIBUTES can be used only when %s using an IndexName"
              .formatted(isQuery ? "Querying" : "Scanning"));
    }
  }

  @Override
  public TableAnswer run(List<Table> tables, ItemStore store, long wallMillis) {
    Table table = tables.getFirst();
    boolean isIndex = request.has("IndexName");
    Index index =
        isIndex
            ? index(table)
            : new Index("", table.schema(), PathTree.of(table.schema().names()), null);
    Range range = isQuery ? range(index.schema()) : Range.ALL;
    table.checkPaths(request.condition().paths());
    request.projection().ifPresent(projection -> table.checkPaths(projection.paths()));

    TableItems items = store.items(table);
    NavigableMap<String, Item> found =
        (isIndex ? store.index(table, index.schema()) : items.byKey())
            .subMap(range.from(), true, range.to(), false);
    if (!request.get("ScanIndexForward", Boolean.class, true)) {
      found = found.descendingMap();
    }
    if (!startKey.isEmpty()) {
      found = found.tailMap(start(table, index, range), false);
    }
    return TableAnswer.newBuilder().setPage(page(table, index, found)).build();
  }

  @Override
  public long answerBytes() {
    return TableLimits.PAGE_ANSWER_BYTES;
  }

  private Index index(Table table) {
    String name = request.text("IndexName");
    Index index =
        table.indexes().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(
                () -> DynamoError.invalid("The table does not have the specified index: " + name));
    if (request.get("ConsistentRead", Boolean.class, false)) {
      throw DynamoError.invalid("Consistent reads are not supported on global secondary indexes");
    }
    if (request.text("Select").equals("ALL_ATTRIBUTES") && index.projection() != null) {
      throw DynamoError.invalidParameter(
          "Select type ALL_ATTRIBUTES is not supported for global secondary index %s because its projection type is not ALL"
              .formatted(name));
    }
    return index;
  }

  private Range range(KeySchema schema) {
    KeyCondition hash = conditionOn(schema, schema.parts().getFirst());
    if (!hash.isEquality() || request.keyConditions().size() > schema.parts().size()) {
      throw DynamoError.invalid("Query key condition not supported");
    }
    for (DocumentPath path : request.condition().paths()) {
      if (schema.names().contains(path.attribute())) {
        throw DynamoError.invalid(
            "%s can only contain non-primary key attributes: Primary key attribute: %s"
                .formatted(
                    request.has("QueryFilter") ? "QueryFilter" : "Filter Expression",
                    path.attribute()));
      }
    }
    return request.keyConditions().size() == 1
        ? hash.range()
        : conditionOn(schema, schema.parts().getLast()).range().after(hash.range().from());
  }

  private KeyCondition conditionOn(KeySchema schema, KeySchema.Part part) {
    KeyCondition condition = request.keyConditions().get(part.name());
    if (condition == null) {
      throw DynamoError.invalid("Query condition missed key schema element: " + part.name());
    }
    for (AttributeValue value : condition.values()) {
      if (!part.type().isTypeOf(value)) {
        throw DynamoError.invalidParameter("Condition parameter type does not match schema type");
      }
      schema.checkSize(part, value);
    }
    return condition;
  }

  /** The position of ExclusiveStartKey, which need not be the key of an item. */
  private String start(Table table, Index index, Range range) {
    String key = table.schema().keyOf(startKey);
    String indexKey = request.has("IndexName") ? index.schema().keyOf(startKey) : "";
    if (key == null || indexKey == null || startKey.size() != index.keys().paths().size()) {
      throw DynamoError.invalid(
          "The provided starting key is invalid"
              + (isQuery ? "" : ": The provided key element does not match the schema"));
    }
    String start = indexKey + key;
    if (!range.contains(start)) {
      throw DynamoError.invalid(
          request.keyConditions().size() == 1
              ? "The provided starting key is outside query boundaries based on provided conditions"
              : "The provided starting key does not match the range key predicate");
    }
    if (!isInSegment(start)) {
      throw DynamoError.invalid(
          ("The provided starting key is invalid: Invalid ExclusiveStartKey. Please use ExclusiveStartKey"
                  + " with correct Segment. TotalSegments: %d Segment: %d")
              .formatted(segments, segment));
    }
    return start;
  }

  private boolean isInSegment(String key) {
    return Math.floorMod(key.substring(0, key.indexOf(KeyCondition.END)).hashCode(), segments)
        == segment;
  }

  private ItemPage page(Table table, Index index, NavigableMap<String, Item> found) {
    int limit = request.get("Limit", Integer.class, Integer.MAX_VALUE);
    ItemPage.Builder page = ItemPage.newBuilder().setScannedCount(0).setCount(0);
    ItemList.Builder matches = ItemList.newBuilder();
    long passes = 1 + request.condition().operands();
    boolean countsOnly = request.text("Select").equals("COUNT");
    long parsedBytes = 0;
    long readBytes = 0;
    long billedBytes = 0;
    for (Map.Entry<String, Item> each : found.entrySet()) {
      if (!isInSegment(each.getKey())) {
        continue;
      }
      Map<String, AttributeValue> item = index.project(each.getValue().attributes());
      if (request.condition().holds(item)) {
        page.setCount(page.getCount() + 1);
        if (!countsOnly) {
          Map<String, AttributeValue> selected =
              request.projection().map(paths -> paths.select(item)).orElse(item);
          matches.addValues(AttributeMap.newBuilder().putAllValues(selected));
          parsedBytes += Values.overheadBytes(selected);
        }
      }
      readBytes += each.getValue().encodedBytes();
      billedBytes += each.getValue().billedBytes();
      page.setScannedCount(page.getScannedCount() + 1);
      long filteredBytes = passes * (readBytes + (long) page.getScannedCount() * requestBytes);
      if (page.getScannedCount() == limit
          || readBytes >= TableLimits.PAGE_BYTES
          || parsedBytes >= TableLimits.PARSED_PAGE_BYTES
          || filteredBytes >= TableLimits.FILTERED_BYTES) {
        page.putAllLastEvaluatedKey(index.keys().select(item));
        break;
      }
    }
    if (!countsOnly) {
      page.setItems(matches);
    }
    CapacityUnits.ofRead(request, table, billedBytes).ifPresent(page::setConsumedCapacity);
    return page.build();
  }
}
