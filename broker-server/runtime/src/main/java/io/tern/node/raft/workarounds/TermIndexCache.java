package io.tern.node.raft.workarounds;

import java.lang.reflect.Field;
import java.util.Map;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Works around a memory leak in Ratis 3.3.0, which interns log positions in one weak map for each
 * term. A map drops collected entries only while it is used, so that of an ended term keeps them
 * forever. Positions are compared by value, so the cache can be cleared at any time.
 */
public final class TermIndexCache {
  private static final Map<?, ?> BY_TERM = find();

  private TermIndexCache() {}

  public static void clear() {
    BY_TERM.clear();
  }

  private static Map<?, ?> find() {
    try {
      Field cacheField = TermIndex.Impl.class.getDeclaredField("CACHE");
      cacheField.setAccessible(true);
      Object cache = cacheField.get(null);
      Field mapField = cache.getClass().getDeclaredField("map");
      mapField.setAccessible(true);
      return (Map<?, ?>) mapField.get(cache);
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException(
          "Cannot access the cache of log positions in this version of Ratis", changed);
    }
  }
}
