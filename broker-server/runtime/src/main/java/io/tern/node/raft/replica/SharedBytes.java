package io.tern.node.raft.replica;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteOutput;

/**
 * Turns a byte string of the Protobuf inside Ratis into one of ours without a copy; both are
 * immutable. Used by {@link Replica}.
 */
final class SharedBytes extends ByteOutput {
  private ByteString all = ByteString.EMPTY;

  private SharedBytes() {}

  static ByteString of(org.apache.ratis.thirdparty.com.google.protobuf.ByteString data) {
    SharedBytes shared = new SharedBytes();
    try {
      org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations.unsafeWriteTo(
          data, shared);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return shared.all;
  }

  @Override
  public void writeLazy(byte[] bytes, int offset, int length) {
    all = all.concat(UnsafeByteOperations.unsafeWrap(bytes, offset, length));
  }

  @Override
  public void writeLazy(ByteBuffer bytes) {
    write(bytes);
  }

  @Override
  public void write(byte value) {
    write(new byte[] {value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    write(ByteBuffer.wrap(bytes, offset, length));
  }

  @Override
  public void write(ByteBuffer bytes) {
    all = all.concat(ByteString.copyFrom(bytes));
  }
}
