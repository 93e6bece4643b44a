package io.tern.node.backup;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tern.proto.cluster.LogObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The bytes of one object of the log archive: its format, a CRC-32C of the rest, and the rest. */
public final class LogObjectFile {
  private static final byte[] FORMAT = "tern-log 1\n".getBytes(StandardCharsets.US_ASCII);
  private static final int HEAD_BYTES = FORMAT.length + Integer.BYTES;

  private LogObjectFile() {}

  static byte[] encode(LogObject object) throws IOException {
    byte[] file = new byte[HEAD_BYTES + object.getSerializedSize()];
    object.writeTo(CodedOutputStream.newInstance(file, HEAD_BYTES, file.length - HEAD_BYTES));
    return ByteBuffer.wrap(file).put(FORMAT).putInt(digest(file)).array();
  }

  /** Empty if the bytes are damaged, or of another format. */
  public static Optional<LogObject> decode(byte[] file) {
    if (file.length < HEAD_BYTES
        || !Arrays.equals(file, 0, FORMAT.length, FORMAT, 0, FORMAT.length)
        || ByteBuffer.wrap(file).getInt(FORMAT.length) != digest(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(LogObject.parser().parseFrom(file, HEAD_BYTES, file.length - HEAD_BYTES));
    } catch (InvalidProtocolBufferException damaged) {
      return Optional.empty();
    }
  }

  private static int digest(byte[] file) {
    CRC32C digest = new CRC32C();
    digest.update(file, HEAD_BYTES, file.length - HEAD_BYTES);
    return (int) digest.getValue();
  }
}
