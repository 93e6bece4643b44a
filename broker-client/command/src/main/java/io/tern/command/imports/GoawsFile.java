package io.tern.command.imports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the configuration of goaws, which is YAML: one environment of it. For ConfigurationFile.
 */
final class GoawsFile {
  static final String FORMAT = "goaws";

  /** The cluster takes none that is smaller, and goaws does. */
  private static final long LEAST_MESSAGE_BYTES = 1_024;

  private static final List<String> ATTRIBUTES =
      List.of(
          "VisibilityTimeout",
          "ReceiveMessageWaitTimeSeconds",
          "MaximumMessageSize",
          "MessageRetentionPeriod",
          "DelaySeconds");

  private final Map<String, String> defaults;
  private final List<Plan.Queue> queues = new ArrayList<>();
  private final Set<String> queueNames = new HashSet<>();
  private final List<Plan.Topic> topics = new ArrayList<>();
  private final List<Plan.Subscription> subscriptions = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private GoawsFile(Map<String, String> defaults) {
    this.defaults = defaults;
  }

  /**
   * What the document asks for; empty when it is not of goaws.
   *
   * @throws IllegalArgumentException when it is and something in it makes no sense
   */
  static Optional<Plan> read(@Nullable Object document, String environment) {
    if (!(document instanceof Map<?, ?> environments) || !looksLikeOne(environments)) {
      return Optional.empty();
    }
    if (!(get(environments, environment) instanceof Map<?, ?> chosen)) {
      throw new IllegalArgumentException(
          "the file has no environment \"%s\"; set --environment to one of %s"
              .formatted(environment, environments.keySet()));
    }
    GoawsFile file = new GoawsFile(defaults(chosen));
    Plan.identity(text(chosen, "AccountID"), text(chosen, "Region")).ifPresent(file.notes::add);
    list(chosen, "Queues").forEach(file::queue);
    list(chosen, "Topics").forEach(file::topic);
    return Optional.of(
        new Plan(FORMAT, file.queues, file.topics, file.subscriptions, List.of(), file.notes));
  }

  private static boolean looksLikeOne(Map<?, ?> environments) {
    return environments.values().stream()
        .anyMatch(each ->
            each instanceof Map<?, ?> settings
                && (isList(settings, "Queues") || isList(settings, "Topics")));
  }

  private static boolean isList(Map<?, ?> settings, String name) {
    return settings.containsKey(name) || get(settings, name) instanceof List<?>;
  }

  /** As goaws reads names: their case does not count. */
  private static @Nullable Object get(Map<?, ?> settings, String name) {
    Object exact = settings.get(name);
    return exact != null
        ? exact
        : settings.entrySet().stream()
            .filter(each -> name.equalsIgnoreCase(String.valueOf(each.getKey())))
            .map(each -> each.getValue())
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  private static String text(Map<?, ?> settings, String name) {
    return switch (get(settings, name)) {
      case null -> "";
      case Map<?, ?> _, List<?> _ ->
          throw new IllegalArgumentException(
              name + " must be a single string, not a list or a map; put it in quotes");
      case Object value -> String.valueOf(value);
    };
  }

  private static Map<String, String> defaults(Map<?, ?> chosen) {
    Map<String, String> defaults = new LinkedHashMap<>();
    if (get(chosen, "QueueAttributeDefaults") instanceof Map<?, ?> given) {
      for (String attribute : ATTRIBUTES) {
        String value = text(given, attribute);
        if (!value.isEmpty()) {
          defaults.put(attribute, value);
        }
      }
    }
    return defaults;
  }

  private static List<Map<?, ?>> list(Map<?, ?> settings, String name) {
    List<Map<?, ?>> found = new ArrayList<>();
    switch (get(settings, name)) {
      case null -> {}
      case List<?> entries -> {
        for (Object entry : entries) {
          if (!(entry instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException(
                name + " has an entry that is not a map of keys and values: " + entry);
          }
          found.add(map);
        }
      }
      case Object other -> throw new IllegalArgumentException(name + " is not a list: " + other);
    }
    return found;
  }

  private void queue(Map<?, ?> settings) {
    String name = required(settings, "Name", "a queue");
    queueNames.add(name);
    queues.add(new Plan.Queue(name, attributes(name, settings), deadLetters(settings), Map.of()));
  }

  /** Subscribed queues need not be listed. */
  private void impliedQueue(String name) {
    if (queueNames.add(name)) {
      queues.add(new Plan.Queue(name, attributes(name, Map.of()), Optional.empty(), Map.of()));
    }
  }

  private Map<String, String> attributes(String name, Map<?, ?> settings) {
    Map<String, String> attributes = new LinkedHashMap<>();
    if (name.endsWith(".fifo")) {
      attributes.put("FifoQueue", "true");
    }
    for (String attribute : ATTRIBUTES) {
      String own = text(settings, attribute);
      // 0 means: not given.
      String value = own.isEmpty() || own.equals("0") ? defaults.get(attribute) : own;
      if (value != null) {
        attributes.put(attribute, checked(name, attribute, value));
      }
    }
    return attributes;
  }

  private String checked(String queue, String attribute, String value) {
    long number = number(attribute + " of queue \"" + queue + "\"", value);
    if (attribute.equals("MaximumMessageSize") && number < LEAST_MESSAGE_BYTES) {
      notes.add(
          "MaximumMessageSize of queue \"%s\" becomes %d, the least there is"
              .formatted(queue, LEAST_MESSAGE_BYTES));
      return Long.toString(LEAST_MESSAGE_BYTES);
    }
    return Long.toString(number);
  }

  private static Optional<Plan.DeadLetters> deadLetters(Map<?, ?> settings) {
    Object policy = get(settings, "RedrivePolicy");
    if (policy == null || String.valueOf(policy).isBlank()) {
      return Optional.empty();
    }
    // JSON is YAML too.
    Object read = policy instanceof String text ? YamlDocument.read(text) : policy;
    if (!(read instanceof Map<?, ?> fields)) {
      throw new IllegalArgumentException("this RedrivePolicy is not a JSON object: " + policy);
    }
    String arn = required(fields, "deadLetterTargetArn", "a RedrivePolicy");
    String receives = required(fields, "maxReceiveCount", "a RedrivePolicy");
    return Optional.of(
        new Plan.DeadLetters(
            arn.substring(arn.lastIndexOf(':') + 1), (int) number("maxReceiveCount", receives)));
  }

  private void topic(Map<?, ?> settings) {
    String topic = required(settings, "Name", "a topic");
    topics.add(new Plan.Topic(topic, Map.of()));
    for (Map<?, ?> each : list(settings, "Subscriptions")) {
      Map<String, String> attributes = new LinkedHashMap<>();
      if (text(each, "Raw").equalsIgnoreCase("true")) {
        attributes.put("RawMessageDelivery", "true");
      }
      String filter = text(each, "FilterPolicy");
      if (!filter.isBlank()) {
        attributes.put("FilterPolicy", filter);
      }
      String protocol = text(each, "Protocol").toLowerCase(Locale.ROOT);
      if (protocol.startsWith("http")) {
        String endpoint = required(each, "EndPoint", "a subscription of " + topic);
        subscriptions.add(new Plan.Subscription(topic, "", protocol, endpoint, attributes));
        notes.add(
            "%s gets nothing before it has visited the SubscribeURL that it is sent; nodes reach"
                    .formatted(endpoint)
                + " private addresses only with --delivery-allow");
      } else {
        String queue = required(each, "QueueName", "a subscription of " + topic);
        impliedQueue(queue);
        subscriptions.add(new Plan.Subscription(topic, queue, "sqs", "", attributes));
      }
    }
  }

  private static String required(Map<?, ?> settings, String name, String where) {
    Object value = get(settings, name);
    if (value == null || value instanceof Map<?, ?> || value instanceof List<?>) {
      throw new IllegalArgumentException(where + " has no " + name);
    }
    return String.valueOf(value);
  }

  private static long number(String what, String text) {
    try {
      return Long.parseLong(text.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(what + " is not a number: " + text, e);
    }
  }
}
