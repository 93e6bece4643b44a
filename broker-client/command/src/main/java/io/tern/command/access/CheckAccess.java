package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.OutputFormat;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.access.CheckAccessRequest;
import io.tern.proto.access.CheckAccessResult;
import io.tern.support.Exit;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern access check}. */
@CommandLine.Command(
    name = "check",
    description =
        "Checks whether a user or role may perform an action, and shows which policy decides.",
    footer =
        "  tern access check --user shop --action sqs:SendMessage --resource orders --exit-code")
public final class CheckAccess implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--user",
      required = true,
      paramLabel = "NAME",
      description =
          "The name or ARN of a user or role. If a user and a role share the name, the user"
              + " is checked.")
  private String user = "";

  @CommandLine.Option(
      names = "--action",
      required = true,
      paramLabel = "ACTION",
      description = "The action as it is written in policies, such as sqs:SendMessage.")
  private String action = "";

  @CommandLine.Option(
      names = "--resource",
      defaultValue = "*",
      paramLabel = "NAME",
      description = "The name or ARN of a queue, topic or role (default: *).")
  private String resource = "";

  @CommandLine.Option(
      names = "--source-ip",
      defaultValue = "",
      paramLabel = "ADDRESS",
      description = "The IP address that the request would come from.")
  private String sourceIp = "";

  @CommandLine.Option(
      names = "--exit-code",
      description =
          "Exits with 1 if the request would be denied. Without this option, the exit code"
              + " is 0 for both results.")
  private boolean exitCode;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CheckAccess(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    CheckAccessRequest request =
        CheckAccessRequest.newBuilder()
            .setPrincipal(user)
            .setAction(action)
            .setResource(resource)
            .setSourceIp(sourceIp)
            .build();
    return client.run(session -> {
      CheckAccessResult result = session.access().checkAccess(request);
      answer(result).print(client.output(), console.out());
      if (!result.getAllowed() && !exitCode && client.output() == OutputFormat.TABLE) {
        console.err().println("tern: the exit code is 0; with --exit-code a refusal exits with 1");
      }
      return (exitCode && !result.getAllowed() ? Exit.FAILED : Exit.DONE).code();
    });
  }

  private static Answer answer(CheckAccessResult result) {
    String decided = result.getDecidedBy().isEmpty() ? "" : " (" + result.getDecidedBy() + ")";
    return Answer.of(
        result.getAllowed() ? "allowed" : "refused: " + result.getReason() + decided,
        Value.fields()
            .with("allowed", result.getAllowed())
            .with("reason", result.getReason())
            .with("decidedBy", result.getDecidedBy()));
  }
}
