package io.tern.node.testmode;

import io.tern.node.config.RandomIds;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.proto.sqs.ReceiveMessageResult;
import io.tern.protocols.Decoded;
import io.tern.protocols.JsonObject;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Answers {@code /_aws/sqs/messages} as LocalStack does: like ReceiveMessage, but with all messages
 * and without receiving them. The path also works as the endpoint of an SDK.
 */
record LocalStackPeek(WireCodec codec) {
  private static final String PATH = "/_aws/sqs/messages";

  /** LocalStack's placeholder, which deletes nothing. */
  private static final String RECEIPT_HANDLE = "SQS/BACKDOOR/ACCESS";

  static boolean claims(String path) {
    return path.equals(PATH) || path.startsWith(PATH + "/");
  }

  WireResponse answer(WireRequest request, Function<String, QueueContents> queues) {
    Decoded call = codec.decode(asReceive(request));
    if (!(call.request() instanceof ReceiveMessageRequest receive)) {
      throw new TernException(
          ErrorCode.INVALID_ACTION, "This endpoint only accepts ReceiveMessage calls");
    }
    if (receive.getQueueUrl().isEmpty()) {
      throw new TernException(ErrorCode.QUEUE_DOES_NOT_EXIST);
    }
    Parameters parameters = Parameters.of(request);
    boolean showsInFlight = parameters.optional("ShowInvisible").equalsIgnoreCase("true");
    boolean showsDelayed = parameters.optional("ShowDelayed").equalsIgnoreCase("true");
    List<Message> messages =
        queues.apply(receive.getQueueUrl()).messages().stream()
            .filter(each -> showsInFlight || each.getState() != PeekedMessage.State.IN_FLIGHT)
            .filter(each -> showsDelayed || each.getState() != PeekedMessage.State.DELAYED)
            .map(each -> shown(each, showsInFlight, showsDelayed))
            .toList();
    return wantsJson(request)
        ? JsonAnswers.of(200, json(messages))
        : codec.render(
            call, ReceiveMessageResult.newBuilder().addAllMessages(messages).build(), requestId());
  }

  WireResponse renderError(WireRequest request, TernException error) {
    if (!wantsJson(request)) {
      return codec.renderError(codec.protocolOf(asReceive(request)), error, requestId());
    }
    JsonObject details =
        new JsonObject()
            .with("Type", error.code().fault().text())
            .with("Code", error.code().queryCode())
            .with("Message", error.detail().isEmpty() ? error.code().queryText() : error.detail());
    return JsonAnswers.of(
        error.code().httpStatus(),
        new JsonObject()
            .with(
                "ErrorResponse",
                new JsonObject().with("Error", details).with("RequestId", requestId())));
  }

  /** A GET names no action. The rest of the path is /region/account/name, as in a queue URL. */
  private static WireRequest asReceive(WireRequest request) {
    boolean hasAction =
        request.body().length > 0 || ("&" + request.rawQuery()).contains("&Action=");
    return new WireRequest(
        request.method(),
        request.path().substring(PATH.length()),
        (hasAction ? "" : "Action=ReceiveMessage&") + request.rawQuery(),
        request.headers(),
        request.body());
  }

  private static boolean wantsJson(WireRequest request) {
    return request.header("x-amz-target").isEmpty()
        && request.header("accept").contains("application/json");
  }

  private static Message shown(PeekedMessage peeked, boolean showsInFlight, boolean showsDelayed) {
    Message.Builder message = peeked.getMessage().toBuilder().setReceiptHandle(RECEIPT_HANDLE);
    String first = "ApproximateFirstReceiveTimestamp";
    message.putAttributes(first, message.getAttributesOrDefault(first, "0"));
    if (showsInFlight) {
      message.putAttributes(
          "IsVisible", Boolean.toString(peeked.getState() != PeekedMessage.State.IN_FLIGHT));
    }
    if (showsDelayed) {
      message.putAttributes(
          "IsDelayed", Boolean.toString(peeked.getState() == PeekedMessage.State.DELAYED));
    }
    return message.build();
  }

  /** LocalStack converts its XML to JSON, so an empty element is null. */
  private static JsonObject json(List<Message> messages) {
    JsonObject result = new JsonObject();
    repeat(result, "Message", messages.stream().map(LocalStackPeek::json).toList());
    JsonObject response =
        new JsonObject()
            .with("ReceiveMessageResult", messages.isEmpty() ? null : result)
            .with("ResponseMetadata", new JsonObject().with("RequestId", requestId()));
    return new JsonObject().with("ReceiveMessageResponse", response);
  }

  private static JsonObject json(Message message) {
    JsonObject json =
        new JsonObject()
            .with("MessageId", message.getMessageId())
            .with("ReceiptHandle", message.getReceiptHandle())
            .with("MD5OfBody", message.getMd5OfBody())
            .with("Body", message.getBody());
    repeat(
        json, "Attribute", pairs(message.getAttributesMap(), (to, text) -> to.with("Value", text)));
    if (message.hasMd5OfMessageAttributes()) {
      json.with("MD5OfMessageAttributes", message.getMd5OfMessageAttributes());
    }
    repeat(
        json,
        "MessageAttribute",
        pairs(message.getMessageAttributesMap(), (to, value) -> to.with("Value", json(value))));
    return json;
  }

  private static JsonObject json(MessageAttributeValue value) {
    JsonObject json = new JsonObject().with("DataType", value.getDataType());
    return value.hasBinaryValue()
        ? json.with("BinaryValue", QueueContents.base64(value))
        : json.with("StringValue", value.getStringValue());
  }

  private static <V> List<JsonObject> pairs(Map<String, V> map, BiConsumer<JsonObject, V> value) {
    return new TreeMap<>(map)
        .entrySet().stream()
            .map(entry -> {
              JsonObject pair = new JsonObject().with("Name", entry.getKey());
              value.accept(pair, entry.getValue());
              return pair;
            })
            .toList();
  }

  /** For the same reason, only an element that occurs more than once is an array. */
  private static void repeat(JsonObject parent, String name, List<JsonObject> elements) {
    if (elements.size() == 1) {
      parent.with(name, elements.getFirst());
    } else if (!elements.isEmpty()) {
      parent.with(name, elements);
    }
  }

  private static String requestId() {
    return RandomIds.next().toString();
  }
}
