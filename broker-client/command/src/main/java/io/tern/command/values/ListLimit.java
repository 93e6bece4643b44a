package io.tern.command.values;

import io.tern.support.CommandFailure;
import io.tern.support.rpc.RpcLimits;
import picocli.CommandLine;

/** How much a list shows. For every command that lists. */
public final class ListLimit {
  @CommandLine.Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "" + CommandLimits.LISTED_BY_DEFAULT,
      description = "The maximum number of results (default: ${DEFAULT-VALUE}).")
  private int limit = CommandLimits.LISTED_BY_DEFAULT;

  /**
   * The limit.
   *
   * @throws CommandFailure when it makes no sense
   */
  public int checked() {
    if (limit < 1 || limit > RpcLimits.LISTED) {
      throw CommandFailure.usage("--limit must be from 1 to " + RpcLimits.LISTED);
    }
    return limit;
  }
}
