package io.tern.node.mappings;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tern.node.mappings.JsonDocument.Format;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.streams.StoredRecord;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.state.Arn;
import io.tern.state.Bytes;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * One element of the list "Records" that a function gets, in AWS's format.
 *
 * @param id how the function's response names it: a message id or a sequence number
 */
record EventRecord(String id, Bytes json) {
  private static final byte[] START = "{\"Records\":[".getBytes(US_ASCII);
  private static final byte[] END = "]}".getBytes(US_ASCII);

  /** Stands in for the function's execution role, which Tern does not know. */
  private static final String ROLE = "role/TernMapping";

  /** What the records of one call may take together, by {@link #bytes}. */
  static final int CALL_BYTES = FunctionClient.PAYLOAD_BYTES - START.length - END.length + 1;

  /** Its share of a payload, with a comma. */
  int bytes() {
    return json.size() + 1;
  }

  /** The event with these records, of which there is at least one. */
  static Bytes payload(List<EventRecord> records) {
    int bytes = records.stream().mapToInt(EventRecord::bytes).sum();
    ByteBuffer payload = ByteBuffer.allocate(START.length + bytes - 1 + END.length).put(START);
    records.forEach(each -> payload.put(each.json().array()).put((byte) ','));
    return Bytes.of(payload.position(payload.position() - 1).put(END).array());
  }

  static EventRecord of(Mapping mapping, Message message) {
    return new EventRecord(message.getMessageId(), message(mapping, message, false));
  }

  /** What filters see: the same, but a body that is a JSON object is not quoted. */
  static EventFilter.Event forFilters(Mapping mapping, Message message) {
    Format format = JsonDocument.format(message.getBody());
    return new EventFilter.Event(
        message(mapping, message, format == Format.OBJECT), "body", format);
  }

  private static Bytes message(Mapping mapping, Message message, boolean embedsBody) {
    return JsonDocument.object(json -> {
      json.writeStringField("messageId", message.getMessageId());
      json.writeStringField("receiptHandle", message.getReceiptHandle());
      writeContent(json, "body", message.getBody(), embedsBody);
      json.writeObjectFieldStart("attributes");
      for (Map.Entry<String, String> attribute : message.getAttributesMap().entrySet()) {
        json.writeStringField(attribute.getKey(), attribute.getValue());
      }
      json.writeEndObject();
      json.writeObjectFieldStart("messageAttributes");
      for (var attribute : message.getMessageAttributesMap().entrySet()) {
        writeAttribute(json, attribute.getKey(), attribute.getValue());
      }
      json.writeEndObject();
      if (message.getMessageAttributesCount() > 0) {
        json.writeStringField("md5OfMessageAttributes", message.getMd5OfMessageAttributes());
      } else if (mapping.windowMillis() > 0) {
        // AWS has this null only with a window.
        json.writeNullField("md5OfMessageAttributes");
      }
      json.writeStringField("md5OfBody", message.getMd5OfBody());
      writeSource(json, mapping, "aws:sqs");
    });
  }

  private static void writeAttribute(JsonGenerator json, String name, MessageAttributeValue value)
      throws IOException {
    json.writeObjectFieldStart(name);
    if (value.hasBinaryValue()) {
      json.writeBinaryField("binaryValue", value.getBinaryValue().toByteArray());
    } else {
      json.writeStringField("stringValue", value.getStringValue());
    }
    for (String unused : List.of("stringListValues", "binaryListValues")) {
      json.writeArrayFieldStart(unused);
      json.writeEndArray();
    }
    json.writeStringField("dataType", value.getDataType());
    json.writeEndObject();
  }

  static EventRecord of(
      Mapping mapping, String shardId, String sequenceNumber, StoredRecord record) {
    return new EventRecord(
        sequenceNumber,
        JsonDocument.object(json -> {
          json.writeObjectFieldStart("kinesis");
          writeMetadata(json, sequenceNumber, record);
          json.writeBinaryField("data", record.data().toByteArray());
          json.writeEndObject();
          json.writeStringField("eventVersion", "1.0");
          json.writeStringField("eventID", shardId + ":" + sequenceNumber);
          json.writeStringField("eventName", "aws:kinesis:record");
          json.writeStringField("invokeIdentityArn", Arn.of("iam", "", mapping.account(), ROLE));
          writeSource(json, mapping, "aws:kinesis");
        }));
  }

  /** What filters see: the members of "kinesis", with the data decoded. */
  static EventFilter.Event forFilters(String sequenceNumber, StoredRecord record) {
    String data = record.data().toStringUtf8();
    Format format = JsonDocument.format(data);
    Bytes event =
        JsonDocument.object(json -> {
          writeMetadata(json, sequenceNumber, record);
          writeContent(json, "data", data, format == Format.OBJECT);
        });
    return new EventFilter.Event(event, "data", format);
  }

  private static void writeMetadata(JsonGenerator json, String sequenceNumber, StoredRecord record)
      throws IOException {
    json.writeStringField("kinesisSchemaVersion", "1.0");
    json.writeStringField("partitionKey", record.key().toStringUtf8());
    json.writeStringField("sequenceNumber", sequenceNumber);
    json.writeNumberField(
        "approximateArrivalTimestamp", BigDecimal.valueOf(record.arrivalMillis(), 3));
  }

  private static void writeContent(JsonGenerator json, String name, String text, boolean isObject)
      throws IOException {
    json.writeFieldName(name);
    if (isObject) {
      json.writeRawValue(text);
    } else {
      json.writeString(text);
    }
  }

  private static void writeSource(JsonGenerator json, Mapping mapping, String kind)
      throws IOException {
    json.writeStringField("eventSource", kind);
    json.writeStringField("eventSourceARN", mapping.sourceArn());
    json.writeStringField("awsRegion", mapping.region());
  }
}
