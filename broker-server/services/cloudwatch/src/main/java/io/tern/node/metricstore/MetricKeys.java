package io.tern.node.metricstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.proto.metrics.SeriesId;
import io.tern.state.Bytes;
import java.nio.ByteBuffer;

/**
 * The keys of points, by account, hour, series, time and writer; and those of the index of custom
 * series.
 */
public final class MetricKeys {
  public static final long HOUR_SECONDS = 3_600;

  private static final byte POINT = 'p';
  private static final byte INDEX = 'i';

  private MetricKeys() {}

  /** Before all points of that hour since 1970. */
  static Bytes hour(String account, long hour) {
    return Bytes.of(start(POINT, account, 4).putInt((int) hour).array());
  }

  /** The second is within the hour; 3,600 is after all of them. */
  public static Bytes point(String account, long hour, SeriesId series, long second, long writer) {
    return Bytes.of(
        start(POINT, account, 23)
            .putInt((int) hour)
            .put((byte) series.getKindValue())
            .putLong(series.getId())
            .putShort((short) second)
            .putLong(writer)
            .array());
  }

  public static int second(Bytes pointKey) {
    return ByteBuffer.wrap(pointKey.array()).getShort(pointKey.size() - 10);
  }

  /** The writer of a point's key, or the series of an index row's key. */
  public static long lastNumber(Bytes key) {
    return ByteBuffer.wrap(key.array()).getLong(key.size() - 8);
  }

  /** The ids of series are not negative, so -1 is after all of them. */
  public static Bytes index(String account, long series) {
    return Bytes.of(start(INDEX, account, 8).putLong(series).array());
  }

  private static ByteBuffer start(byte kind, String account, int moreBytes) {
    byte[] text = account.getBytes(UTF_8);
    return ByteBuffer.allocate(2 + text.length + moreBytes)
        .put(kind)
        .put((byte) text.length)
        .put(text);
  }
}
