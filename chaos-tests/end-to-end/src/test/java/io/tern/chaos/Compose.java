package io.tern.chaos;

import io.tern.chaos.container.Shell;
import io.tern.chaos.container.TernImage;
import io.tern.packages.Dist;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The services of deploy/compose.yaml, started by Docker Compose as the file says; only the ports
 * of this machine are others, because the usual ones may be taken.
 */
final class Compose implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final Pattern PORT = Pattern.compile("(?<=\"127\\.0\\.0\\.1:)93\\d4(?=:9324\")");

  private final List<String> command;
  private final List<URI> endpoints;

  private Compose(List<String> command, List<URI> endpoints) {
    this.command = command;
    this.endpoints = endpoints;
  }

  /** How Compose is called here: as a part of Docker or, where that is old, by its own name. */
  static Optional<List<String>> program() {
    return List.of(List.of("docker", "compose"), List.of("docker-compose")).stream()
        .filter(words -> {
          List<String> version = new ArrayList<>(words);
          version.add("version");
          return Shell.attempt("docker", "info").isOk()
              && Shell.attempt(version.toArray(String[]::new)).isOk();
        })
        .findFirst();
  }

  /** For the file in that folder. Nothing runs yet. */
  static Compose of(List<String> program, Path folder) throws IOException {
    String text = Files.readString(folder.resolve("compose.yaml"));
    List<String> usual = PORT.matcher(text).results().map(MatchResult::group).toList();
    List<Integer> free = FreePorts.find(usual.size());
    for (int i = 0; i < usual.size(); i++) {
      text = text.replace("127.0.0.1:" + usual.get(i) + ":", "127.0.0.1:" + free.get(i) + ":");
    }
    Path file =
        Files.createDirectories(Checkout.tests("target", "compose")).resolve("compose.yaml");
    // Docker chooses those of the console.
    Files.writeString(file, text.replaceAll(":93\\d5:9325", "::9325"));
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("--file", file.toAbsolutePath().toString()));
    command.addAll(List.of("--project-directory", folder.toString()));
    command.addAll(List.of("--project-name", "tern-test-" + free.getFirst()));
    Compose compose =
        new Compose(
            command, free.stream().map(port -> URI.create("http://127.0.0.1:" + port)).toList());
    // A test run that is interrupted must not leave containers behind.
    Runtime.getRuntime().addShutdownHook(new Thread(compose::close));
    return compose;
  }

  /** Of the nodes, in the order of the file. */
  List<URI> endpoints() {
    return endpoints;
  }

  String container(String service) {
    return run("ps", "--quiet", service);
  }

  /** Runs a line that a page prints for the file. */
  void runPrinted(String line) {
    run(line.strip().replace("docker compose --file deploy/compose.yaml ", "").split(" ", -1));
  }

  String run(String... words) {
    List<String> line = new ArrayList<>(command);
    line.addAll(List.of(words));
    // The file of a release must find its image by itself.
    String image = Dist.given().isPresent() ? "" : TernImage.name();
    return Shell.run(PATIENCE, Map.of("TERN_IMAGE", image), line);
  }

  private boolean closed;

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      run("down", "--volumes", "--timeout", "0");
    }
  }
}
