package io.tern.state.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.property.Input;
import io.tern.property.Property;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/** The map and the set against those of the JDK, with a cache that keeps nothing. */
class PagedMapTest {
  @Property(tries = 40)
  void theyBehaveLikeATreeMapAndLeaveNoRow(Input in) {
    Random random = new Random(in.seed());
    MapRows rows = new MapRows();
    IndexCache cache = rows.cache(0);
    RowSpace space = new RowSpace(cache, 1, 'm');
    PagedMap<String> map = new PagedMap<>(space, PageFormat.NAMES);
    NumberSet set = new NumberSet(space);
    TreeMap<Long, String> expected = new TreeMap<>();
    int range = 1 + random.nextInt(400);
    for (int step = 0; step < 1_000; step++) {
      long key = random.nextLong(-range, range);
      int choice = random.nextInt(200);
      if (choice == 0) {
        map.removeUpTo(key);
        set.removeUpTo(key);
        expected.headMap(key, true).clear();
      } else if (choice < 80) {
        map.remove(key);
        set.remove(key);
        expected.remove(key);
      } else {
        map.put(key, "é" + step % 3);
        set.add(key);
        expected.put(key, "é" + step % 3);
      }
      cache.trim();
      assertThat(map.get(key + 1)).isEqualTo(expected.get(key + 1));
      assertThat(map.firstKey())
          .isEqualTo(expected.isEmpty() ? Long.MAX_VALUE : expected.firstKey());
      assertThat(set.above(key))
          .isEqualTo(Objects.requireNonNullElse(expected.higherKey(key), Long.MAX_VALUE));
    }
    assertThat(map.list(PagedMap.Entry::value)).containsExactlyElementsOf(expected.values());
    assertThat(set.stream()).containsExactlyElementsOf(expected.keySet());
    map.removeUpTo(range);
    set.removeUpTo(range);
    assertThat(rows.content()).isEmpty();
    assertThat(cache.bytes()).isZero();
  }
}
