package io.tern.node.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.api.Replies;
import io.tern.node.targets.DeliveryOrigins;
import io.tern.node.targets.Members;
import io.tern.node.targets.RawJson;
import io.tern.node.targets.TargetFailure;
import io.tern.node.targets.TargetKind;
import io.tern.node.targets.Targets;
import io.tern.proto.buses.StoredTarget;
import io.tern.proto.events.Target;
import io.tern.proto.timers.Delivery;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One target of a rule, ready to turn events into deliveries. */
final class RuleTarget {
  private static final Set<String> PREDEFINED =
      Set.of(
          "aws.events.rule-arn",
          "aws.events.rule-name",
          "aws.events.event.ingestion-time",
          "aws.events.event.json",
          "aws.events.event");
  private static final int KEY_CHARACTERS = 256;

  private static final Pattern GROUP_ID = Pattern.compile("[!-~]{1,128}");

  /** A placeholder or a step of a path, as objects. */
  private static final long PIECE_BYTES = 96;

  /** The objects of a target or of a delivery, apart from their texts. */
  private static final long OBJECT_BYTES = 512;

  private final StoredTarget stored;
  private final Target settings;
  private final TargetKind kind;
  private final EventPath input;
  private final EventPath partitionKey;
  private final @Nullable EventPath group;
  private final InputTemplate template;
  private final Map<String, EventPath> paths = new HashMap<>();

  /** Throws a validation error for a path that is not valid. */
  RuleTarget(StoredTarget stored) {
    this.stored = stored;
    this.settings = stored.getSettings();
    this.kind = TargetKind.of(settings.getArn());
    this.input =
        path("InputPath", settings.getInputPath().isEmpty() ? "$" : settings.getInputPath());
    this.partitionKey =
        path(
            "PartitionKeyPath",
            settings.hasKinesisParameters()
                ? settings.getKinesisParameters().getPartitionKeyPath()
                : "$.id");
    String groupId = settings.getSqsParameters().getMessageGroupId();
    this.group = groupId.length() > 1 ? EventPath.parse(groupId).orElse(null) : null;
    this.template = new InputTemplate(settings.getInputTransformer().getInputTemplate());
    settings
        .getInputTransformer()
        .getInputPathsMapMap()
        .forEach((name, path) -> paths.put(name, path("InputPathsMap", path)));
  }

  private EventPath path(String member, String text) {
    return EventPath.parse(text)
        .orElseThrow(() ->
            Replies.invalid(member + " for target " + settings.getId() + " is invalid: " + text));
  }

  StoredTarget stored() {
    return stored;
  }

  Target settings() {
    return settings;
  }

  /** An estimate for its parsed form. */
  long heapBytes() {
    long steps =
        Stream.concat(Stream.of(input, partitionKey), paths.values().stream())
            .mapToLong(EventPath::length)
            .sum();
    return OBJECT_BYTES
        + 2L * stored.getSerializedSize()
        + PIECE_BYTES * (steps + 2L * paths.size() + template.names().count());
  }

  boolean stopsLoop(Arrival arrival) {
    return kind == TargetKind.BUS && arrival.isForwarded();
  }

  boolean isQueue() {
    return kind == TargetKind.QUEUE;
  }

  boolean getsWholeEvent() {
    return !settings.hasInputTransformer() && settings.getInput().isEmpty() && input.length() == 0;
  }

  /** About the most that a delivery of the event takes. */
  long deliveryBytes(Arrival arrival) {
    long copies = settings.hasInputTransformer() ? template.names().count() : 1;
    return OBJECT_BYTES
        + stored.getSerializedSize()
        + Math.min(EventsLimits.PAYLOAD_BYTES, copies * arrival.json().length());
  }

  /** Throws a validation error unless PutTargets may store it. */
  void check() {
    Members.requireSupported(settings);
    String id = settings.getId();
    long inputs =
        Stream.of(
                !settings.getInput().isEmpty(),
                !settings.getInputPath().isEmpty(),
                settings.hasInputTransformer())
            .filter(given -> given)
            .count();
    require(
        inputs <= 1,
        "Only one of Input, InputPath, or InputTransformer must be provided for target "
            + id
            + ".");
    template
        .names()
        .forEach(name ->
            require(
                paths.containsKey(name) || PREDEFINED.contains(name),
                "InputTemplate for target " + id + " contains invalid placeholder " + name + "."));
    require(
        !settings.hasInputTransformer() || template.isValid(),
        "Invalid InputTemplate for target " + id + " : it must be JSON, or text in double quotes.");
    require(
        settings.getInput().isEmpty() || RawJson.count(settings.getInput()) == 1,
        "JSON syntax error in input for target " + id + ".");
    require(
        kind != TargetKind.BUS || inputs == 0,
        "Modifying the input for target " + id + " is not supported.");
    if (Arn.isFifo(settings.getArn())) {
      require(kind != TargetKind.TOPIC, "A FIFO topic is not supported as target " + id + ".");
      require(
          kind != TargetKind.QUEUE || !settings.getSqsParameters().getMessageGroupId().isEmpty(),
          "Parameter(s) SqsParameters must be specified for target: " + id + ".");
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw Replies.invalid(message);
    }
  }

  /** An event that cannot be transformed or forwarded becomes a dead letter. */
  Delivery delivery(EventRule rule, Arrival arrival) {

    Delivery.Builder delivery =
        Delivery.newBuilder()
            .setOwner(rule.id())
            .setRoute(stored.getRoute())
            .setBody(arrival.json())
            .setTraceHeader(arrival.traceHeader())
            .setSender(settings.getId())
            .setOrigin(DeliveryOrigins.of(arrival.ids(), rule.arn()).setTargetId(settings.getId()))
            .putAttributes("RULE_ARN", rule.arn());
    if (kind == TargetKind.QUEUE && group != null) {
      group
          .select(arrival.json())
          .map(RawJson::text)
          .map(RuleTarget::groupId)
          .ifPresent(delivery.getRouteBuilder()::setKey);
    } else if (kind == TargetKind.STREAM) {
      delivery
          .getRouteBuilder()
          .setKey(
              partitionKey
                  .select(arrival.json())
                  .map(RawJson::text)
                  .filter(key -> !key.isEmpty() && key.length() <= KEY_CHARACTERS)
                  .orElse(arrival.id()));
    } else if (kind == TargetKind.TOPIC && arrival.source().equals(Targets.ALARM_SOURCE)) {
      delivery.getRouteBuilder().setEventSource(arrival.source());
    } else if (kind == TargetKind.BUS) {
      delivery
          .getRouteBuilder()
          .setEventSource(arrival.source())
          .setDetailType(arrival.detailType());
      if (stopsLoop(arrival)) {
        return new TargetFailure(
                TargetFailure.SECOND_HOP,
                "An event that came from another bus is not forwarded again.",
                /* isTemporary= */ false)
            .giveUp(delivery.build());
      }
    }
    try {
      return delivery.setBody(body(rule, arrival)).build();
    } catch (TernException unusable) {
      return new TargetFailure(
              TargetFailure.INVALID_JSON, unusable.detail(), /* isTemporary= */ false)
          .giveUp(delivery.build());
    }
  }

  /** A value that SQS would refuse still gets a group of its own. */
  private static String groupId(String value) {
    return GROUP_ID.matcher(value).matches()
        ? value
        : UUID.nameUUIDFromBytes(value.getBytes(UTF_8)).toString();
  }

  private String body(EventRule rule, Arrival arrival) {
    if (settings.hasInputTransformer()) {
      String body =
          template.render(name ->
              paths.containsKey(name)
                  ? paths.get(name).select(arrival.json())
                  : Optional.of(predefined(name, rule, arrival)));
      require(
          body.getBytes(UTF_8).length <= EventsLimits.transformedBytes(arrival.json().length()),
          "The transformed event is too large.");
      return body;
    }
    if (!settings.getInputPath().isEmpty()) {
      return input.select(arrival.json()).orElse("{}");
    }
    return settings.getInput().isEmpty() ? arrival.json() : settings.getInput();
  }

  private static String predefined(String name, EventRule rule, Arrival arrival) {
    return switch (name) {
      case "aws.events.rule-arn" -> RawJson.quoted(rule.arn());
      case "aws.events.rule-name" -> RawJson.quoted(rule.name().name());
      case "aws.events.event.ingestion-time" ->
          RawJson.quoted(Instant.ofEpochMilli(arrival.millis()).toString());
      case "aws.events.event.json" -> arrival.json();
      default ->
          Stream.of(
                  "id",
                  "account",
                  "detail-type",
                  "time",
                  "source",
                  "region",
                  "resources",
                  "version")
              .map(member ->
                  RawJson.quoted(member.replace("-t", "T"))
                      + ":"
                      + EventPath.member(arrival.json(), member))
              .collect(Collectors.joining(",", "{", "}"));
    };
  }
}
