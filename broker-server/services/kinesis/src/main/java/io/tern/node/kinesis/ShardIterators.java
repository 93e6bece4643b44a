package io.tern.node.kinesis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import io.tern.node.config.RandomIds;
import io.tern.node.config.WallClock;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.proto.streams.Cursor;
import io.tern.proto.streams.Position;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Writes and reads shard iterators. An iterator holds the whole position and a MAC under the
 * cluster's key, so every node accepts it and no node remembers it. It has the outer form of AWS's:
 *
 * <pre>version 8 bytes, nonce 8, length and cursor, zeros up to a multiple of 16, MAC 16</pre>
 */
final class ShardIterators {
  private static final long VERSION = 1;
  private static final int HEAD_BYTES = 2 * Long.BYTES;
  private static final int BLOCK_BYTES = 16;
  private static final int LEAST_BYTES = 152;
  private static final String ALGORITHM = "HmacSHA256";
  private static final byte[] PURPOSE = "shard iterator".getBytes(UTF_8);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss 'UTC' yyyy", Locale.US)
          .withZone(ZoneOffset.UTC);

  /** Finding the algorithm and preparing the key cost more than signing an iterator. */
  private final ThreadLocal<Mac> macs;

  private final WallClock clock;

  ShardIterators(Bytes clusterKey, WallClock clock) {
    this.macs = ThreadLocal.withInitial(() -> newMac(clusterKey));
    this.clock = clock;
  }

  String write(KinesisStream stream, int shard, Position position) {
    byte[] cursor =
        Cursor.newBuilder()
            .setStream(stream.id())
            .setShard(shard)
            .setPosition(position)
            .setIssuedMillis(clock.wallMillis())
            .setRegion(stream.name().region())
            .setAccount(stream.name().account())
            .setName(stream.name().name())
            .build()
            .toByteArray();
    int blocks = Math.ceilDiv(Long.BYTES + Short.BYTES + cursor.length, BLOCK_BYTES) + 1;
    ByteBuffer token =
        ByteBuffer.allocate(Math.max(LEAST_BYTES, Long.BYTES + blocks * BLOCK_BYTES));
    token.putLong(VERSION).putLong(RandomIds.next().getLeastSignificantBits());
    token.putShort((short) cursor.length).put(cursor);
    token.put(token.capacity() - BLOCK_BYTES, mac(token.array()));
    return Base64.getEncoder().encodeToString(token.array());
  }

  /**
   * Reads an iterator.
   *
   * @throws TernException if this cluster has not issued it, or it has expired
   */
  Cursor read(String text) {
    byte[] token = decode(text);
    byte[] given = Arrays.copyOfRange(token, token.length - BLOCK_BYTES, token.length);
    if (!MessageDigest.isEqual(given, mac(token))) {
      throw invalid();
    }
    Cursor cursor = cursorIn(token);
    long nowMillis = clock.wallMillis();
    if (nowMillis - cursor.getIssuedMillis() > StreamLimits.ITERATOR_MILLIS) {
      throw KinesisError.EXPIRED_ITERATOR.with(
          ("Iterator expired. The iterator was created at time %s while right now it is %s which"
                  + " is further in the future than the tolerated delay of %d milliseconds.")
              .formatted(
                  TIME.format(Instant.ofEpochMilli(cursor.getIssuedMillis())),
                  TIME.format(Instant.ofEpochMilli(nowMillis)),
                  StreamLimits.ITERATOR_MILLIS));
    }
    return cursor;
  }

  /** The stream that an iterator claims to be for, without checking its MAC. */
  static StreamName claimedStream(String text) {
    return streamOf(cursorIn(decode(text)));
  }

  static StreamName streamOf(Cursor cursor) {
    return new StreamName(cursor.getRegion(), cursor.getAccount(), cursor.getName());
  }

  /** AWS tolerates quotes, which shell scripts leave around an iterator. */
  private static byte[] decode(String text) {
    boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    try {
      byte[] token =
          Base64.getDecoder().decode(isQuoted ? text.substring(1, text.length() - 1) : text);
      if (token.length < LEAST_BYTES || ByteBuffer.wrap(token).getLong() != VERSION) {
        throw invalid();
      }
      return token;
    } catch (IllegalArgumentException _) {
      throw invalid();
    }
  }

  private static Cursor cursorIn(byte[] token) {
    int length = Short.toUnsignedInt(ByteBuffer.wrap(token).getShort(HEAD_BYTES));
    int from = HEAD_BYTES + Short.BYTES;
    if (from + length > token.length - BLOCK_BYTES) {
      throw invalid();
    }
    try {
      return Cursor.parser().parseFrom(token, from, length);
    } catch (InvalidProtocolBufferException _) {
      throw invalid();
    }
  }

  private byte[] mac(byte[] token) {
    Mac mac = macs.get();
    mac.update(PURPOSE);
    mac.update(token, 0, token.length - BLOCK_BYTES);
    return Arrays.copyOf(mac.doFinal(), BLOCK_BYTES);
  }

  private static Mac newMac(Bytes key) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key.array(), ALGORITHM));
      return mac;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("HMAC-SHA256 is not available in this JVM", impossible);
    }
  }

  private static TernException invalid() {
    return KinesisError.INVALID_ARGUMENT.with("Invalid ShardIterator.");
  }
}
