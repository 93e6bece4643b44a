package io.tern.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The files through which the runner and its workers share the state of one test class. */
record ClassFiles(Path folder, String className) {
  /** Exists until a worker claims the class by deleting it. */
  Path waiting() {
    return folder.resolve(className + ".waiting");
  }

  Path output() {
    return folder.resolve(className + ".log");
  }

  void enqueue() throws IOException {
    Files.createDirectories(folder);
    Files.deleteIfExists(resultFile());
    Files.writeString(waiting(), "");
  }

  /** A class without a result has failed. */
  ClassResult result() {
    return Files.exists(resultFile())
        ? ClassResult.parse(TextFiles.read(resultFile()))
        : new ClassResult(
            "", 0, 0, 0, List.of("its JVM ended without a result; see " + folder), List.of());
  }

  void save(ClassResult result) throws IOException {
    Path partial =
        Files.write(folder.resolve(className + ".partial"), result.text().getBytes(UTF_8));
    Files.move(partial, resultFile(), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path resultFile() {
    return folder.resolve(className + ".result");
  }
}
