package io.tern.node.kinesis;

import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.protocols.TernException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The NextToken of a list. It needs no MAC: permissions are checked for the stream that it names,
 * and it holds nothing that the caller could not ask for directly.
 *
 * @param operation whose list it continues
 * @param stream whose shards or consumers are listed; for ListStreams, the last one returned
 * @param after the last entry that was returned
 * @param filter the type of ListShards' filter, and {@code filterMillis} its time
 */
record PageToken(
    String operation,
    StreamName stream,
    long streamId,
    String after,
    String filter,
    long filterMillis,
    long issuedMillis) {
  private static final int PARTS = 9;
  private static final int MOST_CHARACTERS = 1_024;

  String text() {
    return Base64.getEncoder()
        .encodeToString(
            String.join(
                    ":",
                    operation,
                    stream.region(),
                    stream.account(),
                    stream.name(),
                    Long.toString(streamId),
                    after,
                    filter,
                    Long.toString(filterMillis),
                    Long.toString(issuedMillis))
                .getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads a token, whatever its age.
   *
   * @throws TernException if it is not one of that operation
   */
  static PageToken parse(String operation, String text) {
    if (text.length() > MOST_CHARACTERS) {
      throw invalid();
    }
    try {
      String[] parts =
          new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8).split(":", -1);
      if (parts.length != PARTS || !parts[0].equals(operation)) {
        throw invalid();
      }
      return new PageToken(
          operation,
          new StreamName(parts[1], parts[2], parts[3]),
          Long.parseLong(parts[4]),
          parts[5],
          parts[6],
          Long.parseLong(parts[7]),
          Long.parseLong(parts[8]));
    } catch (IllegalArgumentException _) {
      throw invalid();
    }
  }

  /** The same, but it also refuses an expired token. */
  static PageToken read(String operation, String text, long nowMillis) {
    PageToken token = parse(operation, text);
    if (token.issuedMillis < nowMillis - StreamLimits.PAGE_TOKEN_MILLIS) {
      throw KinesisError.EXPIRED_NEXT_TOKEN.with(
          "The NextToken has expired. It is valid for %d seconds."
              .formatted(StreamLimits.PAGE_TOKEN_MILLIS / 1_000));
    }
    return token;
  }

  /** A list is not continued on a later stream of the same name. */
  void checkStream(KinesisStream found) {
    if (!found.name().equals(stream)) {
      throw invalid();
    }
    if (found.id() != streamId) {
      throw stream.notFound();
    }
  }

  static TernException invalid() {
    return KinesisError.INVALID_ARGUMENT.with("Invalid NextToken.");
  }
}
