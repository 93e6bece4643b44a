package io.tern.node.trace;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.trace.Recording;
import io.tern.state.Arn;
import io.tern.state.TopicId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.catalogue.TopicDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * When a queue or topic is recorded. One entry of the catalogue holds all switches. An ended one
 * stays until its room is needed, because a trace still has to report the gaps in its events.
 *
 * @param resource the number of the queue or topic, so that a new one of that name is not recorded
 */
record RecordingSwitch(String arn, long resource, long startMillis, long endMillis) {
  static final ResourceKey KEY =
      ServiceDefinitions.key(MessageTraces.SERVICE, "", "", "recordings");

  static List<RecordingSwitch> all(CatalogueMirror mirror) {
    return mirror.resource(KEY).map(stored -> parse(stored.attributes())).orElse(List.of());
  }

  static List<RecordingSwitch> parse(SortedMap<String, String> attributes) {
    List<RecordingSwitch> all = new ArrayList<>();
    attributes.forEach((arn, text) -> {
      long[] numbers = Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
      all.add(new RecordingSwitch(arn, numbers[0], numbers[1], numbers[2]));
    });
    return all;
  }

  static SortedMap<String, String> attributes(List<RecordingSwitch> all) {
    SortedMap<String, String> attributes = new TreeMap<>();
    all.forEach(each ->
        attributes.put(each.arn, each.resource + " " + each.startMillis + " " + each.endMillis));
    return attributes;
  }

  Optional<QueueDefinition> queue(CatalogueMirror mirror) {
    return Arn.queue(arn).flatMap(mirror::find).filter(queue -> queue.queue().number() == resource);
  }

  Optional<TopicDefinition> topic(CatalogueMirror mirror) {
    return Arn.topic(arn).flatMap(_ -> mirror.topic(new TopicId(resource)));
  }

  boolean isOn(CatalogueMirror mirror, long nowMillis) {
    return includes(nowMillis) && (queue(mirror).isPresent() || topic(mirror).isPresent());
  }

  /**
   * A recording that a wrong clock has dated in the future does not run all the time until then.
   */
  boolean includes(long nowMillis) {
    return startMillis - TraceLimits.CLOCK_SKEW_MILLIS <= nowMillis && nowMillis < endMillis;
  }

  Recording shown() {
    return Recording.newBuilder()
        .setArn(arn)
        .setStartMillis(startMillis)
        .setEndMillis(endMillis)
        .build();
  }
}
