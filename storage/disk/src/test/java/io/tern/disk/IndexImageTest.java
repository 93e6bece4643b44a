package io.tern.disk;

import static io.tern.disk.Samples.ORDERS;
import static io.tern.disk.Samples.PAYMENTS;
import static io.tern.disk.Samples.SETTINGS;
import static io.tern.disk.Samples.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.state.Bytes;
import io.tern.state.CatalogueImage;
import io.tern.state.Change;
import io.tern.state.EntryTime;
import io.tern.state.MachineImage;
import io.tern.state.MoveTarget;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueName;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.CrossingImage;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.index.IndexHead;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.MoveTask;
import io.tern.state.queue.QueueImage;
import io.tern.state.topic.TopicsImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An image goes into a checkpoint and comes back the same. */
class IndexImageTest {
  private static final PartitionId DESTINATION = new PartitionId(4);

  @TempDir Path folder;
  private final RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
  private final List<PartitionStore> opened = new ArrayList<>();

  @AfterEach
  void end() {
    opened.forEach(PartitionStore::close);
    settings.close();
  }

  private MachineImage throughACheckpoint(MachineImage image, List<Change> rows) {
    PartitionStore store = PartitionStore.open(folder.resolve("live"), null, settings);
    opened.add(store);
    store.write(at(1), rows);
    store.checkpoint(folder.resolve("c"), at(1), image);
    store.close();
    PartitionStore again =
        PartitionStore.open(folder.resolve("live"), folder.resolve("c"), settings);
    opened.add(again);
    return again.image().orElseThrow();
  }

  @Test
  void queuesComeBackWithTheirHeadsAndTasks() {
    MoveTarget target = new MoveTarget(PAYMENTS, DESTINATION, Samples.NAME);
    QueueImage queue =
        new QueueImage(
            ORDERS,
            Long.MAX_VALUE,
            new QueueSettings(
                Samples.NAME,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                0,
                false,
                new QueueSettings.Redrive(target, Integer.MAX_VALUE)),
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(
                new MoveTask("second", target, 500, MoveTask.Status.RUNNING, 1, 2, 3, 4, ""),
                new MoveTask(
                    "t", null, -1, MoveTask.Status.FAILED, Long.MAX_VALUE, -5, -6, -7, "why")),
            new IndexHead(Samples.text("roots"), true, Long.MAX_VALUE));
    PartitionImage image = Samples.image(queue, Samples.queueImage(PAYMENTS, 1_000_000));

    assertThat(throughACheckpoint(image, List.of())).isEqualTo(image);
  }

  @Test
  void anImageThatListsItsMessagesIsNotWrittenWithoutThem() {
    PartitionImage image = Samples.image(Samples.listedImage(ORDERS, 3));

    assertThatThrownBy(() -> throughACheckpoint(image, List.of()))
        .hasMessageContaining("is not in rows");
  }

  @Test
  void theCatalogueComesBackWithItsDefinitionsAndOutboxes() {
    Crossing crossing = new Crossing.InstallQueue(ORDERS, 2, SETTINGS);
    List<CatalogueImage.Deletion> deletions = new ArrayList<>();
    for (int i = 0; i < IndexImage.CHUNK_DELETIONS + 5; i++) {
      deletions.add(new CatalogueImage.Deletion(new QueueName("1", "gone" + i), i));
    }
    CatalogueImage image =
        new CatalogueImage(
            new EntryTime(1, 2),
            3,
            4,
            Bytes.of(new byte[] {1, 2}),
            6,
            20,
            List.of(Samples.definition(4, "a"), Samples.definition(5, "b")),
            deletions,
            new CrossingImage(
                List.of(
                    new CrossingImage.OutboxImage(
                        DESTINATION, 12, List.of(new OutboxEntry(12, crossing))),
                    new CrossingImage.OutboxImage(new PartitionId(5), 3, List.of())),
                List.of(new CrossingImage.InboxMark(new PartitionId(1), 8))));
    List<Change> rows =
        List.of(
            new Change.QueueDefined(Samples.definition(4, "a")),
            new Change.QueueDefined(Samples.definition(5, "b")),
            new Change.QueueDefined(Samples.definition(6, "c")),
            new Change.QueueUndefined(Samples.definition(6, "c").queue(), new QueueName("", ""), 1),
            new Change.OutboxAppended(DESTINATION, 11, crossing),
            new Change.OutboxAppended(DESTINATION, 12, crossing),
            new Change.OutboxSettled(DESTINATION, 11));

    assertThat(throughACheckpoint(image, rows)).isEqualTo(image);
  }

  @Test
  void anImageThatDoesNotFitItsRowsIsRefused() {
    CrossingImage promised =
        new CrossingImage(
            List.of(
                new CrossingImage.OutboxImage(
                    DESTINATION, 1, List.of(new OutboxEntry(1, new Crossing.RemoveQueue(ORDERS))))),
            List.of());
    PartitionImage image =
        new PartitionImage(EntryTime.ZERO, 0, 0, List.of(), TopicsImage.EMPTY, promised);

    assertThatThrownBy(() -> throughACheckpoint(image, List.of()))
        .isInstanceOf(UnreadableBytes.class)
        .hasMessageContaining("outbox rows");
  }
}
