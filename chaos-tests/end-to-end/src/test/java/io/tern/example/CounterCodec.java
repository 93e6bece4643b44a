package io.tern.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.disk.ServiceCodec;
import io.tern.disk.ServiceRows;
import io.tern.example.CounterMachine.Add;
import io.tern.example.CounterMachine.Counted;
import io.tern.state.Bytes;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** The bytes of counters in the log, between nodes and on disk. A real service uses Protobuf. */
final class CounterCodec implements ServiceCodec<Add, Counted, OptionalLong, Counted> {

  @Override
  public Bytes encodeCommand(Add add) {
    return encode(add.amount(), add.arn());
  }

  @Override
  public Add decodeCommand(Bytes bytes) {
    return new Add(text(bytes), number(bytes));
  }

  @Override
  public Bytes encodeReply(OptionalLong total) {
    return total.isPresent() ? encode(total.getAsLong(), "") : Bytes.EMPTY;
  }

  @Override
  public OptionalLong decodeReply(Bytes bytes) {
    return bytes.size() == 0 ? OptionalLong.empty() : OptionalLong.of(number(bytes));
  }

  @Override
  public Bytes encodeImage(Counted part) {
    return encode(part.total(), part.arn());
  }

  @Override
  public Counted decodeImage(Bytes bytes) {
    return new Counted(text(bytes), number(bytes));
  }

  /** One row for each counter: its ARN, and its total. */
  @Override
  public void writeRows(Counted change, ServiceRows.Writer rows) {
    rows.put(key(change.arn()), encode(change.total(), ""));
  }

  /** Zero for a counter without a row. It blocks. */
  static long readTotal(ServiceRows rows, String arn) {
    return rows.get(key(arn)).map(CounterCodec::number).orElse(0L);
  }

  private static Bytes key(String arn) {
    return Bytes.of(arn.getBytes(UTF_8));
  }

  private static Bytes encode(long number, String text) {
    byte[] utf8 = text.getBytes(UTF_8);
    return Bytes.of(
        ByteBuffer.allocate(Long.BYTES + utf8.length).putLong(number).put(utf8).array());
  }

  private static long number(Bytes bytes) {
    return ByteBuffer.wrap(bytes.array()).getLong();
  }

  private static String text(Bytes bytes) {
    return new String(bytes.array(), Long.BYTES, bytes.size() - Long.BYTES, UTF_8);
  }
}
