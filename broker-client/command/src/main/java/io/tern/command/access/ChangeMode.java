package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.proto.access.AccessMode;
import io.tern.proto.access.DescribeAccessRequest;
import io.tern.proto.access.EnabledKey;
import io.tern.proto.access.SetAccessModeRequest;
import io.tern.proto.access.SetAccessModeResult;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern access mode}. */
@CommandLine.Command(
    name = "mode",
    description = {
      "Shows or changes the access mode, which determines whether authentication is required.",
      "In the mode open, every caller may do everything. The mode log also allows"
          + " everything, but each node logs the requests that would be denied. The mode closed"
          + " requires a valid access key and permission."
    },
    footer = {"  tern access mode", "  tern access mode log"})
public final class ChangeMode implements Callable<Integer> {
  private static final List<AccessMode> MODES =
      List.of(AccessMode.OPEN, AccessMode.LOG, AccessMode.CLOSED);

  private final Console console;

  @CommandLine.Parameters(
      arity = "0..1",
      paramLabel = "MODE",
      description = "The new mode: open, log or closed.")
  private String mode = "";

  @CommandLine.Option(
      names = "--force",
      description =
          "Switches to closed even if no key has permission to change access, or if some"
              + " policies cannot be used.")
  private boolean force;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ChangeMode(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::changed);
  }

  private Answer changed(Session session) {
    if (!mode.isEmpty()) {
      AccessMode wanted =
          MODES.stream()
              .filter(each -> each.name().equalsIgnoreCase(mode.strip()))
              .findFirst()
              .orElseThrow(() ->
                  CommandFailure.usage(
                      "'" + mode + "' is not an access mode; use open, log or closed"));
      SetAccessModeResult result =
          session
              .access()
              .setAccessMode(
                  SetAccessModeRequest.newBuilder().setMode(wanted).setForce(force).build());
      showKeys(result.getKeysList());
      return answer(wanted);
    }
    return answer(
        session.access().describeAccess(DescribeAccessRequest.getDefaultInstance()).getMode());
  }

  /** On the error stream, since scripts read the mode from the output. Administrators first. */
  private void showKeys(List<EnabledKey> keys) {
    if (keys.isEmpty()) {
      return;
    }
    console
        .err()
        .println(
            "tern: until now anyone could create access keys; check that you recognize"
                + " these active keys:");
    keys.stream()
        .sorted(Comparator.comparing(key -> !key.getAdministrator()))
        .limit(CommandLimits.LISTED_BY_DEFAULT)
        .forEach(key -> console.err().println(line(key)));
    if (keys.size() > CommandLimits.LISTED_BY_DEFAULT) {
      console.err().println("  tern key list shows all " + keys.size());
    }
  }

  private static String line(EnabledKey key) {
    return "  "
        + key.getId()
        + (key.getUser().isEmpty() ? " of the account owner" : " of user " + key.getUser())
        + Changes.in(key.getAccount())
        + (key.getAdministrator() ? " (administrator)" : "");
  }

  private static Answer answer(AccessMode mode) {
    String text = mode.name().toLowerCase(Locale.ROOT);
    return Answer.of(text, Value.fields().with("mode", text));
  }
}
