package io.tern.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.dynamodb.DynamoProtocol;
import io.tern.node.expressions.ItemParameters;
import io.tern.node.expressions.KeyCondition;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.QueryRequest;
import io.tern.proto.dynamodb.UpdateItemRequest;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Expressions and values of lease tables, parsed and applied to an item. For {@link Fuzz}. */
final class TableInput {
  private static final WireCodec CODEC = new WireCodec(List.of(DynamoProtocol.wire()));
  private static final Map<String, AttributeValue> ITEM =
      item(
          """
          {"Item": {"n": {"N": "-1.5"}, "s": {"S": "tea"}, "b": {"B": "AP8="}, "t": {"SS": ["a", "b"]},
                    "l": {"L": [{"NULL": true}, {"NS": ["1"]}]}, "m": {"M": {"a": {"L": []}, "n": {"N": "9e125"}}}}}
          """
              .getBytes(UTF_8));

  private TableInput() {}

  /** As each kind of expression, with a placeholder for each attribute, and as a whole request. */
  static void read(byte[] input) {
    String text = new String(input, UTF_8);
    Map<String, AttributeValue> values = new HashMap<>();
    ITEM.forEach((name, value) -> values.put(":" + name, value));
    values.keySet().removeIf(key -> !text.contains(key));
    Map<String, String> names = text.contains("#m") ? Map.of("#m", "m") : Map.of();
    UpdateItemRequest update =
        UpdateItemRequest.newBuilder()
            .putAllExpressionAttributeNames(names)
            .putAllExpressionAttributeValues(values)
            .build();
    QueryRequest query =
        QueryRequest.newBuilder()
            .putAllExpressionAttributeNames(names)
            .putAllExpressionAttributeValues(values)
            .build();
    apply(() -> update.toBuilder().setConditionExpression(text).build());
    apply(() -> update.toBuilder().setUpdateExpression(text).build());
    apply(() -> query.toBuilder().setKeyConditionExpression(text).build());
    apply(() -> query.toBuilder().setProjectionExpression(text).build());
    apply(() -> decode("UpdateItem", input));
    apply(() -> decode("Query", input));
  }

  private static void apply(Supplier<Message> request) {
    try {
      ItemParameters parameters = new ItemParameters(request.get());
      parameters.condition().holds(parameters.item("Key"));
      parameters.condition().holds(ITEM);
      parameters.projection().ifPresent(paths -> paths.select(ITEM));
      parameters.keyConditions().values().forEach(KeyCondition::range);
      parameters.update().apply(ITEM);
    } catch (TernException refused) {
      if (refused.code().httpStatus() != 400) {
        throw refused;
      }
    }
  }

  private static Map<String, AttributeValue> item(byte[] put) {
    return new ItemParameters(decode("PutItem", put)).item("Item");
  }

  private static Message decode(String operation, byte[] body) {
    Map<String, String> headers = Map.of("x-amz-target", "DynamoDB_20120810." + operation);
    return CODEC.decode(new WireRequest("POST", "/", "", headers::get, body)).request();
  }
}
