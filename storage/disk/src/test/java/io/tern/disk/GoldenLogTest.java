package io.tern.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.MachineImage;
import io.tern.state.PartitionImage;
import io.tern.state.ReplicatedMachine;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.PartState;
import io.tern.state.index.IndexCache;
import io.tern.state.partition.PartitionMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Logs that earlier versions wrote come to the same state in this one, which their hash tells, and
 * so do their checkpoints. Never change such a file or its hash: data folders hold the like.
 */
class GoldenLogTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void messagesAndTopicsBeforeThereWasLogic() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();
    replay("issue-5-partition", machine);
    assertThat(machine.hash()).isEqualTo(0x6cb8_70ea_5887_19b8L);
    assertThat(machine.logic()).isZero();
  }

  @Test
  void definitionsBeforeThereWereNodes() throws IOException {
    CatalogueMachine machine = CatalogueMachine.empty();
    replay("issue-5-catalogue", machine);
    assertThat(machine.hash()).isEqualTo(0x412_93e0_a008_23dfL);
    assertThat(machine.logic()).isZero();
    assertThat(machine.membership().nodes()).isEmpty();
    assertThat(machine.membership().placements()).isEmpty();
    assertThat(machine.dataPartitions()).isEqualTo(3);
  }

  /** The level is no part of the hash until it changes, and of nothing else before a gate asks. */
  @Test
  void aHigherLevelAloneChangesNothingElse() throws IOException {
    PartitionMachine plain = PartitionMachine.empty();
    PartitionMachine raised = PartitionMachine.empty();
    List<Entry> log = GoldenFiles.log("issue-5-partition");
    run(raised, new Entry(new EntryTime(0, 0), List.of(new Command.AdvanceLogic(1))));
    log.forEach(entry -> run(plain, entry));
    log.forEach(entry -> run(raised, entry));

    assertThat(raised.hash()).isNotEqualTo(plain.hash());
    assertThat(raised.image().queues()).isEqualTo(plain.image().queues());
    assertThat(raised.image().logic()).isEqualTo(1);
  }

  @Test
  void messagesAndTopicsOfTheFirstGate() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();
    replayWithCheckpoint("issue-6-partition", machine);
    assertThat(machine.hash()).isEqualTo(0x4cc8_f684_137d_0f22L);
  }

  @Test
  void nodesAndPlacementsOfTheFirstGate() throws IOException {
    CatalogueMachine machine = CatalogueMachine.empty();
    replayWithCheckpoint("issue-6-catalogue", machine);
    assertThat(machine.hash()).isEqualTo(0x3600_0947_ee0c_3579L);
    assertThat(machine.logic()).isEqualTo(1);
    assertThat(machine.membership().nodes()).isNotEmpty();
    assertThat(machine.membership().placements()).isNotEmpty();
  }

  @Test
  void messagesAndTopicsOfTheSecondGate() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();
    replayWithCheckpoint("logic-2-partition", machine);
    assertThat(machine.hash()).isEqualTo(0x7f5c_5864_cb80_19d7L);
    assertThat(machine.logic()).isEqualTo(2);
  }

  @Test
  void messagesAndTopicsOfTheThirdGate() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();
    replayWithCheckpoint("logic-3-partition", machine);
    assertThat(machine.hash()).isEqualTo(0x9aaf_0ee1_5fde_4f06L);
    assertThat(machine.logic()).isEqualTo(3);
  }

  @Test
  void usersAndKeyringsOfTheFourthGate() throws IOException {
    CatalogueMachine machine = CatalogueMachine.empty();
    replayWithCheckpoint("logic-4-catalogue", machine);

    assertThat(machine.logic()).isEqualTo(4);
    assertThat(machine.hash()).isEqualTo(0xe711_f6d7_288e_48f0L);
  }

  @Test
  void chosenMessagesOfTheFifthGate() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();

    replayWithCheckpoint("logic-5-partition", machine);

    assertThat(GoldenFiles.log("logic-5-partition"))
        .flatMap(Entry::commands)
        .hasAtLeastOneElementOfType(Command.TakeOut.class);
    assertThat(machine.logic()).isEqualTo(5);
    assertThat(machine.hash()).isEqualTo(0xdc79_4f93_e7d5_4808L);
  }

  @Test
  void anIndexInRows() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();

    replayWithCheckpoint("logic-28-partition", machine);

    assertThat(machine.hash()).isEqualTo(0xa243_fa70_2111_9f89L);
  }

  @Test
  void sizesAndReferencesInRows() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();

    replayWithCheckpoint("logic-30-partition", machine);

    assertThat(machine.hash()).isEqualTo(0x00ba_b076_3688_13ceL);
  }

  @Test
  void boundedMovesAndHeldDeadLetters() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();
    replayWithCheckpoint("logic-35-partition", machine);

    assertThat(machine.logic()).isEqualTo(35);
    assertThat(machine.hash()).isEqualTo(0x2a7c_98dd_2814_f66fL);
  }

  @Test
  void queuesThatHaveMoved() throws IOException {
    CatalogueMachine machine = CatalogueMachine.empty();
    replayWithCheckpoint("logic-36-catalogue", machine);

    assertThat(machine.image().queues())
        .flatMap(queue -> queue.layout().states())
        .contains(PartState.values());
    assertThat(machine.hash()).isEqualTo(0xcde3_6ee3_5cb1_93d7L);
  }

  @Test
  void tasksWithAFilter() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();
    replayWithCheckpoint("logic-37-partition", machine);

    assertThat(machine.image().queues())
        .flatMap(queue -> queue.tasks())
        .anyMatch(task -> task.filter() != null);
    assertThat(machine.hash()).isEqualTo(0x0ed8_c94a_dc27_0145L);
  }

  @Test
  void pausedAndDeletedQueues() throws IOException {
    CatalogueMachine machine = CatalogueMachine.empty();
    replayWithCheckpoint("logic-37-catalogue", machine);

    assertThat(machine.image().queues())
        .anyMatch(DeletedQueue::isDeleted)
        .anyMatch(queue -> queue.pausedUntilMillis() > 0);
    assertThat(machine.hash()).isEqualTo(0x79fc_800a_d62d_96f7L);
  }

  @Test
  void aPulledDeadLetter() throws IOException {
    PartitionMachine machine = PartitionMachine.empty();
    replay("logic-37-partition", machine);
    String hex = "08d6fb6d108dfc6d1a05da0c0208261a160a1408011a03746561320b0a013112066f7264657273";
    Entry entry = CommandCodec.decodeEntry(HexFormat.of().parseHex(hex));

    assertThat(new EntryRunner(machine, (_, _) -> {}).run(entry).changes())
        .hasAtLeastOneElementOfType(Change.MessageArrived.class);
    assertThat(machine.hash()).isEqualTo(0xddd2_6c43_58b6_5ca5L);
  }

  private void replayWithCheckpoint(String name, ReplicatedMachine machine) throws IOException {
    replay(name, machine);
    assertThat(fromCheckpoint(name)).isEqualTo(machine.image());
  }

  private MachineImage fromCheckpoint(String name) throws IOException {
    Path checkpoint = GoldenFiles.checkpoint(name, folder);
    try (RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
        PartitionStore store = PartitionStore.open(folder.resolve("live"), checkpoint, settings)) {
      MachineImage image = store.image().orElseThrow();
      return image instanceof PartitionImage data
          ? PartitionMachine.of(data, List.of(), new IndexCache(store.index(), () -> 0)).image()
          : image;
    }
  }

  private static void replay(String name, ReplicatedMachine machine) throws IOException {
    List<Entry> log = GoldenFiles.log(name);
    assertThat(log).hasSize(480);
    log.forEach(entry -> run(machine, entry));
  }

  private static void run(ReplicatedMachine machine, Entry entry) {
    var _ =
        new EntryRunner(
                machine,
                (command, failure) -> {
                  throw new AssertionError("A rule failed on " + command, failure);
                })
            .run(entry);
  }
}
