package io.tern.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The JDK for programs of users that do not run on Java 25, or must not need it. */
public final class Java17 {
  private Java17() {}

  /** The machine's own, or else one from conda-forge. */
  public static Path home() throws IOException {
    return installed().orElseGet(() -> CondaPackage.install("openjdk=17").resolve("lib/jvm"));
  }

  /** As GitHub's runners name it, or as Debian installs it. */
  private static Optional<Path> installed() throws IOException {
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
