package io.tern.node.targets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tern.proto.firehose.FirehoseGrpc;
import io.tern.proto.firehose.FirehoseRecord;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.kinesis.PutRecordRequest;
import io.tern.proto.sns.PublishRequest;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.protocols.JsonReader;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.state.Arn;
import java.util.Objects;
import java.util.regex.Pattern;

/** The requests with which a delivery reaches a queue, a topic or a stream. */
public final class TargetRequests {
  private static final Pattern DIRECT =
      Pattern.compile(
          "arn:aws[a-z-]*:sns:[a-z0-9-]+:\\d{12}:(?:"
              + Arn.PHONE
              + "\\+?[\\d ./()-]{1,32}|endpoint(?:/[\\w.-]{1,256}){3})");
  private static final JsonReader READER = new JsonReader();
  private static final Operation SEND = operation(OperationTable.sqs(), "SendMessage");
  private static final Operation PUBLISH = operation(OperationTable.sns(), "Publish");

  /** Building the tables takes time, so a node that sends to no stream does not. */
  private static final class Streams {
    static final Operation KINESIS =
        operation(OperationTable.of(KinesisGrpc.getServiceDescriptor()), "PutRecord");
    static final Operation FIREHOSE =
        operation(OperationTable.of(FirehoseGrpc.getServiceDescriptor()), "PutRecord");

    private Streams() {}
  }

  record Call(Operation operation, Message request) {}

  private TargetRequests() {}

  private static Operation operation(OperationTable table, String name) {
    return Objects.requireNonNull(table.byAction(name));
  }

  /** Reads the input of a universal target. */
  public static SendMessageRequest parseSend(String json) {
    return (SendMessageRequest) parse(SEND, json);
  }

  public static PublishRequest parsePublish(String json) {
    return (PublishRequest) parse(PUBLISH, json);
  }

  private static Message parse(Operation operation, String json) {
    return READER.read(json.getBytes(UTF_8), operation.requestPlan(), operation.requestPrototype());
  }

  /** Its queue URL is not used: the queue is the one that has passed the permission check. */
  static SendMessageRequest toQueue(Delivery delivery) {
    Route route = delivery.getRoute();
    if (route.getUniversal() && !delivery.getGivenUp()) {
      return parseSend(Targets.body(delivery));
    }
    SendMessageRequest.Builder request =
        SendMessageRequest.newBuilder().setQueueUrl("/").setMessageBody(Targets.body(delivery));
    if (delivery.getGivenUp()) {
      delivery
          .getAttributesMap()
          .forEach((name, value) ->
              request.putMessageAttributes(
                  name,
                  MessageAttributeValue.newBuilder()
                      .setDataType("String")
                      .setStringValue(value)
                      .build()));
    } else if (!route.getKey().isEmpty()) {
      request.setMessageGroupId(route.getKey());
    }
    return request.build();
  }

  static Call toTopic(Route route, String body) {
    PublishRequest.Builder request =
        route.getUniversal()
            ? parsePublish(body).toBuilder().clearTargetArn().clearPhoneNumber()
            : PublishRequest.newBuilder().setMessage(body);
    if (!route.getSubject().isEmpty()) {
      request.setSubject(route.getSubject());
    }
    String arn = route.getTarget().getArn();
    String resource = Arn.split(arn).orElseThrow().resource();
    if (!isDirectPublish(route)) {
      request.setTopicArn(arn);
    } else if (resource.startsWith(Arn.PHONE)) {
      request.clearTopicArn().setPhoneNumber(resource.substring(Arn.PHONE.length()));
    } else {
      request.clearTopicArn().setTargetArn(arn);
    }
    return new Call(PUBLISH, request.build());
  }

  /** Whether it is a universal target that publishes to a phone or a device. */
  public static boolean isDirectPublish(Route route) {
    return route.getUniversal() && DIRECT.matcher(route.getTarget().getArn()).matches();
  }

  static Call toStream(Route route, String body) {
    return new Call(
        Streams.KINESIS,
        PutRecordRequest.newBuilder()
            .setStreamArn(route.getTarget().getArn())
            .setPartitionKey(route.getKey())
            .setData(ByteString.copyFromUtf8(body))
            .build());
  }

  static Call toDeliveryStream(Route route, String body) {
    String arn = route.getTarget().getArn();
    return new Call(
        Streams.FIREHOSE,
        io.tern.proto.firehose.PutRecordRequest.newBuilder()
            .setDeliveryStreamName(arn.substring(arn.indexOf('/') + 1))
            .setRecord(FirehoseRecord.newBuilder().setData(ByteString.copyFromUtf8(body)))
            .build());
  }
}
