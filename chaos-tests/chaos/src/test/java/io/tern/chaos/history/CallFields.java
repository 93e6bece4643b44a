package io.tern.chaos.history;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;

/** A call in an operation's line of a history file. */
final class CallFields {
  private CallFields() {}

  static void write(JsonGenerator json, Call call) throws IOException {
    json.writeStringField("is", call.getClass().getSimpleName());
    json.writeStringField("target", call.target());
    switch (call) {
      case Call.Send send -> write(json, send);
      case Call.Receive receive -> write(json, receive);
      case Call.Delete delete -> message(json, delete.messageId(), delete.receipt());
      case Call.ChangeVisibility change -> {
        message(json, change.messageId(), change.receipt());
        json.writeNumberField("visibilitySeconds", change.visibilitySeconds());
      }
      case Call.StartMove move -> json.writeStringField("destination", move.destination());
      case Call.Publish publish -> write(json, publish);
      case Call.CreateQueue create -> OperationLines.texts(json, create.attributes());
      case Call.SetAttribute set -> write(json, set);
      case Call.GetAttribute get -> json.writeStringField("name", get.name());
      case Call.PutRecord put -> {
        json.writeStringField("key", put.key());
        json.writeStringField("data", put.data());
      }
      case Call.GetRecords get -> {
        json.writeStringField("shard", get.shard());
        json.writeStringField("after", get.after());
      }
      case Call.Reshard reshard -> json.writeStringField("change", reshard.change());
      case Call.ReadLease read -> json.writeStringField("key", read.key());
      case Call.TakeLease take -> write(json, take);
      case Call.Submit submit -> write(json, submit);
      case Call.Invoke invoke -> write(json, invoke);
      case Call.Counted count -> write(json, count);
      case Call.GivenUp found -> words(json, "bodies", found.bodies());
      case Call.Probe probe -> json.writeStringField("period", probe.period());
      case Call.PutRule put -> json.writeStringField("description", put.description());
      case Call.Subscribe join -> json.writeNumberField("device", join.device());
      case Call.Unsubscribe leave -> json.writeNumberField("device", leave.device());
      case Call.Pushed pushed -> write(json, pushed);
      case Call.Purge _,
          Call.DescribeRule _,
          Call.DeleteQueue _,
          Call.CreateTopic _,
          Call.DeleteTopic _,
          Call.ListShards _ -> {}
    }
  }

  private static void write(JsonGenerator json, Call.Send send) throws IOException {
    json.writeStringField("body", send.body());
    json.writeNumberField("delaySeconds", send.delaySeconds());
    json.writeStringField("group", send.group());
    json.writeStringField("deduplicationId", send.deduplicationId());
  }

  private static void write(JsonGenerator json, Call.Receive receive) throws IOException {
    json.writeNumberField("maxMessages", receive.maxMessages());
    json.writeNumberField("visibilitySeconds", receive.visibilitySeconds());
    json.writeNumberField("waitSeconds", receive.waitSeconds());
  }

  private static void write(JsonGenerator json, Call.Pushed pushed) throws IOException {
    json.writeStringField("body", pushed.body());
    words(json, "devices", pushed.devices().stream().map(String::valueOf).toList());
  }

  private static void write(JsonGenerator json, Call.TakeLease take) throws IOException {
    json.writeStringField("key", take.key());
    json.writeNumberField("counter", take.counter());
    json.writeStringField("owner", take.owner());
  }

  private static void write(JsonGenerator json, Call.SetAttribute set) throws IOException {
    json.writeStringField("name", set.name());
    json.writeStringField("value", set.value());
  }

  private static void write(JsonGenerator json, Call.Submit submit) throws IOException {
    json.writeStringField("group", submit.group());
    json.writeStringField("body", submit.body());
  }

  private static void write(JsonGenerator json, Call.Invoke invoke) throws IOException {
    words(json, "bodies", invoke.bodies());
    words(json, "processed", invoke.processed());
  }

  private static void write(JsonGenerator json, Call.Publish publish) throws IOException {
    json.writeStringField("body", publish.body());
    OperationLines.texts(json, publish.attributes());
    json.writeStringField("group", publish.group());
    json.writeStringField("deduplicationId", publish.deduplicationId());
  }

  private static void write(JsonGenerator json, Call.Counted count) throws IOException {
    json.writeStringField("state", count.state());
    json.writeNumberField("counted", count.counted());
    json.writeNumberField("found", count.found());
  }

  /** The bodies for mappings have no spaces. */
  private static void words(JsonGenerator json, String name, List<String> words)
      throws IOException {
    json.writeStringField(name, String.join(" ", words));
  }

  private static List<String> words(JsonFields call, String name) throws IOException {
    return call.text(name).isEmpty() ? List.of() : List.of(call.text(name).split(" ", -1));
  }

  private static void message(JsonGenerator json, String id, String receipt) throws IOException {
    json.writeStringField("messageId", id);
    json.writeStringField("receipt", receipt);
  }

  static Call call(JsonFields call) throws IOException {
    String target = call.text("target");
    return switch (call.text("is")) {
      case "Send" -> send(target, call);
      case "Receive" -> receive(target, call);
      case "Delete" -> new Call.Delete(target, call.text("messageId"), call.text("receipt"));
      case "ChangeVisibility" ->
          new Call.ChangeVisibility(
              target,
              call.text("messageId"),
              call.text("receipt"),
              call.integer("visibilitySeconds"));
      case "Purge" -> new Call.Purge(target);
      case "StartMove" -> new Call.StartMove(target, call.textOrNull("destination"));
      case "Publish" -> publish(target, call);
      case "CreateQueue" -> new Call.CreateQueue(target, call.texts("attributes"));
      case "DeleteQueue" -> new Call.DeleteQueue(target);
      case "SetAttribute" -> new Call.SetAttribute(target, call.text("name"), call.text("value"));
      case "GetAttribute" -> new Call.GetAttribute(target, call.text("name"));
      case "CreateTopic" -> new Call.CreateTopic(target);
      case "DeleteTopic" -> new Call.DeleteTopic(target);
      case "PutRecord" -> new Call.PutRecord(target, call.text("key"), call.text("data"));
      case "GetRecords" ->
          new Call.GetRecords(target, call.text("shard"), call.textOrNull("after"));
      case "ListShards" -> new Call.ListShards(target);
      case "Reshard" -> new Call.Reshard(target, call.text("change"));
      case "ReadLease" -> new Call.ReadLease(target, call.text("key"));
      case "TakeLease" ->
          new Call.TakeLease(target, call.text("key"), call.number("counter"), call.text("owner"));
      case "Submit" -> new Call.Submit(target, call.textOrNull("group"), call.text("body"));
      case "Invoke" -> new Call.Invoke(target, words(call, "bodies"), words(call, "processed"));
      case "Counted" ->
          new Call.Counted(
              target, call.text("state"), call.number("counted"), call.number("found"));
      case "GivenUp" -> new Call.GivenUp(target, words(call, "bodies"));
      case "Probe" -> new Call.Probe(target, call.text("period"));
      case "PutRule" -> new Call.PutRule(target, call.text("description"));
      case "DescribeRule" -> new Call.DescribeRule(target);
      case "Subscribe" -> new Call.Subscribe(target, call.integer("device"));
      case "Unsubscribe" -> new Call.Unsubscribe(target, call.integer("device"));
      case "Pushed" -> pushed(target, call);
      default -> throw new IOException("no such call: " + call.text("is"));
    };
  }

  private static Call receive(String target, JsonFields call) throws IOException {
    return new Call.Receive(
        target,
        call.integer("maxMessages"),
        call.integer("visibilitySeconds"),
        call.integer("waitSeconds"));
  }

  private static Call pushed(String target, JsonFields call) throws IOException {
    return new Call.Pushed(
        target, call.text("body"), words(call, "devices").stream().map(Integer::valueOf).toList());
  }

  private static Call publish(String target, JsonFields call) throws IOException {
    return new Call.Publish(
        target,
        call.text("body"),
        call.texts("attributes"),
        call.textOrNull("group"),
        call.textOrNull("deduplicationId"));
  }

  private static Call send(String target, JsonFields call) throws IOException {
    return new Call.Send(
        target,
        call.text("body"),
        call.integer("delaySeconds"),
        call.textOrNull("group"),
        call.textOrNull("deduplicationId"));
  }
}
