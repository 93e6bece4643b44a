package io.tern.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;

/** One line of the table that {@link PackagesTest} prints. Times are shown, and decide nothing. */
final class Row {
  static final String HEAD =
      "| Package | MB | Install | Start | First message | Upgrade | Remove |";

  private final StringBuilder line = new StringBuilder();

  /** What fills one cell. */
  interface Step {
    void run() throws IOException;
  }

  Row(String file) throws IOException {
    line.append(
        "| %s | %d |".formatted(file, Math.round(Files.size(Dist.folder().resolve(file)) / 1e6)));
  }

  void time(Step step) throws IOException {
    long began = System.nanoTime();
    step.run();
    line.append(String.format(Locale.ROOT, " %.1f s |", (System.nanoTime() - began) / 1e9));
  }

  @Override
  public String toString() {
    return line.toString();
  }
}
