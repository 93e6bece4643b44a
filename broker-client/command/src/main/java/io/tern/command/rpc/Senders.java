package io.tern.command.rpc;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Console;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.console.ListRoutesRequest;
import io.tern.proto.console.ListRoutesResult;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;

/** Names what still sends to a resource that a command has deleted. */
public final class Senders {

  private static final String INCOMPLETE =
      "tern: warning: not everything that still sends there could be listed";

  private Senders() {}

  /**
   * Warns on standard error.
   *
   * @param resource an ARN, which may be short
   */
  public static void warn(Console console, Session session, String resource) {
    String arn;
    ListRoutesResult routes;
    try {
      arn = ShortArns.of(session).expanded(resource);
      routes = session.console().listRoutes(ListRoutesRequest.newBuilder().setTo(arn).build());
    } catch (StatusRuntimeException _) {
      // The deletion has succeeded anyway.
      console.err().println(INCOMPLETE);
      return;
    }
    routes
        .getSendersList()
        .forEach(sender ->
            console.err().println("tern: warning: " + Printable.cell(sentence(sender, arn))));
    if (routes.getIncomplete()) {
      console.err().println(INCOMPLETE);
    }
  }

  /** A queue has an ARN in every region. */
  private static String withoutRegion(String arn) {
    return arn.replaceFirst(":sqs:[^:]*", ":sqs:");
  }

  private static String sentence(ResourceSummary sender, String arn) {
    long schedules = sender.getRoutesList().stream().mapToLong(ResourceRoute::getSchedules).sum();
    boolean isTarget =
        sender.getRoutesList().stream()
            .anyMatch(route -> withoutRegion(route.getTarget()).equals(withoutRegion(arn)));
    return "%s \"%s\" still sends %sthere%s"
        .formatted(
            sender.getNoun(),
            sender.getName(),
            isTarget ? "" : "its dead letters ",
            schedules == 0
                ? ""
                : " (" + schedules + (schedules == 1 ? " schedule)" : " schedules)"));
  }
}
