package io.tern.setup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Installs a conda-forge package that a test needs, once for each machine. */
public final class CondaPackage {
  private static final Path SCRIPT = Checkout.tests("clients", "conda.sh");
  private static final int NO_MICROMAMBA = 3;

  private CondaPackage() {}

  /**
   * Returns the folder of the package, whose programs are in {@code bin}. Skips the calling test if
   * micromamba is not installed.
   *
   * @param spec NAME=VERSION
   */
  public static Path install(String spec) {
    try {
      Process process =
          new ProcessBuilder("sh", SCRIPT.toString(), spec)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      String folder = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int exitCode = process.waitFor();
      assumeTrue(exitCode != NO_MICROMAMBA, "micromamba is needed to install " + spec);
      if (exitCode != 0) {
        throw new IllegalStateException("could not install " + spec + ": exit code " + exitCode);
      }
      return Path.of(folder.strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
