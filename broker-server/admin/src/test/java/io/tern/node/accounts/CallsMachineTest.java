package io.tern.node.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.accounts.BatchId;
import io.tern.proto.accounts.CallBatch;
import io.tern.proto.accounts.CallCounts;
import io.tern.state.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The counters add each batch once, are bounded, and stay readable. */
class CallsMachineTest {
  private CallsMachine machine = new CallsMachine(2);

  @Test
  void aBatchThatIsRepeatedCountsOnceAlsoAfterACheckpoint() {
    add("n1", 7, 1, "a");
    add("n1", 7, 2, "a");
    add("n2", 7, 1, "a");
    reload();
    add("n1", 7, 2, "a");
    add("n1", 7, 1, "a");
    assertThat(machine.totals()).extracting(CallCounts::getRequests).containsExactly(3L);

    add("n1", 8, 1, "a");
    assertThat(machine.totals()).extracting(CallCounts::getRequests).containsExactly(4L);
  }

  @Test
  void theAccountThatWasIdleLongestIsForgotten() {
    add("n1", 7, 1, "a");
    add("n1", 7, 2, "b");
    add("n1", 7, 3, "a");
    reload();
    add("n1", 7, 4, "c");

    assertThat(machine.totals()).extracting(CallCounts::getAccount).containsExactly("a", "c");
  }

  /** Never change these bytes or the hash: logs and checkpoints have them. */
  @Test
  void theFormatsOfLevel38() {
    String counts = "120b0a01611001180220032801";
    machine.load(CallsMachine.STORAGE.codec().decodeImage(bytes(counts)));
    CallBatch batch =
        CallsMachine.STORAGE
            .codec()
            .decodeCommand(bytes("0a0e0a016e1107000000000000001801" + counts));
    CallBatch change = machine.changes(batch).getFirst();

    assertThat(change.getId())
        .isEqualTo(BatchId.newBuilder().setNode("n").setRun(7).setNumber(1).build());
    assertThat(change.getCountsList())
        .containsExactly(
            CallCounts.newBuilder()
                .setAccount("a")
                .setRequests(2)
                .setRequestBytes(4)
                .setThrottled(6)
                .setOverRate(2)
                .build());
    assertThat(machine.hash(change)).isEqualTo(0x44a20337L);
  }

  private void add(String node, long run, long number, String account) {
    machine
        .changes(
            CallBatch.newBuilder()
                .setId(BatchId.newBuilder().setNode(node).setRun(run).setNumber(number))
                .addCounts(CallCounts.newBuilder().setAccount(account).setRequests(1))
                .build())
        .forEach(machine::evolve);
  }

  private void reload() {
    CallsMachine next = new CallsMachine(2);
    machine.image().forEach(next::load);
    machine = next;
  }

  private static Bytes bytes(String hex) {
    return Bytes.of(HexFormat.of().parseHex(hex));
  }
}
