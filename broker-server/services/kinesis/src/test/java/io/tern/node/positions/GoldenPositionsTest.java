package io.tern.node.positions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.ReaderPosition;
import io.tern.state.Bytes;
import io.tern.state.EntryTime;
import io.tern.state.service.ServiceContext;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the first version with readers wrote means the same to this one. Never change the bytes. */
class GoldenPositionsTest {
  private static final String SAVE =
      "0a550a14090700000000000000110900000000000000180110011a02080b222b09010000000000000011020000"
          + "0000000000180320a01f28e80730d00f3a020815400a48f40350025a016e2801300a3890034084074805";
  private static final String DROP = "12140907000000000000001109000000000000001801";
  private static final ServiceContext NOW =
      new ServiceContext(new EntryTime(0, 0), 0, 13, 0, _ -> true);

  private final PositionCodec codec = new PositionCodec();
  private final PositionMachine machine = new PositionMachine();

  @Test
  void theCommandsGiveTheSameHashesAndImage() {
    assertThat(apply(SAVE)).containsExactly(1809866320L);
    assertThat(apply(SAVE)).as("a repeated command").isEmpty();

    PositionMachine loaded = new PositionMachine();
    machine.image().forEach(part -> loaded.load(codec.decodeImage(codec.encodeImage(part))));
    assertThat(
            TextFormat.printer()
                .emittingSingleLine(true)
                .printToString(loaded.image().getFirst())
                .strip())
        .isEqualTo(
            "key { reader: 7 stream: 9 shard: 1 } revision: 1 next { number: 11 } batch { id_high: 1"
                + " id_low: 2 version: 3 created_millis: 4000 first_millis: 1000 last_millis: 2000"
                + " end { number: 21 } records: 10 bytes: 500 failures: 2 note: \"n\" } finished: true"
                + " delivered_records: 10 delivered_bytes: 400 last_delivery_millis: 900 expired_records: 5");
    assertThat(loaded.heldBytes()).isEqualTo(machine.heldBytes()).isPositive();

    assertThat(apply(DROP)).containsExactly(2724256455L);
    assertThat(machine.image()).isEmpty();
    assertThat(machine.heldBytes()).isZero();
  }

  @Test
  void aRestoreKeepsTheBatchAndLooksAtFinishedShardsAgain() {
    apply(SAVE);
    ReaderPosition before = machine.image().getFirst();
    machine.restored(1L << 40).forEach(machine::evolve);
    assertThat(machine.image())
        .containsExactly(before.toBuilder().clearFinished().setRevision(2).build());
  }

  /** Returns the hashes of the changes. */
  private List<Long> apply(String hex) {
    List<PositionCommand> changes =
        machine
            .decide(codec.decodeCommand(Bytes.of(HexFormat.of().parseHex(hex))), NOW)
            .update()
            .changes();
    changes.forEach(machine::evolve);
    return changes.stream().map(machine::hash).toList();
  }
}
