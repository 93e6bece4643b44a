package io.tern.node.shards;

import io.tern.proto.streams.ShardState;
import io.tern.state.Attributed;
import java.util.HexFormat;

/** One shard of one stream, by the stream's id and the shard's index. */
public record ShardKey(long stream, int shard) {

  public static ShardKey of(ShardState state) {
    return new ShardKey(state.getStream(), state.getShard());
  }

  /** The folder of all segments of a stream. */
  static String folder(long stream) {
    return HexFormat.of().toHexDigits(stream) + "/";
  }

  /** The folder of the shard's segments. */
  String folder() {
    return folder(stream) + shard + "/";
  }

  /** The name of the segment that begins with this number. */
  String segment(long firstNumber) {
    return folder() + firstNumber;
  }

  /** How the traffic of a partition names the stream. */
  public static Attributed.Source source(long stream) {
    return new Attributed.Source("stream", stream);
  }
}
