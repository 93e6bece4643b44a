package io.tern.command.stream;

import io.tern.command.output.Value;
import io.tern.command.values.Seconds;
import io.tern.definitions.setup.StreamMode;
import io.tern.proto.console.StreamStats;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A stream's settings and size as a row for people and as data for scripts. */
record ShownStream(StreamStats stream) {
  static final List<String> HEADINGS =
      List.of("STREAM", "STATUS", "MODE", "SHARDS", "RETENTION", "CONSUMERS", "BYTES");

  /** Stands for a value that is unavailable, or that the caller may not see. */
  static final String UNKNOWN = "-";

  List<String> row() {
    boolean denied = stream.getDenied();
    return List.of(
        stream.getName(),
        stream.getStatus(),
        StreamMode.of(stream).toString(),
        denied ? UNKNOWN : Integer.toString(stream.getOpenShards()),
        denied ? UNKNOWN : retention(),
        denied ? UNKNOWN : Integer.toString(stream.getConsumers()),
        storedBytes());
  }

  String retention() {
    return Seconds.written(TimeUnit.HOURS.toSeconds(stream.getRetentionHours()));
  }

  String storedBytes() {
    return stream.hasStoredBytes() ? Long.toString(stream.getStoredBytes()) : UNKNOWN;
  }

  Value.Fields value() {
    Value.Fields fields =
        Value.fields()
            .with("name", stream.getName())
            .with("arn", stream.getArn())
            .with("status", stream.getStatus())
            .with("mode", StreamMode.of(stream).toString())
            .with("created", Instant.ofEpochMilli(stream.getCreatedMillis()).toString());
    if (!stream.getDenied()) {
      fields =
          fields
              .with("openShards", stream.getOpenShards())
              .with("retentionHours", stream.getRetentionHours())
              .with("maxRecordSizeKiB", stream.getMaxRecordKib())
              .with("consumerCount", stream.getConsumers());
    }
    return stream.hasStoredBytes() ? fields.with("storedBytes", stream.getStoredBytes()) : fields;
  }
}
