package io.tern.conformance.firehose;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.events.KinesisFirehoseEvent;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A transformation that is written with AWS's event class. It returns each record as a line in
 * upper case, drops "drop", throws at "throw", and answers "huge" with more than a function may.
 */
public final class UpperCase implements RequestHandler<KinesisFirehoseEvent, Map<String, List<?>>> {
  @Override
  public Map<String, List<?>> handleRequest(KinesisFirehoseEvent event, Context context) {
    return Map.of("records", event.getRecords().stream().map(UpperCase::transform).toList());
  }

  private static Map<String, String> transform(KinesisFirehoseEvent.Record record) {
    String text = UTF_8.decode(record.getData()).toString();
    if (text.equals("throw")) {
      throw new IllegalStateException("no tea");
    }
    String line = text.equals("huge") ? "x".repeat(5 << 20) : text.toUpperCase(Locale.ROOT) + "\n";
    return Map.of(
        "recordId", record.getRecordId(),
        "result", text.equals("drop") ? "Dropped" : "Ok",
        "data", Base64.getEncoder().encodeToString(line.getBytes(UTF_8)));
  }
}
