package io.tern.command.imports;

import io.tern.command.output.Documents;
import io.tern.command.stream.StreamMode;
import io.tern.command.stream.StreamSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads our own list of queues, topics and streams, in YAML or JSON; the Helm chart writes one.
 * Attributes have their names of the API. What it says of access is for {@code tern access apply}.
 * For ConfigurationFile.
 */
final class TernFile {
  static final String FORMAT = "tern";

  private final List<Plan.Queue> queues = new ArrayList<>();
  private final List<Plan.Topic> topics = new ArrayList<>();
  private final List<Plan.Subscription> subscriptions = new ArrayList<>();

  private TernFile() {}

  /**
   * What the document asks for; empty when it does not say {@code format: tern}.
   *
   * @throws IllegalArgumentException when it does and something in it makes no sense
   */
  static Optional<Plan> read(@Nullable Object document) {
    if (!(document instanceof Map<?, ?> all) || all.get("format") == null) {
      return Optional.empty();
    }
    if (!FORMAT.equalsIgnoreCase(String.valueOf(all.get("format")).strip())) {
      throw new IllegalArgumentException(
          "the format \"" + all.get("format") + "\" is unknown; write format: tern");
    }
    TernFile file = new TernFile();
    Map<String, Object> parts =
        fields(all, "the file", Set.of("format", "queues", "topics", "streams", "access"));
    named(parts.get("queues"), "queues").forEach(file::queue);
    named(parts.get("topics"), "topics").forEach(file::topic);
    List<StreamSettings> streams = new ArrayList<>();
    named(parts.get("streams"), "streams")
        .forEach((name, given) -> streams.add(stream(name, given)));
    return Optional.of(
        new Plan(FORMAT, file.queues, file.topics, file.subscriptions, streams, List.of()));
  }

  private void queue(String name, @Nullable Object given) {
    String where = "queue \"" + name + "\"";
    Map<String, Object> settings =
        fields(given, where, Set.of("attributes", "deadLetters", "tags"));
    Map<String, String> attributes = new LinkedHashMap<>();
    if (name.endsWith(".fifo")) {
      attributes.put("FifoQueue", "true");
    }
    attributes.putAll(texts(settings.get("attributes"), where));
    queues.add(
        new Plan.Queue(
            name,
            attributes,
            Optional.ofNullable(settings.get("deadLetters")).map(each -> deadLetters(each, where)),
            texts(settings.get("tags"), where)));
  }

  private static Plan.DeadLetters deadLetters(Object given, String where) {
    Map<String, Object> letters = fields(given, where, Set.of("queue", "maxReceives"));
    if (letters.get("queue") instanceof String queue
        && String.valueOf(letters.get("maxReceives")).strip().matches("\\d{1,9}")) {
      return new Plan.DeadLetters(
          queue, Integer.parseInt(String.valueOf(letters.get("maxReceives")).strip()));
    }
    throw new IllegalArgumentException(
        "deadLetters of " + where + " needs a queue and a number maxReceives");
  }

  private void topic(String name, @Nullable Object given) {
    String where = "topic \"" + name + "\"";
    Map<String, Object> settings = fields(given, where, Set.of("attributes", "subscriptions"));
    topics.add(new Plan.Topic(name, texts(settings.get("attributes"), where)));
    if (settings.get("subscriptions") instanceof List<?> all) {
      for (Object each : all) {
        Map<String, Object> subscription = fields(each, where, Set.of("queue", "attributes"));
        if (!(subscription.get("queue") instanceof String queue)) {
          throw new IllegalArgumentException("a subscription of " + where + " has no queue");
        }
        subscriptions.add(
            new Plan.Subscription(
                name, queue, "sqs", "", texts(subscription.get("attributes"), where)));
      }
    } else if (settings.containsKey("subscriptions")) {
      throw new IllegalArgumentException("subscriptions of " + where + " must be a list");
    }
  }

  private static StreamSettings stream(String name, @Nullable Object given) {
    String where = "stream \"" + name + "\"";
    Map<String, Object> settings =
        fields(
            given,
            where,
            Set.of(
                "shards",
                "mode",
                "retentionHours",
                "maxRecordSizeKiB",
                "tags",
                "policy",
                "consumers"));
    Object mode = settings.get("mode");
    Object policy = settings.get("policy");
    return new StreamSettings(
        name,
        number(settings, "shards", where),
        mode == null ? null : StreamMode.parse(String.valueOf(mode)),
        number(settings, "retentionHours", where),
        number(settings, "maxRecordSizeKiB", where),
        texts(settings.get("tags"), where),
        policy == null ? null : Documents.json(policy),
        consumers(settings.get("consumers"), where));
  }

  private static @Nullable Integer number(Map<String, Object> settings, String key, String where) {
    Object given = settings.get(key);
    if (given == null) {
      return null;
    }
    if (!String.valueOf(given).strip().matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          key + " of " + where + " must be a whole number, not " + given);
    }
    return Integer.valueOf(String.valueOf(given).strip());
  }

  private static List<String> consumers(@Nullable Object given, String where) {
    if (given == null) {
      return List.of();
    }
    if (given instanceof List<?> names && names.stream().allMatch(String.class::isInstance)) {
      return names.stream().map(String::valueOf).toList();
    }
    throw new IllegalArgumentException("consumers of " + where + " must be a list of names");
  }

  private static Map<String, String> texts(@Nullable Object given, String where) {
    Map<String, String> texts = new LinkedHashMap<>();
    named(given, where)
        .forEach((name, value) -> {
          if (value instanceof Map<?, ?> || value instanceof List<?>) {
            throw new IllegalArgumentException(
                name
                    + " of "
                    + where
                    + " must be a single string, not a list or a map; put it in quotes");
          }
          texts.put(name, value == null ? "" : String.valueOf(value));
        });
    return texts;
  }

  /** A typing mistake must not pass for a setting that is not there. */
  private static Map<String, Object> fields(
      @Nullable Object given, String where, Set<String> known) {
    Map<String, Object> fields = named(given, where);
    for (String name : fields.keySet()) {
      if (!known.contains(name)) {
        throw new IllegalArgumentException(where + " has the unknown key \"" + name + "\"");
      }
    }
    return fields;
  }

  private static Map<String, Object> named(@Nullable Object given, String where) {
    Map<String, Object> named = new LinkedHashMap<>();
    switch (given) {
      case null -> {}
      case Map<?, ?> map -> map.forEach((name, value) -> named.put(String.valueOf(name), value));
      case Object other ->
          throw new IllegalArgumentException(where + " is not a map of keys and values: " + other);
    }
    return named;
  }
}
