package io.tern.disk;

import static io.tern.disk.Samples.ORDERS;
import static io.tern.disk.Samples.at;
import static io.tern.disk.Samples.emptyImage;
import static io.tern.disk.Samples.stored;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache of a real database grows with what is read, up to its limit. */
class RocksCacheTest {
  private static final RocksBudget SMALLEST = RocksBudget.beside(0);
  private static final String BODY = "x".repeat(20_000);

  @Test
  void readingTwiceItsSizeFillsItToItsLimit(@TempDir Path folder) {
    try (RocksSettings settings = new RocksSettings(SMALLEST);
        PartitionStore store = PartitionStore.open(folder.resolve("live"), null, settings)) {
      long limitBytes = settings.cacheLimitBytes();
      long rows = 2 * limitBytes / BODY.length();
      assertThat(settings.cacheBytes()).isLessThan(limitBytes / 10);
      for (long number = 1; number <= rows; number++) {
        store.write(at(number), List.of(stored(ORDERS, number, BODY)));
      }
      store.checkpoint(folder.resolve("checkpoint"), at(rows + 1), emptyImage());

      for (long number = 1; number <= rows; number++) {
        assertThat(store.reader().read(ORDERS, List.of(number))).hasSize(1);
      }

      assertThat(settings.cacheBytes()).isBetween(limitBytes * 9 / 10, limitBytes);
    }
  }

  @Test
  void aScrapeAfterClosingReadsZero() {
    RocksSettings settings = new RocksSettings(SMALLEST);
    settings.close();

    assertThat(settings.cacheBytes()).isZero();
  }
}
