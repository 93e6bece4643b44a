package io.tern.command.firehose;

import io.tern.command.output.Value;
import io.tern.command.values.Seconds;
import io.tern.proto.console.DeliveryStreamStats;
import io.tern.proto.console.ReaderStats;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A delivery stream's state as text for people and as data for scripts. */
record ShownDeliveryStream(DeliveryStreamStats stream) {
  static final List<String> HEADINGS =
      List.of("DELIVERY STREAM", "STATE", "SOURCE", "DESTINATION", "WAITING", "OLDEST");

  private String state() {
    ReaderStats reader = stream.getReader();
    if (reader.getFailing()) {
      return "failing";
    }
    return stream.getDenied() || reader.getIncomplete() ? "unknown" : "ok";
  }

  List<String> row() {
    if (stream.getDenied()) {
      return List.of(stream.getName(), state(), "-", "-", "-", "-");
    }
    String source = stream.getSourceArn();
    return List.of(
        stream.getName(),
        state(),
        source.isEmpty() ? "direct put" : source.substring(source.indexOf('/') + 1),
        stream.getDestination(),
        Long.toString(stream.getReader().getRecordsBehind()),
        Seconds.age(stream.getReader().getMillisBehind()));
  }

  /** The row, and what has no room in a table. */
  List<List<String>> pairs() {
    ReaderStats reader = stream.getReader();
    List<String> labels =
        List.of("Name", "State", "Source", "Destination", "WaitingRecords", "OldestRecord");
    List<String> row = row();
    List<List<String>> pairs = new ArrayList<>();
    for (int i = 0; i < labels.size(); i++) {
      pairs.add(List.of(labels.get(i), row.get(i)));
    }
    pairs.add(List.of("Arn", stream.getArn()));
    pairs.add(List.of("Function", stream.getFunctionArn()));
    pairs.add(List.of("DeliveredRecords", Long.toString(reader.getDeliveredRecords())));
    pairs.add(List.of("FilteredRecords", Long.toString(reader.getFilteredRecords())));
    pairs.add(List.of("FailedRecords", Long.toString(reader.getFailedRecords())));
    pairs.add(List.of("ExpiredRecords", Long.toString(reader.getExpiredRecords())));
    pairs.add(List.of("LastDelivery", time(reader.getLastDeliveryMillis())));
    pairs.add(List.of("LastErrorTime", time(reader.getLastErrorMillis())));
    pairs.add(List.of("LastError", reader.getLastError()));
    pairs.removeIf(pair -> pair.getLast().isEmpty());
    return pairs;
  }

  Value.Fields value() {
    Value.Fields fields =
        Value.fields()
            .with("name", stream.getName())
            .with("arn", stream.getArn())
            .with("state", state());
    ReaderStats reader = stream.getReader();
    return stream.getDenied()
        ? fields
        : fields
            .with("created", time(stream.getCreatedMillis()))
            .withIf(!stream.getSourceArn().isEmpty(), "source", stream.getSourceArn())
            .with("destinationType", stream.getDestinationType())
            .with("destination", stream.getDestination())
            .withIf(!stream.getFunctionArn().isEmpty(), "function", stream.getFunctionArn())
            .with("waitingRecords", reader.getRecordsBehind())
            .with("millisBehind", reader.getMillisBehind())
            .with("deliveredRecords", reader.getDeliveredRecords())
            .with("filteredRecords", reader.getFilteredRecords())
            .with("failedRecords", reader.getFailedRecords())
            .with("expiredRecords", reader.getExpiredRecords())
            .withIf(
                reader.getLastDeliveryMillis() > 0,
                "lastDelivery",
                time(reader.getLastDeliveryMillis()))
            .withIf(
                reader.getLastErrorMillis() > 0, "lastErrorTime", time(reader.getLastErrorMillis()))
            .withIf(reader.getLastErrorMillis() > 0, "lastError", reader.getLastError());
  }

  private static String time(long millis) {
    return millis == 0 ? "" : Instant.ofEpochMilli(millis).toString();
  }
}
