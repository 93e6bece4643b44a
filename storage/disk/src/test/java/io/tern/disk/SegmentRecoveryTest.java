package io.tern.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random edits, checkpoints and crashes leave the files exactly as a model has them. */
class SegmentRecoveryTest {
  private static final int STEPS = 150;
  private static final int STREAMS = 2;
  private static final int SHARDS = 3;

  @TempDir Path folder;
  private final Map<String, byte[]> model = new TreeMap<>();
  private final Map<String, String> openSegments = new HashMap<>();
  private final Map<Path, Map<String, byte[]>> atCheckpoint = new HashMap<>();
  private long number;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void filesEqualTheModel(long seed) throws IOException {
    Random random = new Random(seed);
    try (SegmentReplica replica = new SegmentReplica(folder)) {
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(25)) {
          case 0, 1 -> atCheckpoint.put(replica.checkpoint(), Map.copyOf(model));
          case 2 -> crash(replica, random);
          case 3, 4, 5 -> replica.deleteUnused();
          case 6 -> replica.store.prepareCheckpoint();
          default ->
              replica.apply(
                  rows -> random.ints(3, 0, 20).forEach(kind -> edit(rows, kind, random)));
        }
      }
      crash(replica, random);
      replica.checkpoint();
      Path last = replica.checkpoint();
      replica.deleteUnused();
      assertThat(replica.files()).containsExactlyInAnyOrderElementsOf(model.keySet());
      assertThat(SegmentRows.of(last)).isEqualTo(replica.segments().list("", Integer.MAX_VALUE));
    }
  }

  private void edit(ServiceRows.Writer rows, int kind, Random random) {
    String stream = "s" + random.nextInt(STREAMS) + "/";
    String shard = stream + random.nextInt(SHARDS) + "/";
    String name = openSegments.computeIfAbsent(shard, _ -> shard + ++number);
    if (kind < 3) {
      rows.closeSegment(name);
      openSegments.remove(shard);
    } else if (kind == 3 && !model.isEmpty()) {
      String any = List.copyOf(model.keySet()).get(random.nextInt(model.size()));
      rows.deleteSegment(any);
      model.remove(any);
      openSegments.values().remove(any);
    } else if (kind == 4 && random.nextInt(3) == 0) {
      String below = random.nextBoolean() ? stream : shard;
      rows.deleteSegments(below);
      model.keySet().removeIf(each -> each.startsWith(below));
      openSegments.keySet().removeIf(each -> each.startsWith(below));
    } else {
      byte[] before = model.getOrDefault(name, new byte[0]);
      SegmentFrame frame = SegmentReplica.frame(++number, random.nextInt(2_000));
      rows.append(name, before.length, frame);
      ByteBuffer after = ByteBuffer.allocate(before.length + frame.bytes());
      model.put(name, after.put(before).put(SegmentReplica.bytesOf(frame)).array());
    }
  }

  /** Loses or tears what no checkpoint made durable, and sometimes the newest checkpoint too. */
  private void crash(SegmentReplica replica, Random random) throws IOException {
    replica.store.close();
    Map<String, byte[]> durable = newest(replica);
    for (String name : replica.files()) {
      byte[] bytes = Files.readAllBytes(replica.file(name));
      int safe = durable.containsKey(name) ? durable.get(name).length : 0;
      if (atCheckpoint.values().stream().noneMatch(kept -> kept.containsKey(name))
          && random.nextBoolean()) {
        Files.delete(replica.file(name));
      } else if (bytes.length > safe && !onlyAnOlderCheckpointHas(name, durable)) {
        bytes[random.nextInt(safe, bytes.length)] ^= 1;
        Files.write(
            replica.file(name), Arrays.copyOf(bytes, random.nextInt(safe, bytes.length + 50)));
      }
    }
    if (!durable.isEmpty() && random.nextInt(3) == 0) {
      Folders.delete(replica.checkpoints.newest().orElseThrow().directory());
    }
    replica.reopen();
    assertFilesAre(newest(replica), replica);
    replica.replay();
    assertFilesAre(model, replica);
  }

  private boolean onlyAnOlderCheckpointHas(String name, Map<String, byte[]> newest) {
    return !newest.containsKey(name)
        && atCheckpoint.values().stream().anyMatch(kept -> kept.containsKey(name));
  }

  private Map<String, byte[]> newest(SegmentReplica replica) {
    return replica
        .checkpoints
        .newest()
        .map(kept -> atCheckpoint.get(kept.directory()))
        .orElse(Map.of());
  }

  private static void assertFilesAre(Map<String, byte[]> expected, SegmentReplica replica) {
    SegmentStore segments = replica.segments();
    assertThat(segments.damaged()).isEmpty();
    assertThat(segments.count()).isEqualTo(expected.size());
    assertThat(segments.bytes())
        .isEqualTo(expected.values().stream().mapToLong(bytes -> bytes.length).sum());
    expected.forEach((name, bytes) -> {
      assertThat(replica.file(name)).hasBinaryContent(bytes);
      assertThat(replica.rows().frames(name, 0, bytes.length)).contains(Bytes.of(bytes));
      assertThat(segments.verify("1/" + name, _ -> {})).isEmpty();
    });
  }
}
