package io.tern.commandline;

import io.tern.command.ClientCommands;
import io.tern.command.output.Console;
import io.tern.setup.Checkout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the command: as a process of deploy/local/tern, or in this JVM. */
public final class Tern {
  private static final Path SCRIPT = Checkout.file("deploy", "local", "tern");
  private static final long ENDS_WITHIN_SECONDS = 120;

  private final Map<String, String> environment;
  private final long endsWithinSeconds;
  private final boolean inProcess;

  public Tern(String endpoint) {
    this(Map.of("TERN_ENDPOINT", endpoint));
  }

  public Tern(Map<String, String> environment) {
    this(environment, ENDS_WITHIN_SECONDS);
  }

  /** For commands that may take longer than usual. */
  public Tern(Map<String, String> environment, long endsWithinSeconds) {
    this(environment, endsWithinSeconds, false);
  }

  private Tern(Map<String, String> environment, long endsWithinSeconds, boolean inProcess) {
    this.inProcess = inProcess;
    this.environment = environment;
    this.endsWithinSeconds = endsWithinSeconds;
  }

  /**
   * Saves a JVM for each call, where the launcher and the environment are not what is tested. Only
   * for commands that take {@code --endpoint} and need no part of the server.
   */
  public static Tern inProcess(String endpoint) {
    return new Tern(Map.of("TERN_ENDPOINT", endpoint), ENDS_WITHIN_SECONDS, true);
  }

  /** Runs a client command in this JVM. Errors are part of its output, as in a terminal. */
  public static Outcome execute(String... arguments) {
    StringWriter both = new StringWriter();
    return new Outcome(exitCode(new byte[0], both, both, arguments), both.toString(), "");
  }

  /** The same with standard input and separate errors; {@code out} can be read while it runs. */
  public static Outcome execute(byte[] input, StringWriter out, String... arguments) {
    StringWriter err = new StringWriter();
    return new Outcome(exitCode(input, out, err, arguments), out.toString(), err.toString());
  }

  private static int exitCode(
      byte[] input, StringWriter out, StringWriter err, String... arguments) {
    Console console =
        new Console(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            new ByteArrayInputStream(input),
            () -> false);
    return ClientCommands.commands(console).execute(arguments);
  }

  /** Runs it to its end. */
  public Outcome run(String... arguments) {
    return runWith("", arguments);
  }

  /** With that on its standard input. */
  Outcome runWith(String input, String... arguments) {
    if (inProcess) {
      String[] line = Arrays.copyOf(arguments, arguments.length + 1);
      line[arguments.length] = "--endpoint=" + environment.get("TERN_ENDPOINT");
      return execute(input.getBytes(StandardCharsets.UTF_8), new StringWriter(), line);
    }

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
  public Process start(Path output, String... arguments) throws IOException {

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
