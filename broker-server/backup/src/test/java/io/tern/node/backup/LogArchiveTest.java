package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.tern.node.raft.MachineFactory;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogHeartbeat;
import io.tern.proto.cluster.LogSlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The objects of an archive of two partitions: object n has entry n of each, and the mark n s. */
class LogArchiveTest {
  /** The second object as the first version wrote it. It is never rewritten. */
  private static final String GOLDEN =
      "dGVybi1sb2cgMQotVytQCh8wMDAwMDAwMDAyLTE5NzAwMTAxVDAwMDAwMi4wMDBaEh8wMDAwMDAwMDAxLTE5NzAwMTAxVDAwMDAwMS4wMDBaGgICAiIdEAIaCQgBEgVlbnRyeSIOCNAPEQIAAAAAAAAAGAEiHwgBEAIaCQgBEgVlbnRyeSIOCNAPEQIAAAAAAAAAGAE=";

  private final Path folder;
  private final BackupStore place;
  private final LogArchive archive;
  private final LogWriter writer;

  LogArchiveTest(@TempDir Path folder) {
    this.folder = folder;
    this.place = new FolderBackupStore(folder);
    this.archive = new LogArchive(place);
    this.writer = LogWriter.begin(archive, "", 2);
  }

  private static LogBatch batch(int partition, long index, long markSeconds, int dataPartitions) {
    return LogBatch.newBuilder()
        .setPartition(partition)
        .setFirstIndex(index)
        .addEntries(LogSlot.newBuilder().setTerm(1).setData(ByteString.copyFromUtf8("entry")))
        .setHeartbeat(
            LogHeartbeat.newBuilder()
                .setMarkMillis(1_000 * markSeconds)
                .setHash(index)
                .setDataPartitions(dataPartitions))
        .build();
  }

  private static void write(LogWriter into, int first, int last) throws IOException {
    for (int number = first; number <= last; number++) {
      into.add(batch(0, number, number, 1));
      into.add(batch(1, number, number, 1));
      into.write();
    }
  }

  private BackupManifest backUp(long markSeconds, long index) throws IOException {
    BackupManifest manifest =
        BackupManifest.newBuilder()
            .setMarkMillis(1_000 * markSeconds)
            .addPartitions(BackupCheckpoint.newBuilder().setIndex(index))
            .addPartitions(BackupCheckpoint.newBuilder().setPartition(1).setIndex(index))
            .build();
    ManifestFile.write(new BackupSet(place).next(manifest.getMarkMillis()).store(), manifest);
    return manifest;
  }

  private Path object(int number) {
    return folder
        .resolve("log/19700101T000001.000Z")
        .resolve(new LogRun.Name(number, 1_000L * number).text());
  }

  private void verify() throws IOException {
    archive.windows().getLast().verify();
  }

  @Test
  void theFormatStays() throws IOException {
    write(writer, 1, 2);
    assertThat(object(2)).hasFileName("0000000002-19700101T000002.000Z");
    assertThat(Base64.getEncoder().encodeToString(Files.readAllBytes(object(2)))).isEqualTo(GOLDEN);
  }

  @Test
  void everyAlteredByteAndEveryShorterFileIsFound() {
    byte[] file = Base64.getDecoder().decode(GOLDEN);
    assertThat(LogObjectFile.decode(file)).isPresent();
    for (int i = 0; i < file.length; i++) {
      byte[] altered = file.clone();
      altered[i] ^= 1;
      assertThat(LogObjectFile.decode(altered)).isEmpty();
      assertThat(LogObjectFile.decode(Arrays.copyOf(file, i))).isEmpty();
    }
  }

  @Test
  void anObjectThatIsMissingOrMisplacedIsNamed() throws IOException {
    write(writer, 1, 7);
    backUp(2, 1);
    verify();
    Files.copy(object(4), object(5), StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(this::verify)
        .hasMessageEndingWith(object(5) + " does not match its checksum or its name");
    Files.delete(object(5));
    assertThatThrownBy(this::verify).hasMessageEndingWith(object(5) + " is missing");
    Files.delete(object(4));
    assertThatThrownBy(this::verify)
        .hasMessageEndingWith(object(5) + " and 1 more before it are missing");
    Files.delete(object(1));
    Files.delete(object(2));
    assertThatThrownBy(this::verify).hasMessageEndingWith(object(2) + " is missing");
  }

  @Test
  void pruningGoesByIndexesAndNotByClocks() throws IOException {
    write(writer, 1, 7);
    archive.prune(backUp(6, 3), List.of());
    assertThat(archive.run(1_000).list())
        .extracting(LogRun.Name::number)
        .containsExactly(4L, 5L, 6L, 7L);
    verify();
    archive.prune(backUp(60, 50), List.of());
    assertThat(archive.run(1_000).list()).extracting(LogRun.Name::number).containsExactly(7L);
  }

  @Test
  void aRunGoesWhenTheOldestBackupBelongsToALaterOne() throws IOException {
    write(writer, 1, 3);
    write(LogWriter.begin(archive, "", 2), 10, 12);
    archive.prune(backUp(2, 2), List.of());
    assertThat(object(3)).exists();
    archive.prune(backUp(11, 11), List.of());
    assertThat(folder.resolve("log").toFile().list()).containsExactly("19700101T000010.000Z");
  }

  @Test
  void aTimeInAGapOrAfterTheEndIsRefused() throws IOException {
    write(writer, 1, 3);
    backUp(2, 2);
    write(LogWriter.begin(archive, "", 2), 10, 12);
    backUp(11, 11);
    for (long millis : new long[] {1_999, 3_001, 10_999, 12_001}) {
      assertThatThrownBy(() -> PointInTime.find(place, millis, MachineFactory::real))
          .hasMessageContaining(
              "it covers 1970-01-01T00:00:02Z to 1970-01-01T00:00:03Z and 1970-01-01T00:00:11Z to"
                  + " 1970-01-01T00:00:12Z");
    }
  }

  @Test
  void theNewestBackupThatIsSafelyEarlierIsTheBase() throws IOException {
    write(writer, 1, 60);
    backUp(2, 2);
    backUp(10, 10);
    backUp(30, 30);
    assertThat(markOfBase(49)).isEqualTo(2_000);
    assertThat(markOfBase(50)).isEqualTo(10_000);
  }

  private long markOfBase(long seconds) throws IOException {
    return ManifestFile.read(
            PointInTime.find(place, 1_000 * seconds, MachineFactory::real).backup())
        .getMarkMillis();
  }

  @Test
  void theMarkWaitsForAPartitionThatWasAddedAlsoAfterARestart() throws IOException {
    write(writer, 1, 1);
    writer.add(batch(0, 2, 2, 2));
    writer.add(batch(1, 2, 2, 2));
    assertThat(writer.hasAdvanced()).isFalse();
    writer.write();

    LogRun run = writer.run().orElseThrow();
    LogWriter resumed = LogWriter.resume(archive, "", run, run.list().getLast());
    assertThat(resumed.firstIndexes()).containsExactly(3L, 3L, 0L);
    assertThat(resumed.hasAdvanced()).isFalse();
    resumed.add(batch(2, 0, 2, 2));
    assertThat(resumed.hasAdvanced()).isTrue();
  }

  @Test
  void aStrayRunOfAnOlderVersionDoesNotCostTheLiveOne() throws IOException {
    write(writer, 1, 9);
    write(LogWriter.begin(archive, "", 2), 3, 4);
    archive.prune(backUp(6, 6), List.of());
    verify();
    archive.prune(backUp(10, 10), List.of(archive.run(1_000).name()));
    assertThat(object(9)).as("the end of a run that is behind").exists();
  }

  @Test
  void aRunIsNeitherPairedWithNorPrunedByTheBackupOfAnotherCluster() throws IOException {
    write(LogWriter.begin(archive, "a", 2), 1, 7);
    BackupManifest other = backUp(5, 5).toBuilder().setClusterId("b").build();
    BackupStore backup = BackupSet.resolve(place, Long.MAX_VALUE);
    ManifestFile.write(backup, other);
    archive.prune(other, List.of());
    assertThat(archive.windows()).isEmpty();
    assertThat(Files.readAllBytes(object(1))).endsWith(0x2a, 1, 'a');
    assertThat(Files.readString(Path.of(backup.show(ManifestFile.NAME))))
        .startsWith("tern-backup 1 ")
        .contains("\n# Cluster b\n")
        .doesNotContain("cluster_id");
  }
}
