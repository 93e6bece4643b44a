package io.tern.command.queue;

import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options that say where selected messages go. */
final class MessageDestination {
  @CommandLine.Option(
      names = "--to",
      paramLabel = "NAME",
      description = "Moves the messages to this queue.")
  private @Nullable String destination;

  @CommandLine.Option(
      names = "--to-source",
      description = "Moves each dead-lettered message back to its source queue or subscription.")
  private boolean toSource;

  /** How many of the options were given. */
  int count() {
    return (destination == null ? 0 : 1) + (toSource ? 1 : 0);
  }

  String resolve(Session session) {
    if (destination != null) {
      return QueueNames.url(session, destination);
    }
    return toSource ? "source" : "nowhere";
  }
}
