package io.tern.node.targets;

import io.tern.node.config.RandomIds;
import io.tern.state.Arn;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An event in EventBridge's envelope.
 *
 * @param detail compact JSON
 */
public record Event(
    String id,
    String detailType,
    String source,
    String account,
    long timeMillis,
    String region,
    List<String> resources,
    String detail) {
  /** The type of the events that schedules and scheduled rules send by default. */
  public static final String SCHEDULED = "Scheduled Event";

  /** A new event about a schedule or a rule. */
  public static Event about(
      String arn, String detailType, String source, long timeMillis, String detail) {
    Arn parts = Arn.split(arn).orElseThrow();
    return new Event(
        RandomIds.next().toString(),
        detailType,
        source,
        parts.account(),
        timeMillis,
        parts.region(),
        List.of(arn),
        detail);
  }

  /** In whole seconds. */
  public static String time(long millis) {
    return Instant.ofEpochSecond(Math.floorDiv(millis, 1_000)).toString();
  }

  public Event withId(String other) {
    return new Event(other, detailType, source, account, timeMillis, region, resources, detail);
  }

  public String toJson() {
    return "{\"version\":\"0\",\"id\":"
        + RawJson.quoted(id)
        + ",\"detail-type\":"
        + RawJson.quoted(detailType)
        + ",\"source\":"
        + RawJson.quoted(source)
        + ",\"account\":"
        + RawJson.quoted(account)
        + ",\"time\":\""
        + time(timeMillis)
        + "\",\"region\":"
        + RawJson.quoted(region)
        + ",\"resources\":["
        + resources.stream().map(RawJson::quoted).collect(Collectors.joining(","))
        + "],\"detail\":"
        + detail
        + "}";
  }
}
