package io.tern.protocols;

import com.google.protobuf.ByteString;
import io.tern.protocols.ShapePlan.Member;

/** Writes one document in CBOR. Maps and arrays have indefinite length. */
public final class CborWriter extends DocumentWriter {

  private final boolean hasSeconds;

  /** For Kinesis, whose SDKs expect times in whole milliseconds, although the RFC says seconds. */
  public CborWriter() {
    this(false);
  }

  public CborWriter(boolean hasSeconds) {
    this.hasSeconds = hasSeconds;
  }

  /** The bytes of a text. */
  static byte[] encoded(String text) {
    CborWriter out = new CborWriter();
    out.text(text);
    return out.toByteArray();
  }

  @Override
  public void startObject() {
    append((byte) (Cbor.MAP | Cbor.INDEFINITE));
  }

  @Override
  public void endObject() {
    append((byte) Cbor.BREAK);
  }

  @Override
  public void startArray() {
    append((byte) (Cbor.ARRAY | Cbor.INDEFINITE));
  }

  @Override
  public void endArray() {
    append((byte) Cbor.BREAK);
  }

  @Override
  public void comma() {}

  @Override
  public void key(Member member) {
    append(member.cborKey());
  }

  @Override
  public void key(String name) {
    text(name);
  }

  @Override
  void text(byte[] utf8) {
    head(Cbor.TEXT, utf8.length);
    append(utf8);
  }

  @Override
  void integer(long value) {
    head(value < 0 ? Cbor.NEGATIVE : Cbor.UNSIGNED, value < 0 ? ~value : value);
  }

  @Override
  public void number(double value) {
    fixed(Cbor.DOUBLE, Double.doubleToLongBits(value), Long.BYTES);
  }

  @Override
  void bool(boolean value) {
    append((byte) (value ? Cbor.TRUE : Cbor.FALSE));
  }

  @Override
  void time(long millis) {
    append((byte) Cbor.TIME_TAG);
    if (hasSeconds) {
      number(millis / 1e3);
    } else {
      integer(millis);
    }
  }

  @Override
  void blob(ByteString value) {
    head(Cbor.BYTES, value.size());
    writeOrDefer(value);
  }

  @Override
  void blobContent(ByteString value) {
    reserve(value.size());
    value.copyTo(bytes, size);
    size += value.size();
  }

  @Override
  int encodedSize(int blobBytes) {
    return blobBytes;
  }

  private void head(int majorType, long argument) {
    if (argument < Cbor.ONE_BYTE) {
      append((byte) (majorType | (int) argument));
      return;
    }
    int power = argument <= 0xff ? 0 : argument <= 0xffff ? 1 : argument <= 0xffff_ffffL ? 2 : 3;
    fixed(majorType | (Cbor.ONE_BYTE + power), argument, 1 << power);
  }

  private void fixed(int first, long value, int length) {
    reserve(1 + length);
    bytes[size++] = (byte) first;
    for (int shift = 8 * (length - 1); shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
  }
}
