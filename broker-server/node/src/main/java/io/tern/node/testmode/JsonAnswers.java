package io.tern.node.testmode;

import io.tern.protocols.JsonObject;
import io.tern.protocols.WireResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;

/** How a node in test mode writes its answers. */
final class JsonAnswers {
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

  private JsonAnswers() {}

  static String time(long wallMillis) {
    return TIME.format(Instant.ofEpochMilli(wallMillis));
  }

  static WireResponse of(int status, JsonObject body) {
    return new WireResponse(
        status,
        "application/json",
        List.of(),
        (body.toJson() + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
