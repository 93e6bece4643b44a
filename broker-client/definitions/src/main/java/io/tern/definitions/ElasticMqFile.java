package io.tern.definitions;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the configuration of ElasticMQ, which is HOCON: its {@code queues}. For ConfigurationFile.
 */
final class ElasticMqFile {
  static final String FORMAT = "elasticmq";

  /** A file may have only these, and no queues. */
  private static final List<String> SERVER_SETTINGS =
      List.of(
          "node-address",
          "generate-node-address",
          "rest-sqs",
          "rest-stats",
          "queues-storage",
          "messages-storage",
          "auto-create-queues",
          "aws",
          "akka",
          "pekko");

  private final PlanDraft draft = new PlanDraft();

  /** FIFO queues may be written without the end of their name, which is then added. */
  private final Map<String, String> names = new HashMap<>();

  private ElasticMqFile() {}

  static boolean matches(Element document, String text) {
    Element.Content queues = document.get("queues").content();
    return queues instanceof Element.Fields
        || queues instanceof Element.Unknown
        || (!document.has("queues")
            && (SERVER_SETTINGS.stream().anyMatch(document::has)
                || text.contains("classpath(\"application.conf\")")));
  }

  /**
   * @throws IllegalArgumentException when something in the document makes no sense
   */
  static Plan read(Element document) {
    ElasticMqFile file = new ElasticMqFile();
    if (setting(document, "auto-create-queues", "enabled").isTrue()) {
      file.draft.note("auto-create-queues is left out: Tern has the queues that somebody created");
    }
    Plan.identity(
            setting(document, "aws", "accountId").text(), setting(document, "aws", "region").text())
        .ifPresent(file.draft::note);
    Map<String, Element> queues = new TreeMap<>(document.get("queues").fields());
    queues.forEach((key, queue) -> {
      if (!(queue.content() instanceof Element.Fields)) {
        throw queue.mistake("queue \"" + key + "\" has no settings in braces");
      }
      boolean lacksSuffix = queue.get("fifo").isTrue() && !key.endsWith(Plan.FIFO);
      file.names.put(key, lacksSuffix ? key + Plan.FIFO : key);
    });
    queues.forEach(file::queue);
    return file.draft.plan(FORMAT);
  }

  private static Element setting(Element document, String section, String key) {
    Element settings = document.get(section);
    return settings.has(key) ? settings.get(key) : settings.with(new Element.Absent());
  }

  private void queue(String key, Element queue) {
    String name = names.getOrDefault(key, key);
    Map<String, Element> attributes = new LinkedHashMap<>();
    seconds(queue.get("defaultVisibilityTimeout"), attributes, "VisibilityTimeout");
    seconds(queue.get("delay"), attributes, "DelaySeconds");
    seconds(queue.get("receiveMessageWait"), attributes, "ReceiveMessageWaitTimeSeconds");
    Element deduplication = queue.get("contentBasedDeduplication");
    if (deduplication.isTrue() && !name.endsWith(Plan.FIFO)) {
      draft.skipped(
          deduplication,
          "contentBasedDeduplication of queue \"" + name + "\"",
          "it is not a FIFO queue");
    } else if (deduplication.isTrue()) {
      attributes.put("ContentBasedDeduplication", deduplication);
    }
    for (String copies : List.of("copyTo", "moveTo")) {
      if (!queue.get(copies).text().isEmpty()) {
        draft.note(
            "%s of queue \"%s\" is left out: Tern copies messages with topics"
                .formatted(copies, name));
      }
    }
    draft.queue(
        queue,
        name,
        attributes,
        deadLetters(name, queue.get("deadLettersQueue")),
        queue.get("tags").texts());
  }

  private Optional<Plan.DeadLetters> deadLetters(String source, Element given) {
    if (!given.isPresent()) {
      return Optional.empty();
    }
    String owner = "deadLettersQueue of queue \"" + source + "\"";
    String target = given.require("name", owner).text();
    return Optional.of(
        draft.deadLetters(
            source, names.getOrDefault(target, target), given.require("maxReceiveCount", owner)));
  }

  private static void seconds(Element duration, Map<String, Element> attributes, String attribute) {
    if (duration.isPresent()) {
      attributes.put(attribute, duration.withText(Long.toString(HoconDocument.seconds(duration))));
    }
  }
}
