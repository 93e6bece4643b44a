package io.tern.node.streams;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/** Unpacks the records into which the Kinesis Producer Library has aggregated several. */
public final class KplAggregate {
  /** Bounds the heap that the parts of one record take. */
  public static final int MOST_PARTS = 100_000;

  private static final ByteString MAGIC = ByteString.fromHex("f3899ac2");
  private static final int MD5_BYTES = 16;

  /** Kinesis allows 256 code points, which are up to twice as many chars. */
  private static final int KEY_CHARS = 512;

  /** The tags of length-delimited fields 1 and 3, and of the number in field 1. */
  private static final int KEY_TABLE = 10;

  private static final int CONTENT = 26;
  private static final int KEY_INDEX = 8;

  /** One user record. */
  public record Part(String key, ByteString data) {}

  private KplAggregate() {}

  /** Whether the data begins as an aggregate does. */
  public static boolean hasMagic(ByteString data) {
    return data.startsWith(MAGIC);
  }

  /** Empty if the data is no aggregate, is damaged, or has too many parts. */
  public static List<Part> parts(ByteString data) {
    int end = data.size() - MD5_BYTES;
    if (end <= MAGIC.size() || !hasMagic(data)) {
      return List.of();
    }
    ByteString message = data.substring(MAGIC.size(), end);
    try {
      return data.endsWith(md5(message)) ? unpack(message.newCodedInput()) : List.of();
    } catch (IOException damaged) {
      return List.of();
    }
  }

  private static List<Part> unpack(CodedInputStream in) throws IOException {
    List<String> keys = new ArrayList<>();
    List<ByteString> entries = new ArrayList<>();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (tag) {
        case KEY_TABLE -> keys.add(in.readString());
        case CONTENT -> entries.add(in.readBytes());
        default -> in.skipField(tag);
      }
      if (Math.max(keys.size(), entries.size()) > MOST_PARTS) {
        return List.of();
      }
    }
    List<Part> parts = new ArrayList<>();
    for (ByteString entry : entries) {
      parts.add(part(entry.newCodedInput(), keys));
    }
    return parts;
  }

  private static Part part(CodedInputStream fields, List<String> keys) throws IOException {
    long key = -1;
    ByteString data = ByteString.EMPTY;
    for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
      switch (tag) {
        case KEY_INDEX -> key = fields.readUInt64();
        case CONTENT -> data = fields.readBytes();
        default -> fields.skipField(tag);
      }
    }
    if (key < 0 || key >= keys.size() || keys.get((int) key).length() > KEY_CHARS) {
      throw new IOException("a user record has no valid partition key");
    }
    return new Part(keys.get((int) key), data);
  }

  private static ByteString md5(ByteString message) {
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      md5.update(message.asReadOnlyByteBuffer());
      return ByteString.copyFrom(md5.digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("Every JDK has MD5.", impossible);
    }
  }
}
