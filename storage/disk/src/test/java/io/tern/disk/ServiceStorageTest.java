package io.tern.disk;

import static io.tern.disk.Samples.ELSEWHERE;
import static io.tern.disk.Samples.text;
import static io.tern.disk.ServiceReplica.FIRST;
import static io.tern.disk.ServiceReplica.SECOND;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionImage;
import io.tern.state.Reply;
import io.tern.state.UnknownFeatureLevel;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.ServiceCrossing;
import io.tern.state.limits.ServiceLimits;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.service.ServiceImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** The state of a service in a data partition, against a real database. */
class ServiceStorageTest {
  @TempDir Path folder;
  private ServiceReplica replica;

  @BeforeEach
  void open() {
    replica = new ServiceReplica(folder);
  }

  @AfterEach
  void close() {
    replica.close();
  }

  @Test
  void anUnusedServiceLeavesNoTrace() throws RocksDBException {
    PartitionMachine plain = PartitionMachine.empty();
    new EntryRunner(plain, (_, failure) -> replica.failures.add(failure))
        .run(
            new Entry(
                new EntryTime(1_000, 1_000),
                List.of(new Command.AdvanceLogic(FeatureLevel.SERVICES.level()))));

    replica.apply(
        new Command.AdvanceLogic(FeatureLevel.SERVICES.level()),
        FIRST.command("get a"),
        new Command.Tick());

    assertThat(replica.machine.image()).isEqualTo(plain.image());
    assertThat(replica.rows().get(text("a"))).isEmpty();
    assertThat(replica.rows().scan(Bytes.EMPTY, Bytes.EMPTY, 9, 99)).isEmpty();
    assertThat(ColumnFamiliesTest.families(replica.checkpoint()))
        .containsExactlyInAnyOrderElementsOf(ColumnFamiliesTest.RELEASED);
  }

  @Test
  void stateAndRowsSurviveARestart() throws RocksDBException {
    replica.reachLevel();
    String large = "x".repeat(2 * ServiceLimits.IMAGE_CHUNK_BYTES);
    AppliedEntry applied =
        replica.apply(
            fromElsewhere(new Crossing.InstallQueue(Samples.ORDERS, 1, Samples.SETTINGS)),
            FIRST.command("put a " + large),
            FIRST.command("put b 2"),
            SECOND.command("put a other"));
    PartitionImage before = replica.machine.image();
    long heldBytes = replica.machine.heldBytes();

    replica.restart();

    assertThat(SECOND.changes(applied)).containsExactly(new Notes.Written("a", "other"));
    assertThat(replica.machine.image()).isEqualTo(before);
    assertThat(replica.machine.heldBytes()).isEqualTo(heldBytes).isGreaterThan(300);
    assertThat(FIRST.machineIn(replica.machine).heldBytes()).isEqualTo(200);
    assertThat(replica.ask("get a")).isEqualTo(large);
    assertThat(SECOND.rows(replica.store.reader()).get(text("a"))).contains(text("other"));
    assertThat(ColumnFamiliesTest.families(folder.resolve("checkpoint"))).contains("services");
    replica
        .store
        .database()
        .scan(
            Table.IMAGE,
            (_, row) ->
                assertThat(row.remaining()).isLessThanOrEqualTo(ServiceLimits.IMAGE_CHUNK_BYTES));

    replica.ask("erase a");
    replica.restart();
    assertThat(replica.ask("get a")).isEmpty();
    assertThat(replica.machine.heldBytes()).isEqualTo(heldBytes - 100);
  }

  @Test
  void aRestoreKeepsTheStateAndSkipsNumbers() throws IOException {
    replica.reachLevel();
    long next = 1L << 60;
    replica.ask("put a 1");
    replica.ask("put next " + next);

    replica.restore();

    assertThat(Long.parseLong(replica.ask("get next")))
        .isGreaterThan(next)
        .isEqualTo(replica.machine.image().firstNumber());
    assertThat(replica.ask("get a")).isEqualTo("1");
    assertThat(replica.rows().get(text("a"))).contains(text("1"));
    assertThat(replica.machine.image().services())
        .extracting(ServiceImage::service)
        .containsExactly(1);
  }

  @Test
  void scansAndRangeDeletesStayWithinTheService() {
    replica.reachLevel();
    List.of("a", "b", "c", "d").forEach(name -> replica.ask("put " + name + " 1"));
    replica.apply(SECOND.command("put a 1"));

    assertThat(keys("", "", 9, 99)).isEqualTo("abcd");
    assertThat(keys("b", "d", 9, 99)).isEqualTo("bc");
    assertThat(keys("d", "b", 9, 99)).isEmpty();
    assertThat(keys("", "", 3, 99)).isEqualTo("abc");
    assertThat(keys("", "", 9, 4)).isEqualTo("ab");
    assertThat(keys("", "", 9, 1)).isEqualTo("a");
    replica.ask("erase a");
    replica.ask("erase-range b b");
    replica.ask("erase-range c ");
    assertThat(keys("", "", 9, 99)).isEqualTo("b");
    assertThat(SECOND.rows(replica.store.reader()).get(text("a"))).isPresent();
  }

  private String keys(String from, String to, int limit, long maxBytes) {
    return replica.rows().scan(text(from), text(to), limit, maxBytes).stream()
        .map(row -> new String(row.key().array(), ISO_8859_1))
        .reduce("", String::concat);
  }

  @Test
  void faultyCommandsAreRejectedAndChangeNothing() {
    assertThatThrownBy(() -> replica.ask("put a 1")).hasMessage("SERVICE_UNAVAILABLE");
    replica.reachLevel();
    String tooLarge = "send 2 " + "x".repeat(ServiceLimits.SENT_COMMAND_BYTES + 1);

    for (String command : List.of("", "unknown", "erase-range b a", "send 0 get a", tooLarge)) {
      assertThatThrownBy(() -> replica.ask(command)).hasMessage("INTERNAL_FAILURE");
    }

    assertThat(replica.failures).hasSize(5);
    assertThat(replica.machine.image().services()).isEmpty();
    assertThat(replica.machine.waitingDestinations()).isEmpty();
  }

  @Test
  void aMissingServiceStopsTheReplica() {
    replica.reachLevel();
    replica.ask("put a 1");

    assertThatThrownBy(() -> replica.apply(Notes.storage(3).command("get a")))
        .isInstanceOf(UnknownFeatureLevel.class)
        .hasMessageContaining("service 3");
    assertThatThrownBy(
            () -> replica.apply(fromElsewhere(new ServiceCrossing.Sent(3, text("get a")))))
        .isInstanceOf(UnknownFeatureLevel.class);
    assertThatThrownBy(() -> PartitionMachine.of(replica.machine.image()))
        .isInstanceOf(UnknownFeatureLevel.class)
        .hasMessageContaining("service 1");
  }

  @Test
  void aFailingTickHoldsUpNoOtherService() {
    replica.reachLevel();
    replica.apply(
        FIRST.command("put alarm 2000"),
        FIRST.command("put broken yes"),
        SECOND.command("put alarm 2000"));
    assertThat(replica.machine.nextWakeUpMillis()).isEqualTo(2_000);
    assertThat(SECOND.changes(replica.apply(new Command.Tick()))).isEmpty();

    replica.millis = 2_000;
    AppliedEntry tick = replica.apply(new Command.Tick());

    assertThat(tick.replies()).containsExactly(new Reply.Done());
    assertThat(SECOND.changes(tick)).containsExactly(new Notes.Erased("alarm"));
    assertThat(replica.failures).hasSize(1);
  }

  @Test
  void sentCommandsSurviveARestartAndAreDecidedOnceAndInOrder() {
    replica.reachLevel();
    for (String command : List.of("append a 1", "unknown", "send 1 get a", "append a 2")) {
      replica.ask("send 1 " + command);
    }
    replica.restart();
    Command delivery =
        new Command.AcceptDeliveries(
            ServiceReplica.SELF, 0, replica.machine.waiting(ServiceReplica.SELF, 0, 9));

    assertThat(replica.submit(delivery)).isEqualTo(new Reply.DeliveriesTaken(4));
    replica.apply(delivery, new Command.SettleOutbox(ServiceReplica.SELF, 4));

    assertThat(replica.ask("get a")).isEqualTo("12");
    assertThat(replica.failures).hasSize(2);
    assertThat(replica.machine.heldBytes()).isEqualTo(100);
  }

  @Test
  void aCrossingWaitsForTheLevel() {
    Command delivery = fromElsewhere(new ServiceCrossing.Sent(1, text("put a 1")));
    assertThat(replica.submit(delivery)).isEqualTo(new Reply.DeliveriesTaken(0));
    replica.reachLevel();
    assertThat(replica.submit(delivery)).isEqualTo(new Reply.DeliveriesTaken(1));
  }

  @Test
  void aFullOutboxRefusesSends() {
    replica.reachLevel();
    String send = "send 2 " + "x".repeat(ServiceLimits.DEFINITION_BYTES);
    for (long i = 0; i < ServiceLimits.OUTBOX_BYTES / ServiceLimits.DEFINITION_BYTES; i++) {
      replica.ask(send);
    }

    assertThatThrownBy(() -> replica.ask(send)).hasMessage("THROTTLED");
    assertThat(replica.machine.heldBytes()).isGreaterThan(ServiceLimits.OUTBOX_BYTES);
  }

  @Test
  void deletedRangesAreCompactedAlsoAfterARestart() {
    replica.reachLevel();
    byte[] noise = new byte[50_000];
    new Random(1).nextBytes(noise);
    for (int i = 0; i < 40; i++) {
      // Random bytes repeat only across blocks, so compression does not shrink them.
      replica.ask("put " + (i < 20 ? "m" : "n") + i + " " + new String(noise, ISO_8859_1));
    }
    replica.ask("put a kept");
    replica.store.prepareCheckpoint();

    replica.ask("erase-range m n");
    assertThat(replica.store.reader().space().compactDeleted(500_000)).isGreaterThan(900_000);
    replica.ask("erase-range n o");
    replica.restart();
    replica.store.reader().space().compactDeleted(500_000);

    assertThat(replica.store.reader().space().fileBytes()).isLessThan(100_000);
    assertThat(keys("", "", 9, 99)).isEqualTo("a");
  }

  private static Command fromElsewhere(Crossing crossing) {
    return new Command.AcceptDeliveries(ELSEWHERE, 0, List.of(new OutboxEntry(1, crossing)));
  }
}
