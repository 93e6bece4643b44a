package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.StreamName;

/** Finds out which stream a request means. Operations and permission checks both ask here. */
final class StreamNames {
  private StreamNames() {}

  /**
   * The stream of a request that has the members StreamName and StreamARN.
   *
   * @throws TernException if both are empty, or they contradict each other
   */
  static StreamName of(Caller caller, String name, String arn) {
    if (arn.isEmpty()) {
      if (name.isEmpty()) {
        throw KinesisError.INVALID_ARGUMENT.with(
            "Either StreamName or StreamARN should be provided.");
      }
      return new StreamName(caller.region(), caller.account(), name);
    }
    StreamName named =
        StreamName.ofArn(arn)
            .filter(stream -> arn.endsWith(":" + StreamName.PREFIX + stream.name()))
            .orElseThrow(
                () -> KinesisError.INVALID_ARGUMENT.with(arn + " is not the ARN of a stream."));
    if (!name.isEmpty() && !name.equals(named.name())) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "StreamName " + name + " does not match the name in StreamARN " + arn + ".");
    }
    return named;
  }
}
