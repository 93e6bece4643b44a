package io.tern.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The JDK for programs of users that do not run on Java 25, or must not need it. */
public final class Java17 {
  private Java17() {}

  /** Its home, as GitHub's runners name it or as Debian installs it. */
  public static Optional<Path> home() throws IOException {
    String named = System.getenv("JAVA_HOME_17_X64");
    if (named != null) {
      return Optional.of(Path.of(named));
    }
    Path installed = Path.of("/usr/lib/jvm");
    if (!Files.isDirectory(installed)) {
      return Optional.empty();
    }
    try (Stream<Path> homes = Files.list(installed)) {
      return homes
          .filter(home -> home.getFileName().toString().contains("-17-"))
          .filter(home -> Files.isExecutable(home.resolve("bin/javac")))
          .sorted()
          .findFirst();
    }
  }
}
