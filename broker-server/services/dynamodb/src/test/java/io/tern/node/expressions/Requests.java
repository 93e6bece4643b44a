package io.tern.node.expressions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.dynamodb.DynamoProtocol;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import java.util.List;
import java.util.Map;

/** Reads requests from JSON in which apostrophes stand for quotation marks. */
public final class Requests {
  private static final WireCodec CODEC = new WireCodec(List.of(DynamoProtocol.wire()));

  private Requests() {}

  /**
   * @param members those of the request, without the braces around them
   */
  public static Message of(String operation, String members) {
    Map<String, String> headers = Map.of("x-amz-target", "DynamoDB_20120810." + operation);
    byte[] body = ("{" + members.replace('\'', '"') + "}").getBytes(UTF_8);
    return CODEC.decode(new WireRequest("POST", "/", "", headers::get, body)).request();
  }

  /** A canonical item. */
  public static Map<String, AttributeValue> item(String attributes) {
    return new ItemParameters(of("PutItem", "'Item':{" + attributes + "}")).item("Item");
  }
}
