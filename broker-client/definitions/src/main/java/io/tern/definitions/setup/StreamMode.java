package io.tern.definitions.setup;

import io.tern.proto.console.StreamStats;
import io.tern.proto.kinesis.StreamModeDetails;
import java.util.Locale;

/** Who decides how many shards a stream has: its owner, or the cluster. */
public enum StreamMode {
  PROVISIONED,
  ON_DEMAND;

  /**
   * Reads it as it is typed, or as the API spells it.
   *
   * @throws IllegalArgumentException when it is neither mode
   */
  public static StreamMode parse(String text) {
    for (StreamMode mode : values()) {
      if (mode.name().equalsIgnoreCase(text.strip().replace('-', '_'))) {
        return mode;
      }
    }
    throw new IllegalArgumentException(
        "the mode must be provisioned or on-demand, not \"" + text + "\"");
  }

  public static StreamMode of(StreamStats stream) {
    return stream.getOnDemand() ? ON_DEMAND : PROVISIONED;
  }

  StreamModeDetails details() {
    return StreamModeDetails.newBuilder().setStreamMode(name()).build();
  }

  /** As it is typed. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
