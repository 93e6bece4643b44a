package io.tern.protocols;

/** The numbers of CBOR (RFC 8949), for {@link CborReader} and {@link CborWriter}. */
final class Cbor {
  // The major types: the upper three bits of an item's first byte.
  static final int UNSIGNED = 0x00;
  static final int NEGATIVE = 0x20;
  static final int BYTES = 0x40;
  static final int TEXT = 0x60;
  static final int ARRAY = 0x80;
  static final int MAP = 0xa0;
  static final int TAG = 0xc0;
  static final int MAJOR_TYPE = 0xe0;

  // The lower five bits are the argument itself, or say how many bytes it has.
  static final int ONE_BYTE = 24;
  static final int EIGHT_BYTES = 27;
  static final int INDEFINITE = 31;

  static final int TIME_TAG = 0xc1;
  static final int FALSE = 0xf4;
  static final int TRUE = 0xf5;
  static final int NULL = 0xf6;
  static final int UNDEFINED = 0xf7;
  static final int HALF = 0xf9;
  static final int FLOAT = 0xfa;
  static final int DOUBLE = 0xfb;
  static final int BREAK = 0xff;

  private Cbor() {}
}
