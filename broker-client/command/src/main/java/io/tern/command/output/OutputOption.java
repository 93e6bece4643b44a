package io.tern.command.output;

import picocli.CommandLine;

/** The option {@code --output} of the commands that do not call a cluster. */
public final class OutputOption {
  @CommandLine.Option(
      names = "--output",
      paramLabel = "FORMAT",
      defaultValue = "table",
      description =
          "The output format: table, or json for a single JSON document (default: table).")
  private OutputFormat format = OutputFormat.TABLE;

  public OutputFormat format() {
    return format;
  }
}
