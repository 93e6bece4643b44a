package io.tern.node.kinesis;

import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamName;
import io.tern.proto.streams.StreamDefinition;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stream or one of its consumers: what can have tags and a policy, and what permissions are for.
 *
 * @param consumer null for the stream itself
 */
record StreamResource(StreamName stream, @Nullable ConsumerName consumer) {

  static StreamResource of(StreamName stream) {
    return new StreamResource(stream, null);
  }

  static StreamResource of(ConsumerName consumer) {
    return new StreamResource(consumer.stream(), consumer);
  }

  /** Empty if the text is the ARN of neither. */
  static Optional<StreamResource> parse(String arn) {
    return ConsumerName.parse(arn)
        .map(StreamResource::of)
        .or(() -> StreamName.ofArn(arn).map(StreamResource::of));
  }

  static StreamResource ofArn(String arn) {
    return parse(arn)
        .orElseThrow(() ->
            KinesisError.INVALID_ARGUMENT.with(arn + " is not the ARN of a stream or a consumer."));
  }

  String arn() {
    return consumer == null ? stream.arn() : consumer.arn();
  }

  Map<String, String> tags(KinesisStream in) {
    return consumer == null ? in.definition().getTagsMap() : consumer.in(in).getTagsMap();
  }

  /** Empty if it has none. */
  String policy(KinesisStream in) {
    return consumer == null ? in.definition().getPolicy() : consumer.in(in).getPolicy();
  }

  void setTags(KinesisStream current, StreamDefinition.Builder next, Map<String, String> tags) {
    if (consumer == null) {
      next.clearTags().putAllTags(tags);
    } else {
      next.getConsumersBuilder(consumer.placeIn(current)).clearTags().putAllTags(tags);
    }
  }

  void setPolicy(KinesisStream current, StreamDefinition.Builder next, String policy) {
    if (consumer == null) {
      next.setPolicy(policy);
    } else {
      next.getConsumersBuilder(consumer.placeIn(current)).setPolicy(policy);
    }
  }
}
