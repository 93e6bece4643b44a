package io.tern.disk;

import static io.tern.property.Generators.INTEGERS;
import static io.tern.property.Generators.LONGS;
import static io.tern.property.Generators.anyOf;
import static io.tern.property.Generators.oneOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.tern.property.Generator;
import io.tern.property.Input;
import io.tern.property.Property;
import io.tern.proto.rows.AppliedRow;
import io.tern.proto.rows.ClockRow;
import io.tern.proto.rows.DeliveryRow;
import io.tern.proto.rows.MessageRow;
import io.tern.state.Arrival;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.EntryTime;
import io.tern.state.QueueId;
import io.tern.state.crossing.Crossing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The rows written by hand are what the generated classes read, and come back alike. */
class RowCodecTest {
  private static final QueueId QUEUE = new QueueId(5);

  private Generator<Integer> lengths() {
    return anyOf(0, 1, 127, 128, 16_383, 16_384, 1_048_576);
  }

  private Generator<Crossing> crossings() {
    return oneOf(CodecGenerators.crossings());
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static byte[] written(ByteBuffer out) {
    byte[] bytes = new byte[out.position()];
    out.get(0, bytes);
    return bytes;
  }

  @Property(tries = 60)
  void messageRows(Input in) throws InvalidProtocolBufferException {
    int length = in.draw(lengths());
    long sentMillis = in.draw(LONGS);
    long visibleAtMillis = in.draw(LONGS);
    byte[] content = new byte[length];
    Arrays.fill(content, (byte) 7);
    String group = length % 2 == 0 ? "" : "grüße".repeat(1 + length % 90);
    Change.MessageStored stored =
        new Change.MessageStored(
            QUEUE, 9, visibleAtMillis, sentMillis, 4, group, Bytes.of(content));
    ByteBuffer out = buffer(MessageRowCodec.bytes(group, stored.content()));
    MessageRowCodec.put(out, stored);
    byte[] row = written(out);

    MessageRow generated = MessageRow.parseFrom(row);
    assertThat(generated.getSentMillis()).isEqualTo(sentMillis);
    assertThat(generated.getVisibleAtMillis()).isEqualTo(visibleAtMillis);
    assertThat(generated.getContent().toByteArray()).isEqualTo(content);
    assertThat(generated.getGroup()).isEqualTo(group);
    assertThat(generated.hasArrival()).isFalse();
    assertThat(generated.getUnknownFields().isEmpty()).isTrue();
    assertThat(MessageRowCodec.message(9, row))
        .isEqualTo(new StoredMessage(9, sentMillis, group, null, Bytes.of(content)));
    assertThat(MessageRowCodec.trace(ByteBuffer.wrap(row)))
        .isEqualTo(new MessageRowCodec.Trace(visibleAtMillis, group, null, 0, null));
  }

  @Property
  void rowsOfMessagesWithAPast(Input in) throws InvalidProtocolBufferException {
    Crossing.MovedMessage moved = in.draw(CodecGenerators.MOVED);
    long visibleAt = in.draw(LONGS);
    long retention = in.draw(LONGS);
    Arrival past = moved.parked().arrival();
    Change.MessageArrived arrived =
        new Change.MessageArrived(
            QUEUE,
            9,
            visibleAt,
            moved.sentMillis(),
            retention,
            moved.group(),
            past,
            moved.content());
    byte[] encodedPast = MessageRowCodec.past(arrived);
    ByteBuffer out = buffer(MessageRowCodec.bytes(arrived, encodedPast));
    MessageRowCodec.put(out, arrived, encodedPast);
    byte[] row = written(out);

    MessageRow generated = MessageRow.parseFrom(row);
    assertThat(MoveCodec.arrival(generated.getArrival().getPast())).isEqualTo(past);
    assertThat(generated.getArrival().getSentMillis()).isEqualTo(retention);
    assertThat(generated.getUnknownFields().isEmpty()).isTrue();
    assertThat(MessageRowCodec.message(9, row))
        .isEqualTo(
            new StoredMessage(
                9, moved.sentMillis(), moved.group(), past.deadLetterSource(), moved.content()));
    assertThat(MessageRowCodec.trace(ByteBuffer.wrap(row)))
        .isEqualTo(new MessageRowCodec.Trace(visibleAt, moved.group(), past, retention, null));
  }

  @Property
  void outboxRowsWithAMessage(Input in) {
    Crossing.MovedMessage moved = in.draw(CodecGenerators.MOVED);
    byte[] row = RowCodec.outbox(moved.parked(), MessageRowCodec.row(moved));

    assertThat(RowCodec.outbox(ByteBuffer.wrap(row))).isEqualTo(moved.parked());
    assertThat(MessageRowCodec.message(3, RowCodec.outboxMessage(row)))
        .isEqualTo(new StoredMessage(3, moved.sentMillis(), moved.group(), null, moved.content()));
  }

  @Property
  void deliveryRows(Input in) throws InvalidProtocolBufferException {
    long visibleAt = in.draw(LONGS);
    int count = in.draw(INTEGERS);
    long receivedAt = in.draw(LONGS);
    long first = in.draw(LONGS);
    Change.MessageHidden hidden =
        new Change.MessageHidden(QUEUE, 9, visibleAt, count, receivedAt, first);
    ByteBuffer out = buffer(64);
    RowCodec.putDelivery(out, hidden);

    DeliveryRow generated = DeliveryRow.parseFrom(written(out));
    assertThat(generated.getVisibleAtMillis()).isEqualTo(visibleAt);
    assertThat(generated.getReceiveCount()).isEqualTo(count);
    assertThat(generated.getReceivedAtMillis()).isEqualTo(receivedAt);
    assertThat(generated.getFirstReceivedMillis()).isEqualTo(first);
    assertThat(RowCodec.delivery(QUEUE, 9, ByteBuffer.wrap(written(out)))).isEqualTo(hidden);
  }

  @Property
  void metaRows(Input in) throws InvalidProtocolBufferException {
    long a = in.draw(LONGS);
    long b = in.draw(LONGS);
    long c = in.draw(LONGS);
    ByteBuffer applied = buffer(64);
    RowCodec.putApplied(applied, new AppliedIndex(a, b));
    ByteBuffer clock = buffer(64);
    RowCodec.putClock(clock, new Change.ClockAdvanced(new EntryTime(a, b), c));

    AppliedRow generatedApplied = AppliedRow.parseFrom(written(applied));
    assertThat(generatedApplied.getTerm()).isEqualTo(a);
    assertThat(generatedApplied.getIndex()).isEqualTo(b);
    assertThat(RowCodec.applied(written(applied))).isEqualTo(new AppliedIndex(a, b));
    ClockRow generatedClock = ClockRow.parseFrom(written(clock));
    assertThat(generatedClock.getQueueMillis()).isEqualTo(a);
    assertThat(generatedClock.getWallMillis()).isEqualTo(b);
    assertThat(generatedClock.getRetentionMillis()).isEqualTo(c);
    assertThat(RowCodec.clock(written(clock)))
        .isEqualTo(new RowCodec.Clock(new EntryTime(a, b), c));
  }

  @Property
  void outboxRows(Input in) {
    Crossing crossing = in.draw(crossings());
    assertThat(RowCodec.outbox(ByteBuffer.wrap(RowCodec.outbox(crossing)))).isEqualTo(crossing);
  }

  @Test
  void definitionRows() {
    assertThat(
            RowCodec.definition(
                ByteBuffer.wrap(RowCodec.definition(Samples.definition(4, "orders")))))
        .isEqualTo(Samples.definition(4, "orders"));
  }

  @Test
  void damagedRowsAreRefused() {
    ByteBuffer out = buffer(64);
    MessageRowCodec.put(out, Samples.stored(QUEUE, 1, "hello"));
    byte[] row = written(out);

    for (int length = 0; length < row.length; length++) {
      byte[] torn = Arrays.copyOf(row, length);
      // A row that ends after its fixed fields is one with no content.
      if (length != 18) {
        assertThatThrownBy(() -> MessageRowCodec.message(1, torn))
            .isInstanceOf(UnreadableBytes.class);
      }
    }
    assertThatThrownBy(() -> RowCodec.delivery(QUEUE, 1, ByteBuffer.wrap(row)))
        .isInstanceOf(UnreadableBytes.class);
  }
}
