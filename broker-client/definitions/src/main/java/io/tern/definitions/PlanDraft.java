package io.tern.definitions;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.tern.definitions.Element.UnknownValue;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.definitions.setup.Setup;
import io.tern.definitions.setup.StreamSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects a {@link Plan}, and the line of each of its parts. For the readers of all formats. */
final class PlanDraft {
  private final List<Plan.Queue> queues = new ArrayList<>();
  private final List<Plan.Topic> topics = new ArrayList<>();
  private final List<Plan.Subscription> subscriptions = new ArrayList<>();
  private final List<StreamSettings> streams = new ArrayList<>();
  private final List<Setup> setups = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> lostDenies = new ArrayList<>();
  private final Map<String, String> places = new HashMap<>();

  /** Adds a queue; its name decides whether it is a FIFO queue unless an attribute does. */
  void queue(
      Element at,
      String name,
      Map<String, Element> attributes,
      Optional<Plan.DeadLetters> deadLetters,
      Map<String, String> tags) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (name.endsWith(Plan.FIFO)) {
      texts.put("FifoQueue", "true");
    }
    texts.putAll(texts(attributes));
    Plan.Queue queue = new Plan.Queue(name, texts, deadLetters, tags);
    queues.add(queue);
    places.put(queue.title(), at.place());
    attributes.forEach((key, value) -> places.put(key + " of " + queue.title(), value.place()));
  }

  /** The dead-letter queue of the queue of that name. */
  Plan.DeadLetters deadLetters(String source, String target, Element maxReceives) {
    places.put(Plan.Queue.redriveTitle(source), maxReceives.place());
    return new Plan.DeadLetters(target, maxReceives.number());
  }

  void topic(Element at, String name, Map<String, Element> attributes, Map<String, String> tags) {
    Plan.Topic topic = new Plan.Topic(name, texts(attributes), tags);
    topics.add(topic);
    places.put(topic.title(), at.place());
  }

  /**
   * @param target the name of a queue if the protocol is sqs, or else the endpoint
   */
  void subscription(
      Element at, String topic, String protocol, String target, Map<String, Element> attributes) {
    subscription(at, topic, protocol, target, attributes, /* isOptional= */ false);
  }

  void subscription(
      Element at,
      String topic,
      String protocol,
      String target,
      Map<String, Element> attributes,
      boolean isOptional) {
    boolean isQueue = protocol.equals("sqs");
    add(
        at,
        new Plan.Subscription(
            topic,
            isQueue ? target : "",
            protocol,
            isQueue ? "" : target,
            texts(attributes),
            isOptional));
  }

  /** Adds a subscription whose endpoint is taken as it is, even the ARN of a queue. */
  void endpoint(
      Element at, String topic, String protocol, String endpoint, Map<String, Element> attributes) {
    add(at, new Plan.Subscription(topic, "", protocol, endpoint, texts(attributes)));
  }

  private void add(Element at, Plan.Subscription subscription) {
    subscriptions.add(subscription);
    places.put(subscription.title(), at.place());
    if (subscription.protocol().startsWith("email")) {
      note(
          subscription.target()
              + " gets nothing before it has confirmed its subscription; a new one is sent an email for that");
    } else if (subscription.protocol().startsWith("http")) {
      note(
          subscription.target()
              + " gets nothing before it has confirmed its subscription; a new one is sent a SubscribeURL, and nodes reach"
              + " private addresses only with --delivery-allow");
    }
  }

  void stream(Element at, StreamSettings stream) {
    streams.add(stream);
    places.put(Plan.title(stream), at.place());
  }

  void setup(Element at, Setup setup) {
    setups.add(setup);
    places.put(setup.title(), at.place());
    if (setup instanceof ScheduleSetup schedule) {
      schedule.warning().ifPresent(warning -> note(at.place() + ": " + warning));
    }
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  void skipped(Element at, String what, String reason) {
    note("%s: %s is skipped: %s".formatted(at.place(), what, reason));
  }

  /** Reads a part of a template, or skips it with a note. Returns the cause in that case. */
  @CanIgnoreReturnValue
  Optional<UnknownValue> orSkip(Element at, String what, Runnable reading) {
    try {
      reading.run();
      return Optional.empty();
    } catch (IllegalArgumentException mistake) {
      UnknownValue cause =
          mistake instanceof UnknownValue unknown
              ? unknown
              : new UnknownValue(
                  at.place(), String.valueOf(mistake.getMessage()).replace(at.place() + ": ", ""));
      skipped(at, what, cause.reason());
      return Optional.of(cause);
    }
  }

  void lostDeny(String sentence) {
    lostDenies.add(sentence);
    note(sentence);
  }

  Plan plan(String format) {
    return new Plan(
        format, queues, topics, subscriptions, streams, setups, notes, lostDenies, places);
  }

  private static Map<String, String> texts(Map<String, Element> attributes) {
    Map<String, String> texts = new LinkedHashMap<>();
    attributes.forEach((name, value) -> texts.put(name, Attributes.text(name, value)));
    return texts;
  }
}
