package io.tern.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.FreePorts;
import io.tern.conformance.PrintedCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A clone of the last commit, on a machine without Java and Maven: make run, README's session, and
 * what later builds make of changes. Maven is the very archive whose checksum the repository has.
 */
@Tag("setup")
class FreshCloneTest {
  private static final String IN_CLONE = "cd 'my tern'\n";
  private static final String BUILDS = "Building Tern";
  private static final String CLONE =
      """
      git clone -q --depth 1 "file://$CHECKOUT" 'my tern'
      cd 'my tern'
      sums=$PWD/.mvn/downloads.sha256
      ./mvnw -q -N dependency:copy -DoutputDirectory="$WORK/mirror" \\
        -Dartifact="org.apache.maven:apache-maven:$(sed -n 's/^version=//p' mvnw):tar.gz:bin"
      cd ../mirror
      tar -ch --exclude src.zip --exclude jmods -C "${JAVA_HOME%/*}" "${JAVA_HOME##*/}" | gzip -1 >jdk
      for name in $(grep -o 'OpenJDK.*' "$sums"); do ln -s jdk "$name"; done
      sed -i "/OpenJDK/s/^[0-9a-f]*/$(sha256sum jdk | cut -c 1-64)/" "$sums"
      """;

  @Test
  void makeRunDoesAllTheSetUp(@TempDir Path folder) throws Exception {
    try (Mirror mirror = new Mirror(folder.resolve("mirror"));
        Terminal terminal = new Terminal(folder)) {
      terminal.run(CLONE);
      terminal.becomeFresh(mirror);
      List<Integer> ports = FreePorts.find(5);

      Terminal.Job first = makeRun(terminal, ports);
      assertThat(first.output())
          .contains("Found no JDK", "Found no Maven", BUILDS)
          .doesNotContain("No AOT cache");
      session(folder.resolve("my tern"), ports);
      first.stop();

      Terminal.Job second = makeRun(terminal, ports);
      assertThat(second.output()).doesNotContain(BUILDS, "[aot");
      assertThat(
              terminal.run(
                  IN_CLONE + "deploy/local/tern queue list --endpoint localhost:" + ports.get(4)))
          .contains("tea-orders");
      second.stop();
      assertThat(mirror.asked()).hasSize(2);

      changesCount(terminal);
    }
  }

  private static Terminal.Job makeRun(Terminal terminal, List<Integer> ports) throws IOException {
    long start = System.nanoTime();
    Terminal.Job job =
        terminal.start(IN_CLONE + "make run ARGS='" + ScriptsTest.options(ports) + "'");
    System.out.print(job.until(ScriptsTest.LAST_WORDS));
    System.out.printf("make run served after %.1f s%n", (System.nanoTime() - start) / 1e9);
    return job;
  }

  private static void session(Path clone, List<Integer> ports) throws Exception {
    PrintedCommands readme = PrintedCommands.of("README.md");
    String session =
        "cd \"$CLONE\"; PATH=$PWD/deploy/local:$PATH\n"
            + readme.block("## A first session")
            + readme.block("### AWS CLI\n").replace(":9324", ":" + ports.getFirst())
            + readme.block("### The command");
    Map<String, String> environment =
        Map.of(
            "CLONE",
            clone.toString(),
            "TERN_ENDPOINT",
            "localhost:" + ports.get(4),
            "TERN_JDK",
            "off");
    assertThat(PrintedCommands.run("clone", session, environment))
        .contains("MD5OfMessageBody", "one tea, please");
  }

  private static void changesCount(Terminal terminal) throws Exception {
    // Training has been seen, and would take most of the time of each build.
    terminal.run(IN_CLONE + "echo '#!/bin/sh' >deploy/local/class-cache.sh");
    String file = IN_CLONE + "file=broker-server/node/src/main/resources/note\n";
    String built =
        """

        make build
        rm -f note
        deploy/local/with-jdk.sh jar xf broker-server/node/target/tern.jar note
        cat note || echo 'is gone'
        """;
    assertThat(terminal.run(file + "echo added >$file" + built)).endsWith("added\n");
    assertThat(terminal.run(file + "echo older >$file; touch -t 200101010000 $file" + built))
        .endsWith("older\n");
    assertThat(terminal.run(file + "rm $file" + built)).endsWith("is gone\n");
    assertThat(terminal.run(IN_CLONE + "touch pom.xml; echo >>STYLE.md; make build")).isEmpty();
  }
}
