package io.tern.node.access;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What was made of texts that come again and again. When they are too many, all are forgotten. */
final class TextCache<T> {
  private final Map<String, T> byText = new ConcurrentHashMap<>();
  private final AtomicLong characters = new AtomicLong();
  private final int mostCharacters;

  TextCache(int mostCharacters) {
    this.mostCharacters = mostCharacters;
  }

  @Nullable T find(String text) {
    return byText.get(text);
  }

  T keep(String text, T made) {
    if (characters.addAndGet(text.length()) > mostCharacters) {
      byText.clear();
      characters.set(text.length());
    }
    byText.put(text, made);
    return made;
  }

  void clear() {
    byText.clear();
    characters.set(0);
  }
}
