package io.tern.command.access;

import io.tern.command.output.Console;
import io.tern.command.output.OutputFormat;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.access.DescribeAccessRequest;
import io.tern.proto.access.DescribeAccessResult;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern access export}. */
@CommandLine.Command(
    name = "export",
    description = {
      "Prints the access configuration in the format that tern access apply reads.",
      "Secret keys are not included. When you apply the output, existing keys keep their"
          + " secrets."
    },
    footer = "  tern access export > access.json")
public final class ExportAccess implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ExportAccess(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.run(session -> {
      DescribeAccessResult access =
          session.access().describeAccess(DescribeAccessRequest.getDefaultInstance());
      Exported.of(access.getDeclared()).print(OutputFormat.JSON, console.out());
      for (String warning : access.getWarningsList()) {
        console.err().println("tern: " + warning);
      }
      return 0;
    });
  }
}
