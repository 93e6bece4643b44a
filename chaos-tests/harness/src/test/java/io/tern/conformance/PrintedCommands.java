package io.tern.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.setup.Checkout;
import io.tern.setup.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Commands that a page of the documentation prints, and how a reader would run them. The caller
 * replaces addresses and names that may be taken on this machine.
 */
public final class PrintedCommands {
  private static final long MAX_SECONDS = 300;

  private final String page;
  private final String text;

  private PrintedCommands(String page, String text) {
    this.page = page;
    this.text = text;
  }

  /** Of a file of the repository. */
  public static PrintedCommands of(String page) throws IOException {
    return new PrintedCommands(page, Files.readString(Checkout.ROOT.resolve(page)));
  }

  /** All blocks for the shell. */
  List<String> commands() {
    return Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$")
        .matcher(text)
        .results()
        .filter(block -> block.group(1).equals("sh"))
        .map(block -> block.group(2))
        .toList();
  }

  /** The first block for the shell under this heading. */
  public String block(String heading) {
    return block(heading, "sh", 1);
  }

  /** One of the blocks in that language under this heading; the first one is 1. */
  public String block(String heading, String language, int number) {
    String opening = "\n```" + language + "\n";
    int start = text.indexOf("\n" + heading);
    assertThat(start).as("%s in %s", heading, page).isNotNegative();
    for (int i = 0; i < number; i++) {
      int found = text.indexOf(opening, start);
      assertThat(found).as("block %s of %s in %s", number, heading, page).isNotNegative();
      start = found + opening.length();
    }
    return text.substring(start, text.indexOf("```", start));
  }

  /** Runs them in the root of the repository; what they print, errors too. All must succeed. */
  public static String run(String name, String commands, Map<String, String> environment)
      throws IOException, InterruptedException {
    return run(name, commands, environment, MAX_SECONDS);
  }

  /** The same for commands that take longer. */
  public static String run(
      String name, String commands, Map<String, String> environment, long maxSeconds)
      throws IOException, InterruptedException {
    Path folder = Files.createDirectories(Checkout.tests("target", "clients"));
    Path script = folder.resolve(name + ".sh");
    Files.writeString(script, commands);
    Path log = folder.resolve(name + ".log");
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-eu", script.toString())
            .directory(Checkout.ROOT.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // The command line that the build installs, without the settings of whoever runs this.
    shell.environment().put("PATH", Programs.path());
    shell.environment().put("AWS_CONFIG_FILE", "/dev/null");
    shell.environment().putAll(environment);
    Process process = shell.start();
    if (!process.waitFor(maxSeconds, TimeUnit.SECONDS)) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    String output = Files.readString(log, StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
