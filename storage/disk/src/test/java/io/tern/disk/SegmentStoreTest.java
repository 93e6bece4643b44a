package io.tern.disk;

import static io.tern.disk.SegmentReplica.bytesOf;
import static io.tern.disk.SegmentReplica.frame;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.state.Bytes;
import io.tern.state.limits.SegmentLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** Reading, damage, repair and deletion of segment files. */
class SegmentStoreTest {
  private static final String NAME = "ab/7/1";
  private static final String PATH = "1/" + NAME;
  private static final SegmentFrame A = frame(1, 100);
  private static final SegmentFrame B = frame(2, 600_000);
  private static final SegmentFrame C = frame(3, 0);
  private static final int END_OF_B = A.bytes() + B.bytes();

  @TempDir Path folder;
  private SegmentReplica replica;

  @BeforeEach
  void open() {
    replica = new SegmentReplica(folder);
  }

  @AfterEach
  void close() {
    replica.close();
  }

  private void appendTwoFrames() {
    replica.apply(rows -> {
      rows.append(NAME, 0, A);
      rows.append(NAME, A.bytes(), B);
    });
  }

  private byte[] read(long offset, int length) {
    return replica.rows().frames(NAME, offset, length).map(Bytes::array).orElseThrow();
  }

  @Test
  void aPartitionWithoutSegmentsHasNoTraceOfThem() throws RocksDBException {
    replica.apply(rows -> rows.deleteSegments("ab/"));
    Path checkpoint = replica.checkpoint();
    replica.reopen();

    assertThat(folder.resolve("segments")).doesNotExist();
    assertThat(ColumnFamiliesTest.families(checkpoint)).doesNotContain("segments");
    assertThat(SegmentRows.of(checkpoint)).isEmpty();
  }

  @Test
  void readsWholeFramesOnly() {
    appendTwoFrames();

    assertThat(read(0, END_OF_B)).isEqualTo(bytesOf(A, B));
    assertThat(read(0, Integer.MAX_VALUE)).isEqualTo(bytesOf(A, B));
    assertThat(read(0, END_OF_B - 1)).isEqualTo(bytesOf(A));
    assertThat(read(0, A.bytes() + 1)).isEqualTo(bytesOf(A));
    assertThat(read(A.bytes(), 1)).isEqualTo(bytesOf(B));
    assertThat(read(END_OF_B, 1)).isEmpty();
    assertThat(replica.store.reader().serviceRows(2).frames(NAME, 0, 1)).isEmpty();
  }

  @Test
  void listingACheckpointChangesNothingInIt() throws IOException {
    appendTwoFrames();
    Path checkpoint = replica.checkpoint();
    List<String> before = CheckpointManifest.namesIn(checkpoint);
    replica.apply(rows -> rows.append(NAME, END_OF_B, C));

    assertThat(SegmentRows.of(checkpoint))
        .containsExactly(Segment.empty(PATH).with(A.header(), 100).with(B.header(), 600_000));
    assertThat(CheckpointManifest.namesIn(checkpoint)).isEqualTo(before);
    CheckpointManifest.read(checkpoint).verify(checkpoint, Long.MAX_VALUE);
  }

  @Test
  void aWrongByteFailsOnlyItsFrameAndIsRememberedUntilTheRepair() throws IOException {
    appendTwoFrames();
    replica.checkpoint();
    byte[] altered = bytesOf(A, B);
    altered[A.bytes() + 1_000] ^= 1;
    Files.write(replica.file(NAME), altered);
    List<RuntimeException> fatal = new ArrayList<>();
    ServiceRows watched = replica.store.reader().telling(fatal::add).serviceRows(1);

    assertThatThrownBy(() -> watched.frames(NAME, 0, END_OF_B))
        .isInstanceOfSatisfying(
            SegmentDamaged.class, damage -> assertThat(damage.offset()).isEqualTo(A.bytes()));
    assertThat(fatal).isEmpty();
    assertThat(read(0, A.bytes())).isEqualTo(bytesOf(A));
    replica.reopen();
    assertThat(replica.segments().damaged()).containsExactly(PATH);

    replica.segments().repair(PATH, A.bytes(), ByteBuffer.wrap(bytesOf(B, C)));
    assertThat(replica.segments().verify(PATH, _ -> {})).isEmpty();
    assertThat(replica.file(NAME)).hasBinaryContent(bytesOf(A, B));
    replica.reopen();
    assertThat(replica.segments().damaged()).isEmpty();
  }

  @Test
  void everyWrongOrMissingByteOfSmallFramesIsFoundAndEveryRangeEndsWithAFrame() throws IOException {
    replica.apply(rows -> {
      rows.append(NAME, 0, C);
      rows.append(NAME, C.bytes(), A);
    });
    byte[] sound = bytesOf(C, A);
    for (int length = 1; length < sound.length; length++) {
      assertThat(read(0, length)).isEqualTo(bytesOf(C));
    }
    for (int at = 0; at < sound.length; at++) {
      byte[] altered = sound.clone();
      altered[at] ^= 1;
      Files.write(replica.file(NAME), altered);
      assertThatThrownBy(() -> read(0, sound.length)).hasMessageContaining("wrong checksum");
      Files.write(replica.file(NAME), Arrays.copyOf(sound, at));
      assertThatThrownBy(() -> read(0, sound.length)).hasMessageContaining("only " + at + " bytes");
    }
  }

  @Test
  void appendingGoesOnAfterAShortFileWhoseGapIsNeverServed() throws IOException {
    appendTwoFrames();
    replica.checkpoint();
    Files.write(replica.file(NAME), Arrays.copyOf(bytesOf(A, B), A.bytes()));
    replica.reopen();
    assertThat(replica.segments().damaged()).containsExactly(PATH);

    replica.apply(rows -> rows.append(NAME, END_OF_B, C));

    assertThat(read(END_OF_B, C.bytes())).isEqualTo(bytesOf(C));
    assertThatThrownBy(() -> read(A.bytes(), B.bytes())).isInstanceOf(SegmentDamaged.class);
  }

  @Test
  void aFileThatVanishesWhileItIsOpenIsReportedByTheCheckpointAndRepaired() throws IOException {
    appendTwoFrames();
    Files.delete(replica.file(NAME));
    replica.checkpoint();
    assertThat(replica.segments().damaged()).containsExactly(PATH);

    replica.segments().repair(PATH, 0, ByteBuffer.wrap(bytesOf(A, B)));
    replica.apply(rows -> rows.append(NAME, END_OF_B, C));

    assertThat(replica.segments().verify(PATH, _ -> {})).isEmpty();
    assertThat(replica.segments().damaged()).isEmpty();
  }

  @Test
  void aSyncThatMeetsTheRemovalOfItsReplicaIsNoFailure() throws IOException {
    appendTwoFrames();
    replica.store.close();
    Folders.delete(folder.resolve("segments"));

    replica.segments().syncIfMoreThan(0);

    assertThat(replica.segments().damaged()).isEmpty();
  }

  @Test
  void validFramesOfAnotherSegmentFailTheDigest() throws IOException {
    replica.apply(rows -> rows.append(NAME, 0, A));
    Files.write(replica.file(NAME), bytesOf(frame(9, 100)));

    assertThat(replica.segments().verify(PATH, _ -> {})).isPresent();
    assertThat(replica.segments().damaged()).containsExactly(PATH);
    replica.apply(rows -> rows.deleteSegment(NAME));
    assertThat(replica.segments().damaged()).isEmpty();
  }

  @Test
  void aDeletedSegmentsFileStaysUntilNoCheckpointListsIt() {
    appendTwoFrames();
    replica.apply(rows -> rows.append("ab/70/1", 0, A));
    replica.checkpoint();
    replica.apply(rows -> rows.deleteSegments("ab/7/"));
    assertThat(replica.rows().frames(NAME, 0, A.bytes())).isEmpty();
    replica.checkpoint();
    replica.reopen();
    replica.deleteUnused();
    assertThat(replica.file(NAME)).exists();
    assertThat(replica.segments().unusedBytes()).isEqualTo(END_OF_B);

    replica.checkpoint();
    replica.deleteUnused();

    assertThat(replica.file("ab/7")).doesNotExist();
    assertThat(replica.segments().unusedBytes()).isZero();
    assertThat(replica.segments().bytes()).isEqualTo(A.bytes());
  }

  @Test
  void theScrubFindsDamageOnceADayAndResumesAfterARestart() throws IOException {
    long day = SegmentLimits.SCRUB_PAUSE_MILLIS;
    replica.apply(rows -> {
      rows.append("aa/1", 0, C);
      rows.append(NAME, 0, A);
    });
    replica.checkpoint();
    Files.write(replica.file(NAME), new byte[A.bytes()]);
    List<Long> read = new ArrayList<>();

    assertThat(scrub(day, read)).isFalse();
    assertThat(scrub(2 * day, read)).isTrue();
    replica.reopen();
    replica.deleteUnused();
    assertThat(replica.segments().damaged()).isEmpty();
    assertThat(scrub(2 * day, read)).isTrue();

    assertThat(replica.segments().damaged()).containsExactly(PATH);
    assertThat(scrub(2 * day, read)).isFalse();
    assertThat(scrub(3 * day - 1, read)).isFalse();
    assertThat(read).containsExactly((long) C.bytes());
    assertThat(scrub(3 * day, read)).isTrue();
  }

  private boolean scrub(long nowMillis, List<Long> read) {
    return new SegmentScrub(replica.segments()).verifyNext(nowMillis, read::add);
  }

  @Test
  void namesThatCouldLeaveTheFolderAreRejectedWhileDeciding() {
    ServiceRows.Writer rows = new ServiceRows.Writer(new ArrayList<>());
    for (String name : List.of("", "../x", "/x", "a//b", "a/", "a.b", "x".repeat(200))) {
      assertThatThrownBy(() -> rows.append(name, 0, A))
          .isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(() -> rows.deleteSegments("ab")).hasMessageContaining("slash");
  }

  @Test
  void anAppendAtTheWrongPlaceStopsTheReplica() {
    appendTwoFrames();

    assertThatThrownBy(() -> replica.apply(rows -> rows.append(NAME, 0, C)))
        .hasMessageContaining("Cannot append at 0");
    assertThat(replica.file(NAME)).hasBinaryContent(bytesOf(A, B));
  }
}
