package io.tern.commandline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs deploy/local/tern as a process, with a node as its endpoint. For the tests of this package.
 */
public final class Tern {
  private static final Path SCRIPT = Path.of("..", "deploy", "local", "tern").toAbsolutePath();
  private static final long ENDS_WITHIN_SECONDS = 120;

  private final Map<String, String> environment;
  private final long endsWithinSeconds;

  Tern(String endpoint) {
    this(Map.of("TERN_ENDPOINT", endpoint));
  }

  public Tern(Map<String, String> environment) {
    this(environment, ENDS_WITHIN_SECONDS);
  }

  /** For commands that may take longer than usual. */
  public Tern(Map<String, String> environment, long endsWithinSeconds) {
    this.environment = environment;
    this.endsWithinSeconds = endsWithinSeconds;
  }

  /** Runs it to its end. */
  public Outcome run(String... arguments) {
    return runWith("", arguments);
  }

  /** With that on its standard input. */
  Outcome runWith(String input, String... arguments) {
    CommandCache.ensure();
    try {
      Path folder = Files.createTempDirectory("tern-command");
      Path out = folder.resolve("out");
      Path err = folder.resolve("err");
      Path in = Files.writeString(folder.resolve("in"), input);
      Process process =
          builder(arguments)
              .redirectInput(in.toFile())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile())
              .start();
      if (!process.waitFor(endsWithinSeconds, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException(List.of(arguments) + " does not end");
      }
      return new Outcome(process.exitValue(), text(out), text(err));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Starts a command that runs until it is stopped. All that it prints goes into that file. */
  Process start(Path output, String... arguments) throws IOException {
    CommandCache.ensure();
    return builder(arguments).redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  private ProcessBuilder builder(String... arguments) {
    List<String> line = new ArrayList<>(List.of(SCRIPT.toString()));
    line.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(line);
    builder.environment().putAll(environment);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return builder;
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.UTF_8);
  }
}
