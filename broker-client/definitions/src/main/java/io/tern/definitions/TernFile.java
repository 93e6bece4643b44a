package io.tern.definitions;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.definitions.setup.StreamMode;
import io.tern.definitions.setup.StreamSettings;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads our own list of queues, topics and streams, in YAML or JSON; the Helm chart writes one.
 * Attributes have their names of the API. What it says of access is for {@code tern access apply}.
 * For ConfigurationFile.
 */
final class TernFile {
  static final String FORMAT = "tern";
  static final String ORIGIN = "exportedFrom";

  private final PlanDraft draft = new PlanDraft();

  private TernFile() {}

  static boolean matches(Element document) {
    return document.has("format");
  }

  /**
   * @param folder of the file
   * @throws IllegalArgumentException when something in the document makes no sense
   */
  static Plan read(Element document, Path folder) {
    Element format = document.get("format");
    if (!FORMAT.equalsIgnoreCase(format.text().strip())) {
      throw format.mistake("the format \"" + format.text() + "\" is unknown; write format: tern");
    }
    document.allowOnly(
        "the file",
        "format",
        ORIGIN,
        "queues",
        "topics",
        "streams",
        "deliveryStreams",
        "mappings",
        "webhooks",
        "access");
    TernFile file = new TernFile();
    document.get("queues").fields().forEach(file::queue);
    document.get("topics").fields().forEach(file::topic);
    document.get("streams").fields().forEach(file::stream);
    document.get("deliveryStreams").fields().forEach(file::deliveryStream);
    document
        .get("mappings")
        .items()
        .forEach(each -> file.draft.mapping(each, MappingEntry.read(each)));
    document
        .get("webhooks")
        .fields()
        .forEach((name, each) -> file.draft.webhook(each, WebhookPlan.read(name, each, folder)));
    return file.draft.plan(FORMAT);
  }

  /** The account and region that the file's policies refer to, if it says so. */
  static Optional<Account> origin(Element document) {
    Element origin = document.get(ORIGIN);
    origin.allowOnly(ORIGIN, "account", "region");
    return origin.isPresent()
        ? Optional.of(
            new Account(
                origin.require("account", ORIGIN).text(), origin.require("region", ORIGIN).text()))
        : Optional.empty();
  }

  private void queue(String name, Element queue) {
    String owner = "queue \"" + name + "\"";
    queue.allowOnly(owner, "attributes", "deadLetters", "tags");
    Optional<Plan.DeadLetters> deadLetters = Optional.empty();
    if (queue.has("deadLetters")) {
      Element given = queue.get("deadLetters");
      String where = "deadLetters of " + owner;
      given.allowOnly(where, "queue", "maxReceives");
      deadLetters =
          Optional.of(
              draft.deadLetters(
                  name, given.require("queue", where).text(), given.require("maxReceives", where)));
    }
    draft.queue(
        queue,
        name,
        queue.get("attributes").fields(Attributes.OF_QUEUES),
        deadLetters,
        queue.get("tags").texts());
  }

  private void topic(String name, Element topic) {
    String owner = "topic \"" + name + "\"";
    topic.allowOnly(owner, "attributes", "subscriptions", "tags");
    draft.topic(
        topic,
        name,
        topic.get("attributes").fields(Attributes.OF_TOPICS),
        topic.get("tags").texts());
    for (Element each : topic.get("subscriptions").items()) {
      subscription(name, each, "a subscription of " + owner);
    }
  }

  private void subscription(String topic, Element given, String where) {
    if (given.has("deliveryStream")) {
      deliveryStreamSubscription(topic, given, where);
      return;
    }
    given.allowOnly(where, "queue", "protocol", "endpoint", "attributes");
    Map<String, Element> attributes = given.get("attributes").fields(Attributes.OF_SUBSCRIPTIONS);
    if (!given.has("protocol") && !given.has("endpoint")) {
      draft.subscription(given, topic, "sqs", given.require("queue", where).text(), attributes);
    } else if (given.has("queue")) {
      throw given.mistake(where + " must have either a queue, or a protocol and an endpoint");
    } else {
      String protocol = given.require("protocol", where).text().toLowerCase(Locale.ROOT);
      draft.endpoint(given, topic, protocol, given.require("endpoint", where).text(), attributes);
    }
  }

  private void stream(String name, Element stream) {
    stream.allowOnly(
        "stream \"" + name + "\"",
        "shards",
        "mode",
        "retentionHours",
        "maxRecordSizeKiB",
        "tags",
        "policy",
        "consumers");
    draft.stream(
        stream,
        new StreamSettings(
            name,
            stream.get("shards").numberIfPresent(),
            mode(stream.get("mode")),
            stream.get("retentionHours").numberIfPresent(),
            stream.get("maxRecordSizeKiB").numberIfPresent(),
            stream.get("tags").texts(),
            stream.has("policy") ? YamlDocument.json(stream.get("policy").plain()) : null,
            stream.get("consumers").items().stream().map(Element::text).toList()));
  }

  private void deliveryStreamSubscription(String topic, Element given, String where) {
    given.allowOnly(where, "deliveryStream", "attributes");
    Map<String, Element> attributes = given.get("attributes").fields(Attributes.OF_SUBSCRIPTIONS);
    attributes.putIfAbsent("SubscriptionRoleArn", given.withText(DeliveryStreamSetup.ANY_ROLE));
    draft.subscription(given, topic, "firehose", given.get("deliveryStream").text(), attributes);
  }

  private void deliveryStream(String name, Element stream) {
    CreateDeliveryStreamRequest.Builder request =
        CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name);
    List<String> keys = new ArrayList<>(List.of("stream", "tags"));
    for (FieldDescriptor field : CreateDeliveryStreamRequest.getDescriptor().getFields()) {
      if (field.getJsonName().endsWith("DestinationConfiguration")) {
        keys.add(field.getJsonName());
        if (stream.has(field.getJsonName())) {
          ApiMembers.set(request, field, stream.get(field.getJsonName()));
        }
      }
    }
    stream.allowOnly("delivery stream \"" + name + "\"", keys.toArray(String[]::new));
    stream
        .get("tags")
        .texts()
        .forEach((key, value) -> request.addTagsBuilder().setKey(key).setValue(value));
    draft.deliveryStream(
        stream, new DeliveryStreamSetup(request.build(), stream.get("stream").text()));
  }

  static @Nullable StreamMode mode(Element mode) {
    String text = mode.text();
    try {
      return mode.isPresent() ? StreamMode.parse(text) : null;
    } catch (IllegalArgumentException unknown) {
      throw mode.mistake(String.valueOf(unknown.getMessage()));
    }
  }
}
