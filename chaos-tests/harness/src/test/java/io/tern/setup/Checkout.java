package io.tern.setup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Absolute paths in this checkout, so that system tests run from any working directory. */
public final class Checkout {
  public static final Path ROOT = findRoot();

  static {
    // Tests write their logs there, and an IDE does not create it.
    try {
      Files.createDirectories(tests("target"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Checkout() {}

  /** A path below the root. */
  public static Path file(String... names) {
    return Path.of(ROOT.toString(), names);
  }

  /** A path below {@code chaos-tests}, whose clients, caches and logs all system tests share. */
  public static Path tests(String... names) {
    return Path.of(file("chaos-tests").toString(), names);
  }

  /** The working directory decides only if this class comes from a Maven repository. */
  private static Path findRoot() {
    String location = Checkout.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return Stream.of(Path.of(URI.create(location)), Path.of("").toAbsolutePath())
        .flatMap(start -> Stream.iterate(start.normalize(), Objects::nonNull, Path::getParent))
        .filter(folder -> Files.exists(folder.resolve("chaos-tests/harness/pom.xml")))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("Run this test inside a checkout of Tern."));
  }
}
