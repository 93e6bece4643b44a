package io.tern.topics.filter;

import java.util.TreeSet;

/**
 * The paths that policies test, and all that lead to them. It keeps no copy of a path's prefixes.
 */
final class WantedPaths {
  private final TreeSet<String> paths = new TreeSet<>();

  void add(FieldTest test) {
    paths.add(test.path());
  }

  /** Whether a value at this path, or below it, can make a difference. */
  boolean contains(String path) {
    String next = paths.ceiling(path);
    return next != null
        && next.startsWith(path)
        && (next.length() == path.length()
            || !paths.subSet(path + '.', path + (char) ('.' + 1)).isEmpty());
  }
}
