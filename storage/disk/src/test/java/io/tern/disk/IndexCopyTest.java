package io.tern.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.MachineImage;
import io.tern.state.PartitionImage;
import io.tern.state.partition.PartitionMachine;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy of an index has every row of the checkpoint, however long its key is. */
class IndexCopyTest {
  @Test
  void keysThatDifferOnlyAtTheirEndStayApart(@TempDir Path folder) {
    List<byte[]> keys =
        List.of(("k".repeat(200) + 1).getBytes(UTF_8), ("k".repeat(200) + 2).getBytes(UTF_8));
    Path checkpoint = folder.resolve("checkpoint");
    try (RocksSettings rocks = new RocksSettings(RocksBudget.SMALL);
        PartitionStore original = PartitionStore.open(folder.resolve("original"), null, rocks);
        PartitionStore copy = PartitionStore.open(folder.resolve("copy"), null, rocks)) {
      keys.forEach(key -> original.index().put(key, key));
      original.checkpoint(checkpoint, new AppliedIndex(1, 1), PartitionMachine.empty().image());
      Class<? extends MachineImage> kind =
          IndexCopy.load(
              checkpoint, folder.resolve("scratch"), copy.index(), rocks, MachineImage::getClass);
      assertThat(kind).isEqualTo(PartitionImage.class);
      keys.forEach(key -> assertThat(copy.index().get(key)).isEqualTo(key));
      assertThat(folder.resolve("scratch")).doesNotExist();
    }
  }
}
