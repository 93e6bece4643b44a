package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.GetClusterMapRequest;
import io.tern.proto.console.ProductionCheck;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern cluster check}. */
@CommandLine.Command(
    name = "check",
    description = {
      "Tests a running cluster against the production checklist.",
      "It checks the nodes, zones, replicas, options, authentication, TLS, encryption, memory, disks, clocks,"
          + " certificates, backups and the log archive, and says how to fix each finding. It exits with 1 if there"
          + " is any."
    },
    footer = "  tern cluster check --skip client-tls")
public final class CheckCluster implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--skip",
      paramLabel = "CHECK",
      split = ",",
      description = "Leaves out these checks, by the names that the command prints.")
  private List<String> skipped = List.of();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CheckCluster(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.run(session -> {
      List<ProductionCheck> checks =
          chosen(
              session
                  .console()
                  .getClusterMap(GetClusterMapRequest.getDefaultInstance())
                  .getChecksList());
      boolean passed = checks.stream().allMatch(ProductionCheck::getPassed);
      answer(checks, passed).print(client.output(), console.out());
      return (passed ? Exit.DONE : Exit.FAILED).code();
    });
  }

  private List<ProductionCheck> chosen(List<ProductionCheck> all) {
    List<String> names = all.stream().map(ProductionCheck::getName).toList();
    if (!names.containsAll(skipped)) {
      throw CommandFailure.usage("--skip takes only " + String.join(", ", names));
    }
    return all.stream().filter(check -> !skipped.contains(check.getName())).toList();
  }

  private static Answer answer(List<ProductionCheck> checks, boolean passed) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (ProductionCheck check : checks) {
      rows.add(List.of(check.getName(), check.getPassed() ? "ok" : "FAILED", check.getDetail()));
      if (!check.getPassed()) {
        rows.add(List.of("", "", check.getFix()));
      }
      values.add(
          Value.fields()
              .with("name", check.getName())
              .with("passed", check.getPassed())
              .with("detail", check.getDetail())
              .withIf(!check.getPassed(), "fix", check.getFix()));
    }
    return Answer.of(
        new Table(List.of("CHECK", "RESULT", "DETAIL"), rows),
        "all checks were skipped",
        Value.fields().with("passed", passed).with("checks", values));
  }
}
