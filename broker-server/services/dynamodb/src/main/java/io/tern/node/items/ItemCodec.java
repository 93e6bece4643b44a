package io.tern.node.items;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.tables.Commit;
import io.tern.proto.tables.CommitReply;
import io.tern.proto.tables.Revision;
import io.tern.proto.tables.SlotWrite;
import io.tern.state.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The bytes of lease tables in the log, and their rows: the revision, then one for each item. */
public final class ItemCodec extends MessageCodec<Commit, Commit, CommitReply, Revision> {
  private static final Bytes REVISION = Bytes.of(new byte[] {0});
  private static final byte ITEMS = 1;
  private static final int PAGE_BYTES = 1 << 20;

  /** Each level of an item takes three messages, and Protobuf's default of 100 is too few. */
  private static final int MESSAGE_DEPTH = 200;

  ItemCodec() {
    super(Commit.parser(), CommitReply.parser(), Revision.parser());
  }

  @Override
  protected <M> M decode(Parser<M> parser, Bytes bytes) {
    return parse(parser, bytes);
  }

  /** Consumers keep their leases and checkpoints when disks are full. Tables have a size limit. */
  @Override
  public boolean onlyFreesSpace(Commit commit) {
    return !commit.getAddsItems();
  }

  @Override
  public void writeRows(Commit commit, ServiceRows.Writer rows) {
    rows.put(REVISION, bytes(Revision.newBuilder().setNumber(commit.getRevision() + 1).build()));
    for (SlotWrite write : commit.getWritesList()) {
      if (write.hasDropTable()) {
        rows.deleteRange(key(write.getTable(), 0), key(write.getTable(), Long.MAX_VALUE));
      } else if (write.hasDelete()) {
        rows.delete(key(write.getTable(), write.getSlot()));
      } else {
        rows.put(key(write.getTable(), write.getSlot()), bytes(write));
      }
    }
  }

  /** The number of commits that a replica has applied. It blocks. */
  public static long readRevision(ServiceRows rows) {
    return rows.get(REVISION).map(row -> parse(Revision.parser(), row).getNumber()).orElse(0L);
  }

  /** The last write of one item. It blocks. */
  public static Optional<SlotWrite> readItem(ServiceRows rows, long table, long slot) {
    return rows.get(key(table, slot)).map(row -> parse(SlotWrite.parser(), row));
  }

  /** Passes on the last write of every item. It blocks. */
  public static void readItems(ServiceRows rows, Consumer<SlotWrite> each) {
    Bytes from = key(0, 0);
    List<ServiceRows.Row> page;
    do {
      page = rows.scan(from, Bytes.EMPTY, Integer.MAX_VALUE, PAGE_BYTES);
      for (ServiceRows.Row row : page) {
        SlotWrite write = parse(SlotWrite.parser(), row.value());
        each.accept(write);
        from = key(write.getTable(), write.getSlot() + 1);
      }
    } while (!page.isEmpty());
  }

  /** The key of an item's row. */
  public static Bytes key(long table, long slot) {
    return Bytes.of(
        ByteBuffer.allocate(1 + 2 * Long.BYTES).put(ITEMS).putLong(table).putLong(slot).array());
  }

  /** Parses any message of lease tables. */
  public static <M> M parse(Parser<M> parser, ByteString bytes) {
    CodedInputStream input = bytes.newCodedInput();
    input.setRecursionLimit(MESSAGE_DEPTH);
    try {
      return parser.parseFrom(input);
    } catch (InvalidProtocolBufferException damaged) {
      throw new UnreadableBytes("The data of a table cannot be parsed.", damaged);
    }
  }

  private static <M> M parse(Parser<M> parser, Bytes bytes) {
    return parse(parser, UnsafeByteOperations.unsafeWrap(bytes.array()));
  }

  private static Bytes bytes(MessageLite message) {
    return Bytes.of(message.toByteArray());
  }
}
