package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.rpc.UnattendedOption;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.proto.access.Declaration;
import io.tern.support.CommandFailure;
import io.tern.support.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern access apply}. */
@CommandLine.Command(
    name = "apply",
    description = {
      "Creates or updates the users, roles, policies and keys that a file declares.",
      "Anything that an earlier file declared and this one omits is removed. Anything that"
          + " you created with other commands is kept. Applying the same file again changes"
          + " nothing."
    },
    footer = {"  tern access apply access.yaml --dry-run", "  tern access apply access.yaml"})
public final class ApplyAccess implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "FILE",
      description = "The access file, in YAML or JSON, with the keys 'format: tern' and 'access'.")
  private Path file = Path.of("");

  @CommandLine.Option(
      names = "--dry-run",
      description = "Shows what would change, without changing anything.")
  private boolean dryRun;

  @CommandLine.Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "A name for this file, if you apply several. Only items that were applied under"
              + " the same name are removed.")
  private String name = "";

  @CommandLine.Mixin private ForceOption force = new ForceOption();

  @CommandLine.Mixin private UnattendedOption unattended = new UnattendedOption();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ApplyAccess(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return unattended.run(console, this::attempt);
  }

  private int attempt() throws IOException {
    if (!Files.isRegularFile(file)) {
      throw CommandFailure.refused("there is no file " + file);
    }
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
    Declaration declared;
    try {
      declared = AccessFile.read(TextFile.read(file), folder, System.getenv());
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.refused(file + ": " + mistake.getMessage());
    }
    return client.ask(
        console,
        session ->
            answer(
                session
                    .access()
                    .applyAccess(
                        ApplyAccessRequest.newBuilder()
                            .setDeclaration(declared)
                            .setWhole(true)
                            .setFileName(name)
                            .setDryRun(dryRun)
                            .setForce(force.isGiven())
                            .build())));
  }

  private Answer answer(ApplyAccessResult result) {
    return dryRun ? Changes.dryRun(console, result) : Changes.answer(console, result);
  }
}
