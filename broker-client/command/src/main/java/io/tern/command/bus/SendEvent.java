package io.tern.command.bus;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.Named;
import io.tern.proto.events.ExplainEventRequest;
import io.tern.proto.events.PutEventsRequest;
import io.tern.proto.events.PutEventsRequestEntry;
import io.tern.proto.events.PutEventsResultEntry;
import io.tern.proto.events.RuleMatch;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern bus send}. */
@CommandLine.Command(
    name = "send",
    description = "Puts an event on a bus, or says which rules it would match.",
    footer = {
      "  tern bus send shop '{\"total\":120}' --source till --type Sold",
      "  tern bus send shop '{}' --source web --type Sold --dry-run"
    })
public final class SendEvent implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "BUS", description = "The name of the bus.")
  private String name = "";

  @CommandLine.Parameters(index = "1", paramLabel = "DETAIL", description = "A JSON object.")
  private String detail = "";

  @CommandLine.Option(
      names = "--source",
      required = true,
      paramLabel = "TEXT",
      description = "The source of the event.")
  private String source = "";

  @CommandLine.Option(
      names = "--type",
      required = true,
      paramLabel = "TEXT",
      description = "Its detail type.")
  private String type = "";

  @CommandLine.Option(
      names = "--dry-run",
      description = "Sends nothing, and says why each rule matches or not.")
  private boolean dryRun;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public SendEvent(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    if (dryRun) {
      return explain(session);
    }
    try {
      // PutEvents would succeed without the bus.
      var _ = new Named(Named.Kind.BUS, name).arn(session);
    } catch (StatusRuntimeException refusal) {
      if (!Failures.isDenied(refusal)) {
        throw refusal;
      }
    }
    PutEventsResultEntry put =
        session
            .events()
            .putEvents(
                PutEventsRequest.newBuilder()
                    .addEntries(
                        PutEventsRequestEntry.newBuilder()
                            .setEventBusName(name)
                            .setSource(source)
                            .setDetailType(type)
                            .setDetail(detail))
                    .build())
            .getEntries(0);
    if (put.hasErrorCode()) {
      throw CommandFailure.refused(put.getErrorMessage() + " (" + put.getErrorCode() + ")");
    }
    return Answer.of(put.getEventId(), Value.fields().with("id", put.getEventId()));
  }

  private Answer explain(Session session) {
    List<RuleMatch> rules =
        session
            .events()
            .explainEvent(
                ExplainEventRequest.newBuilder()
                    .setEventBusName(name)
                    .setSource(source)
                    .setDetailType(type)
                    .setDetail(detail)
                    .build())
            .getRulesList();
    return Answer.of(
        new Table(
            List.of("RULE", "MATCHES"),
            rules.stream()
                .map(each ->
                    List.of(
                        each.getName(),
                        each.getReason().isEmpty() ? "yes" : "no: " + each.getReason()))
                .toList()),
        "the bus has no rules",
        Value.fields()
            .with(
                "rules",
                rules.stream()
                    .map(each ->
                        Value.fields()
                            .with("name", each.getName())
                            .with("matches", each.getReason().isEmpty())
                            .with("reason", each.getReason()))
                    .toList()));
  }
}
