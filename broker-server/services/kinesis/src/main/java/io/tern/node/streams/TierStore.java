package io.tern.node.streams;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.disk.SegmentFrame;
import io.tern.disk.UnreadableBytes;
import io.tern.node.outbound.Bucket;
import io.tern.node.outbound.BucketContent;
import io.tern.node.outbound.BucketFailure;
import io.tern.node.outbound.BucketListing;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.TierNames;
import io.tern.proto.streams.BlockIndex;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.Release;
import io.tern.proto.streams.TieredObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/**
 * Segments as objects in the bucket. An object holds the bytes of the segment's file and then its
 * {@link BlockIndex}. Every method blocks, and returns only bytes whose checksums it has verified.
 */
final class TierStore {
  private static final int RANGE_NOT_SATISFIABLE = 416;

  /** The bucket answers, but lacks an object or has other bytes for it. */
  static final class ObjectLost extends IOException {
    private static final long serialVersionUID = 1;

    ObjectLost(String message) {
      super(message);
    }
  }

  final LongAdder uploadedBytes = new LongAdder();
  final LongAdder downloadedBytes = new LongAdder();
  final LongAdder deletedObjects = new LongAdder();

  private final Bucket bucket;

  TierStore(Bucket bucket) {
    this.bucket = bucket;
  }

  void createMarker(TierNames names) throws IOException {
    bucket.put(names.marker(), new byte[0]);
    checkMarker(names);
  }

  /** Fails unless this is the bucket that the partition has been using, and it can be listed. */
  void checkMarker(TierNames names) throws IOException {
    checkMarker(names.marker());
  }

  void checkMarker(String marker) throws IOException {
    if (!bucket.list(marker, "").names().contains(marker)) {
      throw new IOException(
          bucket.url(marker)
              + " is missing, so --tier-bucket is not the bucket that this cluster has used");
    }
  }

  /**
   * Stores a segment, and reads its index back.
   *
   * @param frames reads a block from disk, or throws
   * @return the segment with its object
   */
  Extent upload(
      TierNames names,
      ShardKey shard,
      Extent segment,
      BlockIndex index,
      Function<Extent, byte[]> frames)
      throws IOException {
    byte[] trailer = index.toByteArray();
    BucketContent content = BucketContent.of(() -> content(index, frames, trailer));
    Extent stored =
        segment.toBuilder()
            .setObject(
                TieredObject.newBuilder()
                    .setName(names.object(shard, segment.getFirstNumber(), content.sha256()))
                    .setIndexBytes(trailer.length)
                    .setIndexCrc(SegmentFrame.crcOf(ByteBuffer.wrap(trailer))))
            .build();
    bucket.put(stored.getObject().getName(), content);
    uploadedBytes.add(content.bytes());
    var _ = index(stored);
    return stored;
  }

  /** Holds one block in memory at a time. */
  @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing else.
  private static InputStream content(
      BlockIndex index, Function<Extent, byte[]> frames, byte[] trailer) {
    Iterator<Extent> blocks = index.getBlocksList().iterator();
    Enumeration<InputStream> parts =
        new Enumeration<>() {
          @Override
          public boolean hasMoreElements() {
            return blocks.hasNext();
          }

          @Override
          public InputStream nextElement() {
            return new ByteArrayInputStream(frames.apply(blocks.next()));
          }
        };
    return new SequenceInputStream(
        new SequenceInputStream(parts), new ByteArrayInputStream(trailer)) {
      // Closing would read all remaining blocks.
      @Override
      public void close() {}
    };
  }

  /** The index of a segment that has an object. */
  BlockIndex index(Extent segment) throws IOException {
    TieredObject object = segment.getObject();
    byte[] trailer = read(object, segment.getLength(), object.getIndexBytes());
    if (SegmentFrame.crcOf(ByteBuffer.wrap(trailer)) != object.getIndexCrc()) {
      throw damaged(object, "Its index has a wrong checksum.");
    }
    return BlockIndex.parseFrom(trailer);
  }

  /** The frames of consecutive blocks. */
  ByteString frames(TieredObject object, Extent first, Extent last) throws IOException {
    long length = last.getOffset() + last.getLength() - first.getOffset();
    byte[] bytes = read(object, first.getOffset(), Math.toIntExact(length));
    long number = first.getFirstNumber();
    try {
      for (ByteBuffer frames = ByteBuffer.wrap(bytes); frames.hasRemaining(); ) {
        SegmentFrame frame = SegmentFrame.read(frames);
        if (frame.firstNumber() != number) {
          throw damaged(object, "It has other records than its index says.");
        }
        number = frame.endNumber();
      }
    } catch (UnreadableBytes wrong) {
      throw damaged(object, String.valueOf(wrong.getMessage()));
    }
    return UnsafeByteOperations.unsafeWrap(bytes);
  }

  private byte[] read(TieredObject object, long offset, int length) throws IOException {
    byte[] bytes;
    try {
      bytes = bucket.get(object.getName(), offset, length);
    } catch (BucketFailure failure) {
      throw switch (failure.status()) {
        case Bucket.NOT_FOUND -> new ObjectLost("The object " + object.getName() + " is missing.");
        case RANGE_NOT_SATISFIABLE -> damaged(object, "It is too short.");
        default -> failure;
      };
    }
    downloadedBytes.add(bytes.length);
    if (bytes.length != length) {
      throw damaged(object, "It has the wrong length.");
    }
    return bytes;
  }

  private static ObjectLost damaged(TieredObject object, String reason) {
    return new ObjectLost("The object " + object.getName() + " is damaged. " + reason);
  }

  /**
   * Deletes released objects. Listing also finds those whose upload was never committed.
   *
   * @return how many it deleted; if that is less than the limit, none is left
   */
  int delete(TierNames names, Release release, int limit) throws IOException {
    int count = 0;
    ShardKey shard = new ShardKey(release.getStream(), release.getShard());
    String token = "";
    do {
      BucketListing page = bucket.list(names.folder(shard), token);
      for (String name : page.names()) {
        if (names.isBefore(name, shard, release.getBeforeNumber())) {
          bucket.delete(name);
          deletedObjects.increment();
          count++;
        }
        if (count == limit || names.isPast(name, shard, release.getBeforeNumber())) {
          return count;
        }
      }
      token = page.next();
    } while (!token.isEmpty());
    return count;
  }
}
