package io.tern.disk.migration;

import io.tern.disk.RowCodec;
import io.tern.disk.RowPages;
import io.tern.proto.rows.GroupsChunk;
import io.tern.state.QueueId;
import io.tern.state.queue.QueueImage.GroupImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads a queue's groups chunk by chunk. A group that continues in the next chunk comes in several
 * pieces.
 */
final class GroupPieces implements Iterator<GroupImage> {
  private final QueueId queue;
  private final long promisedGroups;
  private final long promisedMessages;
  private final IntFunction<byte @Nullable []> chunks;
  private List<GroupImage> pieces = List.of();
  private int place;
  private int nextChunk;
  private @Nullable String lastName;
  private long groups;
  private long messages;
  private boolean ended;

  /**
   * Begins before the first group.
   *
   * @param chunks the chunk of that number, or null behind the last
   */
  GroupPieces(
      QueueId queue,
      long promisedGroups,
      long promisedMessages,
      IntFunction<byte @Nullable []> chunks) {
    this.queue = queue;
    this.promisedGroups = promisedGroups;
    this.promisedMessages = promisedMessages;
    this.chunks = chunks;
  }

  @Override
  public boolean hasNext() {
    if (place == pieces.size() && !ended) {
      byte[] chunk = chunks.apply(nextChunk++);
      if (chunk == null) {
        ended = true;
        RowPages.requireCount("groups of " + queue, promisedGroups, groups);
        RowPages.requireCount("grouped messages of " + queue, promisedMessages, messages);
      } else {
        pieces = read(chunk);
        place = 0;
      }
    }
    return !ended;
  }

  @Override
  public GroupImage next() {
    if (!hasNext()) {
      throw new NoSuchElementException("groups");
    }
    return pieces.get(place++);
  }

  private List<GroupImage> read(byte[] bytes) {
    GroupsChunk chunk =
        RowCodec.parse(GroupsChunk.parser(), ByteBuffer.wrap(bytes), "groups chunk");
    List<GroupImage> read = new ArrayList<>(chunk.getNameCount());
    int next = 0;
    long before = 0;
    for (int i = 0; i < chunk.getNameCount(); i++) {
      String name = chunk.getName(i);
      groups += name.equals(lastName) ? 0 : 1;
      lastName = name;
      List<Long> numbers = new ArrayList<>();
      for (int end = next + chunk.getNumbers(i); next < end; next++) {
        before += chunk.getNumberDelta(next);
        numbers.add(before);
        messages++;
      }
      read.add(new GroupImage(name, numbers, chunk.getUsedMillis(i), chunk.getUsedSlice(i)));
    }
    return read;
  }
}
