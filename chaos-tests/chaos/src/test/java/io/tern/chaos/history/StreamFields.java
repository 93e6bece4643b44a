package io.tern.chaos.history;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The answers about streams in an operation's line of a history file. */
final class StreamFields {
  private StreamFields() {}

  static void write(JsonGenerator json, Answer.Records page) throws IOException {
    json.writeStringField("is", "records");
    json.writeBooleanField("caughtUp", page.caughtUp());
    json.writeArrayFieldStart("records");
    for (StreamRecord record : page.records()) {
      json.writeStartObject();
      json.writeStringField("sequenceNumber", record.sequenceNumber());
      json.writeStringField("key", record.key());
      json.writeStringField("data", record.data());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeObjectFieldStart("children");
    for (Map.Entry<String, List<String>> child : page.children().entrySet()) {
      json.writeStringField(child.getKey(), String.join(",", child.getValue()));
    }
    json.writeEndObject();
  }

  static Answer.Records records(JsonFields answer) throws IOException {
    List<StreamRecord> records = new ArrayList<>();
    for (JsonFields each : answer.list("records")) {
      records.add(
          new StreamRecord(each.text("sequenceNumber"), each.text("key"), each.text("data")));
    }
    Map<String, List<String>> children = new TreeMap<>();
    answer.texts("children").forEach((child, parents) -> children.put(child, ids(parents)));
    return new Answer.Records(records, answer.isTrue("caughtUp"), children);
  }

  static void write(JsonGenerator json, Answer.Shards listing) throws IOException {
    json.writeStringField("is", "shards");
    json.writeArrayFieldStart("shards");
    for (ListedShard shard : listing.shards()) {
      json.writeStartObject();
      json.writeStringField("id", shard.id());
      json.writeStringField("firstHash", shard.firstHash().toString());
      json.writeStringField("lastHash", shard.lastHash().toString());
      json.writeStringField("parents", String.join(",", shard.parents()));
      json.writeStringField("endingSequenceNumber", shard.endingSequenceNumber());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static Answer.Shards shards(JsonFields answer) throws IOException {
    List<ListedShard> shards = new ArrayList<>();
    for (JsonFields each : answer.list("shards")) {
      shards.add(
          new ListedShard(
              each.text("id"),
              new BigInteger(each.text("firstHash")),
              new BigInteger(each.text("lastHash")),
              ids(each.text("parents")),
              each.textOrNull("endingSequenceNumber")));
    }
    return new Answer.Shards(shards);
  }

  private static List<String> ids(String joined) {
    return joined.isEmpty() ? List.of() : List.of(joined.split(","));
  }
}
