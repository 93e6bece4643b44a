package io.tern.commandline;

import io.tern.chaos.Turn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * What the JVM keeps of the commands, made as {@code make build} makes it: without it each call of
 * {@link Tern} takes several times the work.
 */
public final class CommandCache {
  private static final Path SCRIPTS = Path.of("..", "deploy", "local").toAbsolutePath();
  private static final long MADE_WITHIN_SECONDS = 120;
  private static boolean isMade;

  private CommandCache() {}

  /** Makes it unless it is there; one process at a time. */
  public static synchronized void ensure() {
    if (isMade) {
      return;
    }
    Path log = Path.of("target", "command-cache.log").toAbsolutePath();
    try (Turn _ = Turn.await(log.resolveSibling("command-cache.lock"))) {
      ProcessBuilder builder =
          new ProcessBuilder(
                  SCRIPTS.resolve("with-jdk.sh").toString(),
                  SCRIPTS.resolve("class-cache.sh").toString())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile());
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      Process process = builder.start();
      if (!process.waitFor(MADE_WITHIN_SECONDS, TimeUnit.SECONDS)) {
        process.destroy();
      } else if (process.exitValue() != 0) {
        System.out.println("no class cache for the commands: " + Files.readString(log));
      }
      isMade = true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
