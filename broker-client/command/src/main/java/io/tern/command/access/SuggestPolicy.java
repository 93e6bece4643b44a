package io.tern.command.access;

import io.tern.command.output.Console;
import io.tern.definitions.YamlDocument;
import io.tern.support.CommandFailure;
import io.tern.support.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern access suggest}. */
@CommandLine.Command(
    name = "suggest",
    description = {
      "Suggests least-privilege policies from the denied requests in node logs.",
      "Reads text or JSON logs from files or from standard input, including requests that"
          + " the access mode log only reported. Prints one policy for each caller, in the format"
          + " that tern access apply reads. Requests without a valid signature get separate"
          + " policies, named unauthenticated-KEY."
    },
    footer = {
      "  tern access suggest /var/log/tern/*.log",
      "",
      "  kubectl logs -l app.kubernetes.io/name=tern --since 168h --tail -1 |",
      "      tern access suggest --user shop"
    })
public final class SuggestPolicy implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      arity = "0..*",
      paramLabel = "LOG",
      description = "The log files to read.")
  private List<Path> logs = List.of();

  @CommandLine.Option(
      names = "--user",
      defaultValue = "",
      paramLabel = "NAME",
      description = "Suggests a policy only for this user or role.")
  private String user = "";

  public SuggestPolicy(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    MissingPermissions missing = new MissingPermissions(user);
    if (logs.isEmpty()) {
      read("the standard input", System.in, missing);
    }
    for (Path log : logs) {
      if (!Files.isReadable(log) || Files.isDirectory(log)) {
        throw CommandFailure.refused("the file " + log + " cannot be read");
      }
      try (InputStream bytes = Files.newInputStream(log)) {
        read(log.toString(), bytes, missing);
      }
    }
    Map<String, Object> policies =
        missing.policies(warning -> console.err().println("tern: " + warning));
    if (policies.isEmpty()) {
      console.err().println("tern: the log has nothing to suggest a policy for");
      return 0;
    }
    console
        .out()
        .println(
            YamlDocument.json(Map.of("format", "tern", "access", Map.of("policies", policies))));
    return 0;
  }

  private static void read(String name, InputStream log, MissingPermissions missing)
      throws IOException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(log, StandardCharsets.UTF_8.newDecoder()));
    try {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        missing.read(line);
      }
    } catch (CharacterCodingException _) {
      throw CommandFailure.refused(name + " " + TextFile.MUST_BE_UTF_8);
    }
  }
}
