package io.tern.pages;

import io.tern.conformance.PrintedCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A script that goes through blocks of pages as a reader would. It has a network, processes and
 * system folders of its own, so printed ports, hosts and paths stay as they are and nothing leaves
 * the machine. Its words are in reader.bash.
 */
record Walk(String name) {
  /** Walks whose names begin so keep the machine's network, to reach their cluster. */
  private static final String ON_KUBERNETES = "kubernetes";

  static final Path FOLDER = Page.ROOT.resolve("chaos-tests/end-to-end/src/test/pages");

  private static final String APART =
      "unshare --map-root-user --net --mount-proc --pid --fork --kill-child";
  private static final Pattern WORD = Pattern.compile("(?m)^(page|run|block) ([\\w./ -]+)");

  /** Containers without privileges, and systems other than Linux, have no namespaces to give. */
  static boolean isPossible() throws IOException, InterruptedException {
    return new ProcessBuilder("sh", "-c", APART + " true").start().waitFor() == 0;
  }

  /** Names of the blocks that the script says it uses. */
  List<String> claims() throws IOException {
    List<String> claims = new ArrayList<>();
    String page = "";
    for (Matcher line = WORD.matcher(Files.readString(FOLDER.resolve(name + ".sh")));
        line.find(); ) {
      for (String word : line.group(2).strip().split(" +", -1)) {
        if (line.group(1).equals("page")) {
          page = word;
        } else {
          claims.add(page + "#" + word);
        }
      }
    }
    return claims;
  }

  /** Runs the script in an empty folder; returns the names of the blocks that it did use. */
  List<String> run(Path folder) throws IOException, InterruptedException {
    for (Page page : Page.all()) {
      for (Page.Block block : page.blocks()) {
        Path file = folder.resolve("blocks").resolve(block.name());
        Files.createDirectories(file.getParent());
        Files.writeString(file, block.code());
      }
    }
    boolean onKubernetes = name.startsWith(ON_KUBERNETES);

    PrintedCommands.run(
        "walk-" + name,
        "exec %s bash '%s/reader.bash' %s '%s'"
            .formatted(onKubernetes ? APART.replace(" --net", "") : APART, FOLDER, name, folder),
        Map.of(
            "JAVA_HOME",
            System.getProperty("java.home"),
            "LIBRARIES",
            System.getProperty("java.class.path")),
        onKubernetes ? 3_600 : 600);
    return Files.readAllLines(folder.resolve("used"));
  }
}
