package io.tern.node.destinations;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tern.node.config.WallClock;
import io.tern.node.jq.Json;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.RecordFailure;
import io.tern.node.processing.Spool;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The failed records of one batch: a line of JSON for each, and an object for each type of error.
 */
final class ErrorOutput {
  private final Spool spool;
  private final WallClock clock;
  private final SourceOutcomes outcomes;
  private final Map<RecordFailure.Type, Spool.Sequence> lines =
      new EnumMap<>(RecordFailure.Type.class);
  private final Map<RecordFailure.Type, Long> counts = new EnumMap<>(RecordFailure.Type.class);
  private long count;
  private String lastCode = "";

  ErrorOutput(Spool spool, WallClock clock, SourceOutcomes outcomes) {
    this.outcomes = outcomes;
    this.spool = spool;
    this.clock = clock;
  }

  void add(DataRecord record, RecordFailure failure) throws IOException {
    boolean isConversion = failure.type() == RecordFailure.Type.FORMAT_CONVERSION;
    ObjectNode line =
        Json.object()
            .put("attemptsMade", failure.attempts())
            .put("arrivalTimestamp", record.arrivalMillis())
            .put(isConversion ? "lastErrorCode" : "errorCode", failure.code())
            .put(isConversion ? "lastErrorMessage" : "errorMessage", failure.message())
            .put("attemptEndingTimestamp", clock.wallMillis())
            .put("rawData", record.raw());
    new TreeMap<>(failure.details()).forEach(line::putPOJO);
    Spool.Sequence out = lines.computeIfAbsent(failure.type(), _ -> spool.newSequence());
    out.write(Json.write(line));
    out.write('\n');
    count++;
    counts.merge(failure.type(), 1L, Long::sum);
    outcomes.failed(record);
    lastCode = failure.code();
  }

  long count() {
    return count;
  }

  long count(RecordFailure.Type type) {
    return counts.getOrDefault(type, 0L);
  }

  /** Not the message, which may quote a record. */
  String lastCode() {
    return lastCode;
  }

  List<Upload> uploads(S3Location location, ObjectNames names) throws IOException {
    List<Upload> uploads = new ArrayList<>();
    for (Map.Entry<RecordFailure.Type, Spool.Sequence> entry : lines.entrySet()) {
      String role = entry.getKey().text();
      Spool.Sequence content = spool.newSequence();
      try (OutputStream out = location.compression.open(content, names.id(role))) {
        entry.getValue().read().transferTo(out);
      }
      String key =
          location.errorPrefix(names.time, names.seed(role), entry.getKey())
              + names.name(role, location.compression.extension);
      uploads.add(new Upload(location, key, content, false));
    }
    return uploads;
  }
}
