package io.tern.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.stream.Stream;

/** Folders that servers of a test leave behind. */
public final class FileTrees {
  private FileTrees() {}

  /** By du, which counts a file with several hard links once. */
  static long usedKibibytes(Path tree) {
    ProcessBuilder du =
        new ProcessBuilder("du", "-sk", tree.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (var output = du.start().getInputStream()) {
      return Long.parseLong(new String(output.readAllBytes(), UTF_8).split("\\s", 2)[0]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Copies it with all that is in it, over files of the same names. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  /** Deletes it with all that is in it; nothing where there is none. */
  public static void delete(Path tree) {
    if (!Files.exists(tree)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(tree)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
