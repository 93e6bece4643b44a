package io.tern.protocols;

import com.google.protobuf.ByteString;
import io.tern.protocols.ShapePlan.Member;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes one JSON document straight into bytes. {@link AwsJson} uses it for its answers, {@link
 * AwsQuery} for the few that want JSON.
 *
 * <p>A writer of its own because an answer is a few hundred bytes and setting up a general one
 * costs more than writing them.
 */
public final class JsonWriter extends DocumentWriter {
  /** What a word of quotes becomes, and a word that is written beyond that. */
  private static final int WORD_ROOM = 3 * Long.BYTES;

  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private @Nullable Base64Blocks base64;

  /** The records of one request have the same arrival time, which is spelled once. */
  private long lastMillis;

  private byte @Nullable [] lastTime;

  public JsonWriter() {}

  JsonWriter(int expectedBytes) {
    super(expectedBytes);
  }

  @Override
  void integer(long value) {
    raw(Long.toString(value));
  }

  @Override
  void bool(boolean value) {
    raw(Boolean.toString(value));
  }

  @Override
  void time(long millis) {
    if (lastTime == null || millis != lastMillis) {
      lastMillis = millis;
      lastTime = BigDecimal.valueOf(millis, 3).toString().getBytes(StandardCharsets.US_ASCII);
    }
    append(lastTime);
  }

  @Override
  public void number(double value) {
    if (Double.isFinite(value)) {
      raw(Doubles.text(value));
    } else {
      text(Doubles.text(value));
    }
  }

  /** Writes a document that is already a tree. */
  void tree(JsonValue value) {
    switch (value) {
      case JsonValue.Members object -> {
        startObject();
        object
            .members()
            .forEach((name, member) -> {
              key(name);
              tree(member);
            });
        endObject();
      }
      case JsonValue.Items array -> {
        startArray();
        for (JsonValue item : array.items()) {
          comma();
          tree(item);
        }
        endArray();
      }
      case JsonValue.Text text -> text(text.text());
      case JsonValue.Literal literal -> raw(literal.text());
    }
  }

  @Override
  public void startObject() {
    append((byte) '{');
  }

  @Override
  public void endObject() {
    append((byte) '}');
  }

  @Override
  public void startArray() {
    append((byte) '[');
  }

  @Override
  public void endArray() {
    append((byte) ']');
  }

  @Override
  public void key(Member member) {
    comma();
    append(member.jsonKey());
  }

  @Override
  public void key(String name) {
    comma();
    text(name);
    append((byte) ':');
  }

  /** Nothing is written at the beginning of a container. */
  @Override
  public void comma() {
    if (size == 0) {
      return;
    }
    byte last = bytes[size - 1];
    if (last != '{' && last != '[' && last != ':') {
      append((byte) ',');
    }
  }

  @Override
  void text(byte[] utf8) {
    reserve(utf8.length + 2);
    append((byte) '"');
    for (int i = words(utf8, 0); i < utf8.length; i = words(utf8, i)) {
      for (int end = Math.min(i + Long.BYTES, utf8.length); i < end; i++) {
        byte b = utf8[i];
        if ((b & 0xff) < ' ' || b == '"' || b == '\\') {
          escape(b);
        } else {
          append(b);
        }
      }
    }
    append((byte) '"');
  }

  /** Writes whole words until one has a control character, and returns where it has stopped. */
  private int words(byte[] utf8, int from) {
    int i = from;
    for (; i <= utf8.length - Long.BYTES; i += Long.BYTES) {
      long word = ByteScan.word(utf8, i);
      if (ByteScan.controls(word) != 0) {
        break;
      }
      reserve(WORD_ROOM);
      ByteScan.put(bytes, size, word);
      for (long marks = ByteScan.quotesAndBackslashes(word); marks != 0; marks &= marks - 1) {
        int mark = ByteScan.first(marks);
        bytes[size++ + mark] = '\\';
        ByteScan.put(bytes, size + mark, word >>> (mark * Byte.SIZE));
      }
      size += Long.BYTES;
    }
    return i;
  }

  private void escape(byte b) {
    append((byte) '\\');
    switch (b) {
      case '"', '\\' -> append(b);
      case '\n' -> append((byte) 'n');
      case '\r' -> append((byte) 'r');
      case '\t' -> append((byte) 't');
      default -> {
        raw("u00");
        append(HEX[b >> 4]);
        append(HEX[b & 0xf]);
      }
    }
  }

  @Override
  public void blob(ByteString value) {
    append((byte) '"');
    writeOrDefer(value);
    append((byte) '"');
  }

  @Override
  void blobContent(ByteString value) {
    if (base64 == null) {
      base64 = new Base64Blocks();
    }
    base64.encode(value, this);
  }

  @Override
  int encodedSize(int blobBytes) {
    return Math.ceilDiv(blobBytes, 3) * 4;
  }

  private void raw(String ascii) {
    append(ascii.getBytes(StandardCharsets.US_ASCII));
  }
}
