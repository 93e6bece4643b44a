package io.tern.runner;

import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A test class, with the tags that its source has on the class or on any method. */
public record TestClass(String name, Set<String> tags) {
  private static final Pattern TAG = Pattern.compile("(?m)^ *@(?:[\\w.]+\\.)?Tag\\(\"?(.*?)\"?\\)");

  static TestClass of(Path file, String source) {
    return new TestClass(file.toString().replace(".java", "").replace('/', '.'), tagsIn(source));
  }

  public static Set<String> tagsIn(String source) {
    return TAG.matcher(source).results().map(tag -> tag.group(1)).collect(Collectors.toSet());
  }
}
