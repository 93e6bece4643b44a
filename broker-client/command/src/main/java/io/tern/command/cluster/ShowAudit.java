package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.command.values.Moment;
import io.tern.proto.console.AuditedChange;
import io.tern.proto.console.ListAuditEventsRequest;
import io.tern.proto.console.ListAuditEventsResult;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern audit}. */
@CommandLine.Command(
    name = "audit",
    description =
        "Lists the cluster's recent changes, the newest first, and who made them from where.",
    footer = {"  tern audit --since 1h", "  tern audit --resource orders --operation DeleteQueue"})
public final class ShowAudit implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--resource",
      paramLabel = "TEXT",
      description = "Only changes of resources whose ARN or name contains this text.")
  private String resource = "";

  @CommandLine.Option(
      names = "--user",
      paramLabel = "TEXT",
      description = "Only changes by callers whose ARN or access key contains this text.")
  private String user = "";

  @CommandLine.Option(
      names = "--operation",
      paramLabel = "TEXT",
      description = "Only operations whose name contains this text, such as Delete.")
  private String operation = "";

  @CommandLine.Option(
      names = "--since",
      paramLabel = "TIME",
      converter = Moment.class,
      description =
          "Only changes since this time, such as 2026-03-01T14:00:00Z, or within this age, such as 2h.")
  private @Nullable Instant since;

  @CommandLine.Mixin private ListLimit limit = new ListLimit();
  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ShowAudit(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = limit.checked();
    ListAuditEventsRequest.Builder request =
        ListAuditEventsRequest.newBuilder()
            .setResource(resource)
            .setUser(user)
            .setOperation(operation)
            .setSinceMillis(since == null ? 0 : Math.max(0, since.toEpochMilli()));
    return client.ask(
        console,
        session -> {
          Set<AuditedChange> found = new LinkedHashSet<>();
          do {
            ListAuditEventsResult page = session.console().listAuditEvents(request.build());
            found.addAll(page.getEventsList());
            request.setBeyond(page.getNext());
          } while (request.getBeyond() > 0 && found.size() <= most);
          List<AuditedChange> shown =
              found.stream()
                  .sorted(Comparator.comparingLong(AuditedChange::getMillis).reversed())
                  .limit(most)
                  .toList();
          Answer answer =
              Answer.of(
                  new Table(
                      List.of("TIME", "OPERATION", "RESOURCE", "USER", "ADDRESS", "DETAILS"),
                      shown.stream().map(ShowAudit::row).toList()),
                  "no changes",
                  Value.fields()
                      .with("events", shown.stream().map(ShowAudit::value).toList())
                      .with("complete", found.size() <= most));
          return found.size() <= most
              ? answer
              : answer.andLine("there are older changes; raise --limit to see them");
        });
  }

  private static List<String> row(AuditedChange event) {
    return List.of(
        Moment.written(event.getMillis()),
        event.getOperation(),
        event.getResource(),
        event.getUser().isEmpty() ? "-" : event.getUser(),
        event.getAddress(),
        event.getDetails());
  }

  private static Value value(AuditedChange event) {
    return Value.fields()
        .with("time", Instant.ofEpochMilli(event.getMillis()).toString())
        .with("operation", event.getOperation())
        .with("resource", event.getResource())
        .with("user", event.getUser())
        .with("accessKey", event.getAccessKey())
        .with("address", event.getAddress())
        .with("node", event.getNode())
        .with("details", event.getDetails());
  }
}
