package io.tern.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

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

  /** JUnit names its XML report after the engine, so each class needs a folder. */
  Path xmlFolder() {
    return folder.resolve(className);
  }

  /** Whether the last run had the same methods and options. */
  boolean wasAsked(String request) {
    return Files.exists(requestFile()) && TextFiles.read(requestFile()).equals(request);
  }

  void enqueue(String request) throws IOException {
    Files.createDirectories(folder);
    Files.deleteIfExists(resultFile());
    Files.deleteIfExists(xmlFolder().resolve("TEST-junit-jupiter.xml"));
    Files.writeString(requestFile(), request);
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
        Files.write(
            folder.resolve(className + ".partial"),
            result.text().getBytes(UTF_8),
            CREATE,
            TRUNCATE_EXISTING,
            SYNC);
    Files.move(partial, resultFile(), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path resultFile() {
    return folder.resolve(className + ".result");
  }

  private Path requestFile() {
    return folder.resolve(className + ".request");
  }
}
