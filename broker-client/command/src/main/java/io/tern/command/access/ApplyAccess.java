package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.rpc.UnattendedOption;
import io.tern.definitions.YamlDocument;
import io.tern.proto.access.AccessChange;
import io.tern.proto.access.AccessKind;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.proto.access.Declaration;
import io.tern.support.CommandFailure;
import io.tern.support.Printable;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine;

/** {@code tern access apply}. */
@CommandLine.Command(
    name = "apply",
    description = {
      "Creates or updates the users, roles, policies and keys that a file declares.",
      "Only what has changed in the file since it was last applied is changed, so a key that you disabled or deleted stays so. If the file omits something that an earlier file of the same --name declared, the command needs --prune, and then removes that."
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

  @CommandLine.Option(
      names = "--prune",
      defaultValue = "${env:TERN_PRUNE:-false}",
      description =
          "Removes what an earlier file of the same --name declared and this one omits. Defaults to the environment variable TERN_PRUNE.")
  private boolean prunes;

  @CommandLine.Option(
      names = "--overwrite",
      description =
          "Applies the whole file, instead of only what has changed in it. This enables keys that you disabled, and brings back secrets that you replaced or deleted.")
  private boolean overwrites;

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
      declared = AccessFile.read(YamlDocument.text(file), folder, System.getenv());
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.refused(file + ": " + mistake.getMessage());
    }
    ApplyAccessRequest request =
        ApplyAccessRequest.newBuilder()
            .setDeclaration(declared)
            .setWhole(true)
            .setFileName(name)
            .setOverwrite(overwrites)
            .setForce(force.isGiven())
            .build();
    return client.ask(console, session -> apply(session, request));
  }

  private Answer apply(Session session, ApplyAccessRequest request) {
    unattended.awaitUpgrade(session);
    ApplyAccessResult planned =
        session.access().applyAccess(request.toBuilder().setDryRun(true).build());
    if (dryRun) {
      return Changes.dryRun(console, planned);
    }
    List<String> removed = names(planned, each -> each.getChange() == AccessChange.Change.REMOVED);
    if (!removed.isEmpty() && !prunes) {
      throw CommandFailure.refused(
          "nothing was changed, because an earlier file declared what this one omits: %s. Add --prune to remove that, or give this file a --name of its own"
              .formatted(Printable.cell(String.join(", ", removed))));
    }
    if (!planned.getKeepsChanges()
        && !overwrites
        && !names(
                planned,
                each ->
                    each.getObject().getKind() == AccessKind.KEY
                        && each.getChange() != AccessChange.Change.REMOVED)
            .isEmpty()) {
      throw Failures.unavailable(
          "The node runs an older version, which could bring back a revoked key. Apply the file after its upgrade, or add --overwrite.");
    }
    return Changes.answer(console, session.access().applyAccess(request));
  }

  private static List<String> names(ApplyAccessResult result, Predicate<AccessChange> filter) {
    return result.getChangesList().stream()
        .filter(filter)
        .map(AccessChange::getObject)
        .map(each -> each.getKind().name().toLowerCase(Locale.ROOT) + " " + each.getName())
        .toList();
  }
}
