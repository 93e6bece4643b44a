package io.tern.node.kinesis;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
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
            .orElseThrow(
                () -> KinesisError.INVALID_ARGUMENT.with(arn + " is not the ARN of a stream."));
    if (!name.isEmpty() && !name.equals(named.name())) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "StreamName " + name + " does not match the name in StreamARN " + arn + ".");
    }
    return named;
  }

  /** The same for any request that has one or both of these members. */
  static StreamName in(Caller caller, Message request) {
    return of(caller, text(request, "stream_name"), text(request, "stream_arn"));
  }

  static boolean has(Message request, String field) {
    return request.getDescriptorForType().findFieldByName(field) != null;
  }

  /** Empty if the request has no such member. */
  static String text(Message request, String name) {
    FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
    return field == null ? "" : (String) request.getField(field);
  }
}
