package io.tern.setup;

import io.tern.chaos.container.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The released commits that tests of upgrades and rollbacks start from. */
public enum Release {
  FIRST("90938bb5", 2),
  FOURTH("482bce3e", 25),
  FIFTH("01846112", 29),
  SIXTH("3c2aeee2", 33);

  private final String commit;
  private final int level;

  Release(String commit, int level) {
    this.commit = commit;
    this.level = level;
  }

  /** The highest feature level that it knows. */
  public int level() {
    return level;
  }

  /** The first call on a machine builds it from the history of the repository. */
  public Path jar() {
    String printed =
        Shell.run(
            Duration.ofMinutes(20),
            Map.of("JAVA_HOME", System.getProperty("java.home")),
            List.of("./first-release.sh", commit));
    return Path.of(printed.lines().toList().getLast());
  }

  /** The command line of a node, with this release in place of the current build. */
  public List<String> insteadOfTheBuild(List<String> line) {
    return line.stream()
        .filter(word -> !word.matches("-XX:AOTCache=.*|-Djava.library.path=.*"))
        .map(word -> word.endsWith("tern.jar") ? jar().toString() : word)
        .toList();
  }
}
