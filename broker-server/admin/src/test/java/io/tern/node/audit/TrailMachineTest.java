package io.tern.node.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.audit.AppendToTrail;
import io.tern.proto.audit.TrailSpan;
import io.tern.state.Bytes;
import io.tern.state.EntryTime;
import io.tern.state.service.ServiceContext;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The trail is bounded, and what it has stored stays readable. */
class TrailMachineTest {
  private final TrailMachine machine = new TrailMachine(3);
  private final TrailCodec codec = new TrailCodec();

  @Test
  void theOldestEventsAreForgotten() {
    append("0a01610a0162");
    append("0a01630a0164");

    assertThat(machine.image())
        .containsExactly(TrailSpan.newBuilder().setFirst(2).setNext(5).build());
  }

  /** Never change these bytes or the hash: logs and checkpoints have them. */
  @Test
  void theFormatsOfLevel37() {
    machine.load(codec.decodeImage(bytes("08071009")));

    assertThat(append("0a01611001")).isEqualTo(31L * (31 * 9 + 10) + 31 + 'a');
  }

  private long append(String command) {
    AppendToTrail decoded = codec.decodeCommand(bytes(command));
    TrailMachine.Appended change =
        machine
            .decide(decoded, new ServiceContext(EntryTime.ZERO, 0, 37, 1, _ -> true))
            .update()
            .changes()
            .getFirst();
    machine.evolve(change);
    return machine.hash(change);
  }

  private static Bytes bytes(String hex) {
    return Bytes.of(HexFormat.of().parseHex(hex));
  }
}
