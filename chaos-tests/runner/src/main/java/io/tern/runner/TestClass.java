package io.tern.runner;

import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A test class, with the tags that its source has on the class or on any method, and the names of
 * its methods.
 */
public record TestClass(String name, Set<String> tags, Set<String> methods) {
  private static final Pattern METHOD = Pattern.compile("(?:void|>)\\s+(\\w+)\\(");
  private static final Pattern TAG = Pattern.compile("(?m)^ *@(?:[\\w.]+\\.)?Tag\\(\"?(.*?)\"?\\)");

  static TestClass of(Path file, String source) {
    return new TestClass(
        file.toString().replace(".java", "").replace('/', '.'),
        tagsIn(source),
        found(METHOD, source));
  }

  public static Set<String> tagsIn(String source) {
    return found(TAG, source);
  }

  private static Set<String> found(Pattern pattern, String source) {
    return pattern
        .matcher(source)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toSet());
  }
}
