package io.tern.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Which Tern this is, for the command's --version and for clients that ask. */
public final class Version {
  public static final String NUMBER = read();

  private Version() {}

  /** The build writes the property "revision" of the root POM into this file. */
  private static String read() {
    try (InputStream file =
        Objects.requireNonNull(Version.class.getResourceAsStream("version.txt"))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
