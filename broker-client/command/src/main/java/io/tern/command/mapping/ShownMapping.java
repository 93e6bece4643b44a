package io.tern.command.mapping;

import io.tern.command.output.Value;
import io.tern.command.values.Seconds;
import io.tern.proto.console.MappingStats;
import io.tern.proto.console.ReaderStats;
import java.time.Instant;
import java.util.List;

/** A mapping's state and lag as a row for people and as data for scripts. */
record ShownMapping(MappingStats mapping) {
  static final List<String> HEADINGS =
      List.of("UUID", "SOURCE", "FUNCTION", "STATE", "WAITING", "OLDEST");

  List<String> row() {
    ReaderStats reader = mapping.getReader();
    boolean isEnabled = mapping.getState().equals("Enabled");
    return List.of(
        mapping.getUuid(),
        resource(mapping.getSourceArn()),
        resource(mapping.getFunction()).replaceFirst("^function:", ""),
        isEnabled && reader.getFailing() ? "Failing" : mapping.getState(),
        knowsLag() ? Long.toString(reader.getRecordsBehind()) : "-",
        knowsLag() ? Seconds.age(reader.getMillisBehind()) : "-");
  }

  Value.Fields value() {
    ReaderStats reader = mapping.getReader();
    String destination = mapping.getFailureDestinationArn();
    long discarded = reader.getExpiredRecords() + reader.getAbandonedRecords();
    boolean hasError = !reader.getLastError().isEmpty();
    Value.Fields fields =
        Value.fields()
            .with("uuid", mapping.getUuid())
            .with("arn", mapping.getArn())
            .with("source", mapping.getSourceArn())
            .with("function", mapping.getFunction())
            .withIf(!destination.isEmpty(), "onFailure", destination)
            .with("state", mapping.getState());
    if (knowsLag()) {
      fields =
          fields
              .with("waiting", reader.getRecordsBehind())
              .with("oldestSeconds", reader.getMillisBehind() / 1_000)
              .with("failing", reader.getFailing());
    }
    return (discarded > 0 ? fields.with("discarded", discarded) : fields)
        .withIf(
            reader.getLastDeliveryMillis() > 0, "lastSuccess", time(reader.getLastDeliveryMillis()))
        .withIf(hasError, "lastError", reader.getLastError())
        .withIf(hasError, "lastErrorAt", time(reader.getLastErrorMillis()));
  }

  private boolean knowsLag() {
    return !mapping.getDenied() && !mapping.getReader().getIncomplete();
  }

  /** The last part of an ARN; a URL stays whole. */
  private static String resource(String text) {
    return text.replaceFirst("^arn:([^:]*:){4}", "");
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }
}
