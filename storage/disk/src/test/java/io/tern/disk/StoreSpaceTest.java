package io.tern.disk;

import static io.tern.disk.Samples.ELSEWHERE;
import static io.tern.disk.Samples.ORDERS;
import static io.tern.disk.Samples.PAYMENTS;
import static io.tern.disk.Samples.at;
import static io.tern.disk.Samples.emptyImage;
import static io.tern.disk.Samples.message;
import static io.tern.disk.Samples.parked;
import static io.tern.disk.Samples.stored;
import static io.tern.disk.TopicSamples.NEWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.tern.state.Change;
import io.tern.state.QueueId;
import io.tern.state.TopicChange;
import io.tern.state.limits.DiskLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleted rows leave the files of a real database, and no other row does. */
class StoreSpaceTest {
  private static final long ROWS = 120;
  private static final long BACKLOG_BYTES = ROWS * 100_000;
  private static final long LEAST_BYTES = BACKLOG_BYTES / 3;
  private static final QueueId EARLIER = new QueueId(1);

  @TempDir Path folder;
  private final RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
  private final Random random = new Random(1);
  private PartitionStore store;
  private Checkpoints checkpoints;
  private long index;

  @BeforeEach
  void open() {
    store = PartitionStore.open(folder.resolve("live"), null, settings);
    checkpoints = new Checkpoints(folder.resolve("checkpoints"));
    write(stored(EARLIER, 1, "before"), stored(PAYMENTS, 1, "after"));
  }

  @AfterEach
  void close() {
    store.close();
    settings.close();
  }

  static Stream<Change> rangeDeletes() {
    return Stream.of(
        new Change.QueuePurged(ORDERS, ROWS, 0),
        new Change.MessagesExpired(ORDERS, ROWS),
        new Change.QueueRemoved(ORDERS));
  }

  @ParameterizedTest
  @MethodSource("rangeDeletes")
  void messagesThatGoAtOnce(Change deletion) {
    fillOrders();
    write(deletion);

    assertSpaceReturns();
  }

  @Test
  void aPurgeBeforeTheStoreWasOpened() {
    fillOrders();
    write(new Change.QueuePurged(ORDERS, ROWS, 0), stored(ORDERS, ROWS + 1, "new"));
    Path checkpoint = checkpoint();
    store.close();
    store = PartitionStore.open(folder.resolve("live"), checkpoint, settings);

    assertSpaceReturns();
    assertThat(store.reader().read(ORDERS, List.of(1L, ROWS, ROWS + 1)))
        .containsExactly(message(ROWS + 1, "new"));
  }

  @Test
  void aDrainThatLeavesTheOldestMessage() {
    fillOrders();
    LongStream.rangeClosed(2, ROWS).forEach(n -> write(new Change.MessageRemoved(ORDERS, n)));

    assertSpaceReturns();
    assertThat(store.reader().read(ORDERS, List.of(1L, 2L))).hasSize(1);
  }

  /** The deletes are few beside the neighbour's rows, but stand for nearly all of the bytes. */
  @Test
  void aDrainOfLargeMessagesWhileANeighbourFills() {
    write(stored(ORDERS, 0, "stays in front"));
    checkpoint();
    fillOrders();
    LongStream.rangeClosed(2, 2_000).forEach(n -> write(stored(PAYMENTS, n, "small")));
    LongStream.rangeClosed(1, ROWS).forEach(n -> write(new Change.MessageRemoved(ORDERS, n)));

    assertThat(sweep()).isGreaterThan(LEAST_BYTES);
    assertSpaceReturns();
    assertThat(store.reader().read(ORDERS, 0)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30, 100})
  void largeBodiesBetweenSmallOnesThatStay(int small) {
    int stride = small + 1;
    fill(number ->
        LongStream.range(0, stride)
            .<Change>mapToObj(
                i -> TopicSamples.body(NEWS, number * stride + i, i == 0 ? noise() : "stays"))
            .toList());
    for (long number = 1; number <= ROWS; number++) {
      write(
          new TopicChange.BodiesFreed(NEWS, number * stride, number * stride),
          TopicSamples.body(NEWS, (ROWS + 1) * stride + number, "arrives"));
    }

    assertThat(sweep()).isGreaterThan(LEAST_BYTES);
    assertSpaceReturns();
    assertThat(store.reader().body(NEWS, stride + 1)).isPresent();
  }

  @Test
  void aSweepLeavesALiveBacklogAlone() {
    fillOrders();

    assertThat(sweep()).isZero();
  }

  private long sweep() {
    return LongStream.range(0, DiskLimits.RECLAIM_SWEEP_ROUNDS)
        .map(_ -> space().compactDeleted(LEAST_BYTES))
        .sum();
  }

  @Test
  void theFilesOfASlowBacklogAreMerged() {
    for (long number = 1; number <= 20; number++) {
      write(stored(PAYMENTS, number, "unread"));
      compactMessages();
    }
    assertThat(messageFiles()).isGreaterThan(15);

    for (int round = 0; round < DiskLimits.RECLAIM_TABLE_PAUSE_ROUNDS; round++) {
      assertThat(space().compactDeleted(LEAST_BYTES)).isZero();
    }

    assertThat(messageFiles()).isOne();
    assertThat(store.reader().read(PAYMENTS, LongStream.rangeClosed(1, 20).boxed().toList()))
        .hasSize(20);
  }

  /** A busy neighbour's deletes cause such a compaction after each flush. */
  private void compactMessages() {
    var _ =
        store
            .database()
            .use(
                "compact",
                open -> {
                  open.compactRange(store.database().family(Table.MESSAGES));
                  return true;
                });
  }

  private long messageFiles() {
    return store
        .database()
        .use(
            "count files",
            open ->
                open.getColumnFamilyMetaData(store.database().family(Table.MESSAGES)).fileCount());
  }

  @Test
  void bodiesOfATopic() {
    fill(number -> List.of(TopicSamples.body(NEWS, number, noise())));
    write(new TopicChange.BodiesForgotten(NEWS, ROWS - 1));

    assertSpaceReturns();
    assertThat(store.reader().body(NEWS, ROWS)).isPresent();
  }

  @Test
  void rowsOfAnOutbox() {
    fill(number -> List.of(stored(ORDERS, number, noise()), parked(ORDERS, number, number)));
    write(new Change.OutboxSettled(ELSEWHERE, ROWS - 1));

    assertSpaceReturns();
    assertThat(store.reader().parked(ELSEWHERE, ROWS)).isPresent();
  }

  @Test
  void steadyTrafficBesideABacklogWritesNoFile() {
    fillOrders();
    long fileBytes = space().fileBytes();

    for (long number = 2; number < 200; number++) {
      write(stored(PAYMENTS, number, "passes"), new Change.MessageRemoved(PAYMENTS, number));
      assertThat(space().compactDeleted(LEAST_BYTES)).isZero();
    }

    assertThat(space().fileBytes()).isEqualTo(fileBytes);
    assertThat(space().bytesOnlyIn(checkpoints)).isZero();
  }

  @Test
  void whatWasTooLittleIsCompactedWhenLessIsTolerated() {
    fillOrders();
    write(new Change.MessagesExpired(ORDERS, ROWS / 2));

    assertThat(space().compactDeleted(BACKLOG_BYTES * 3 / 4)).isZero();
    assertThat(space().compactDeleted(LEAST_BYTES)).isGreaterThan(LEAST_BYTES);
    assertThat(space().compactDeleted(LEAST_BYTES)).isZero();
  }

  @Test
  void aClosedStoreSaysSo() {
    store.close();

    assertThatThrownBy(() -> space().compactDeleted(1)).isInstanceOf(StoreClosed.class);
  }

  private void assertSpaceReturns() {
    space().compactDeleted(LEAST_BYTES);
    assertTimeoutPreemptively(
        Duration.ofMinutes(1),
        () -> {
          while (space().fileBytes() >= BACKLOG_BYTES / 10) {
            Thread.onSpinWait();
          }
        });
    assertThat(space().bytesOnlyIn(checkpoints)).isGreaterThan(BACKLOG_BYTES * 9 / 10);
    checkpoint();
    checkpoint();
    assertThat(space().bytesOnlyIn(checkpoints)).isLessThan(BACKLOG_BYTES / 10);
    assertThat(store.reader().read(EARLIER, 1)).contains(message(1, "before"));
    assertThat(store.reader().read(PAYMENTS, 1)).contains(message(1, "after"));
  }

  private void fillOrders() {
    fill(number -> List.of(stored(ORDERS, number, noise())));
  }

  private void fill(LongFunction<List<Change>> row) {
    LongStream.rangeClosed(1, ROWS).forEach(number -> store.write(at(++index), row.apply(number)));
    checkpoint();
    assertThat(space().compactDeleted(LEAST_BYTES)).isZero();
    assertThat(space().fileBytes()).isGreaterThan(BACKLOG_BYTES);
  }

  private String noise() {
    byte[] bytes = new byte[75_000];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private void write(Change... changes) {
    store.write(at(++index), List.of(changes));
  }

  private Path checkpoint() {
    AppliedIndex entry = at(++index);
    store.checkpoint(checkpoints.place(entry), entry, emptyImage());
    checkpoints.deleteOld();
    return checkpoints.place(entry);
  }

  private StoreSpace space() {
    return store.reader().space();
  }
}
