package io.tern.node.streams;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.disk.SegmentFrame;
import io.tern.disk.UnreadableBytes;
import io.tern.node.secrets.Keyring;
import io.tern.node.shards.ShardKey;
import io.tern.proto.streams.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Packs records into the content of a chunk and unpacks them. With a master key the content is
 * encrypted as a whole, keys included, and can be decrypted only as a part of its shard.
 *
 * <pre>for each record: length of the key, key, length of the data, data; lengths are varints</pre>
 */
public final class Chunks {
  private final Keyring keyring;

  public Chunks(Keyring keyring) {
    this.keyring = keyring;
  }

  /** What a record adds to a chunk. */
  static int bytes(NewRecord record) {
    return CodedOutputStream.computeBytesSizeNoTag(record.key())
        + CodedOutputStream.computeBytesSizeNoTag(record.data());
  }

  Chunk pack(ShardKey shard, List<NewRecord> records) {
    int bytes = 0;
    for (NewRecord record : records) {
      bytes += bytes(record);
    }
    byte[] content = new byte[bytes];
    CodedOutputStream out = CodedOutputStream.newInstance(content);
    try {
      for (NewRecord record : records) {
        out.writeBytesNoTag(record.key());
        out.writeBytesNoTag(record.data());
      }
    } catch (IOException impossible) {
      throw new IllegalStateException("The records do not fit into their chunk.", impossible);
    }
    boolean encrypted = keyring.seals();
    byte[] stored = encrypted ? keyring.encrypt(owner(shard), content) : content;
    return Chunk.newBuilder()
        .setShard(shard.shard())
        .setRecords(records.size())
        .setContent(UnsafeByteOperations.unsafeWrap(stored))
        .setCrc(SegmentFrame.crcOf(ByteBuffer.wrap(stored)))
        .setEncrypted(encrypted)
        .build();
  }

  /**
   * The records of a frame. Unless it is encrypted, they share the bytes of its content.
   *
   * @param content the frame's content
   */
  List<StoredRecord> unpack(
      ShardKey shard, SegmentFrame frame, long clockMillis, ByteString content) {
    ByteString plain =
        frame.encrypted()
            ? UnsafeByteOperations.unsafeWrap(keyring.decrypt(owner(shard), content.toByteArray()))
            : content;
    CodedInputStream in = plain.newCodedInput();
    in.enableAliasing(true);
    List<StoredRecord> records = new ArrayList<>(frame.records());
    try {
      for (long number = frame.firstNumber(); number < frame.endNumber(); number++) {
        records.add(
            new StoredRecord(number, frame.millis(), clockMillis, in.readBytes(), in.readBytes()));
      }
    } catch (IOException damaged) {
      throw new UnreadableBytes("The records of a chunk cannot be parsed.", damaged);
    }
    return records;
  }

  private static byte[] owner(ShardKey shard) {
    return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES)
        .put((byte) 's')
        .putLong(shard.stream())
        .putInt(shard.shard())
        .array();
  }
}
