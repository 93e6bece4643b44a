package io.tern.command.access;

import io.tern.command.output.CommandFailure;
import io.tern.command.output.Console;
import io.tern.command.output.Documents;
import io.tern.command.values.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** {@code tern access suggest}. */
@CommandLine.Command(
    name = "suggest",
    description = {
      "Writes the smallest policies that would allow what the log says was refused, or would be.",
      "Reads logs of nodes, as text or JSON, from files or from the standard input: one policy for"
          + " each caller, in the form that tern access apply reads."
    },
    footer = {
      "  tern access suggest /var/log/tern/*.log",
      "",
      "  kubectl logs -l app.kubernetes.io/name=tern --since 168h --tail -1 |",
      "      tern access suggest --user shop"
    })
public final class SuggestPolicy implements Callable<Integer> {
  /** Where the message of a line begins, as text and as JSON; later words may be a caller's. */
  private static final Pattern MESSAGE =
      Pattern.compile("\\b(?:INFO|WARN|ERROR) +\\w+ |\"formattedMessage\": ?\"");

  /** What a policy of the caller's own would allow; no name that a policy takes for a pattern. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "access=(?:would-refuse|refused) caller=(\\S+) key=\\S* address=\\S* action=(\\S+)"
              + " resource=(\\*|\\+?\\d+|arn:[\\w:/.+=,@-]+) reason=IDENTITY_SILENT");

  private final Console console;

  @CommandLine.Parameters(arity = "0..*", paramLabel = "LOG", description = "Files with logs.")
  private List<Path> logs = List.of();

  @CommandLine.Option(
      names = "--user",
      defaultValue = "",
      paramLabel = "NAME",
      description = "Only for this user or role.")
  private String user = "";

  public SuggestPolicy(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    // By caller and resource, so that each statement is about one thing.
    Map<String, Map<String, Set<String>>> missing = new TreeMap<>();
    if (logs.isEmpty()) {
      read(TextFile.lines(System.in), missing);
    }
    for (Path log : logs) {
      if (!Files.isReadable(log) || Files.isDirectory(log)) {
        throw CommandFailure.refused("the file " + log + " cannot be read");
      }
      try (BufferedReader lines = TextFile.lines(Files.newInputStream(log))) {
        read(lines, missing);
      }
    }
    if (missing.isEmpty()) {
      console.err().println("tern: the log names nobody who lacks a right");
      return 0;
    }
    Map<String, Object> policies = new LinkedHashMap<>();
    missing.forEach((caller, rights) -> policies.put(caller, policy(rights)));
    console
        .out()
        .println(Documents.json(Map.of("format", "tern", "access", Map.of("policies", policies))));
    return 0;
  }

  private void read(BufferedReader lines, Map<String, Map<String, Set<String>>> missing)
      throws IOException {
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher message = MESSAGE.matcher(line);
      Matcher refusal =
          REFUSAL.matcher(
              message.find() ? line.substring(message.end()).replace("\\/", "/") : line);
      if (refusal.lookingAt()) {
        List<String> path = List.of(refusal.group(1).split("/", -1));
        String name = path.getFirst().endsWith(":assumed-role") ? path.get(1) : path.getLast();
        // A policy cannot name a phone number.
        String resource = refusal.group(3).contains(":") ? refusal.group(3) : "*";
        if (user.isEmpty() || user.equals(name)) {
          missing
              .computeIfAbsent(name, _ -> new TreeMap<>())
              .computeIfAbsent(resource, _ -> new TreeSet<>())
              .add(refusal.group(2));
        }
      }
    }
  }

  private static Map<String, Object> policy(Map<String, Set<String>> rights) {
    List<Map<String, Object>> statements = new ArrayList<>();
    rights.forEach((resource, actions) -> {
      Map<String, Object> statement = new LinkedHashMap<>();
      statement.put("Effect", "Allow");
      statement.put("Action", List.copyOf(actions));
      statement.put("Resource", resource);
      statements.add(statement);
    });
    Map<String, Object> policy = new LinkedHashMap<>();
    policy.put("Version", "2012-10-17");
    policy.put("Statement", statements);
    return policy;
  }
}
