package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.values.Seconds;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.ResourceSummary;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.List;

/** The connectors that read a queue or stream, for the commands that describe it. */
public record SourceConnectors(List<ResourceSummary> all, boolean isComplete) {
  public static SourceConnectors of(Session session, String sourceArn) {
    ListResourcesRequest.Builder request = ListResourcesRequest.newBuilder().setSource(sourceArn);
    List<ResourceSummary> all = new ArrayList<>();
    ListResourcesResult page;
    do {
      page = session.console().listResources(request.build());
      all.addAll(page.getResourcesList());
      request.setPage(request.getPage() + 1);
    } while (page.getResourcesCount() > 0 && all.size() < page.getMatching());
    return new SourceConnectors(
        all,
        page.getTypesList().stream().allMatch(type -> !type.getHasWork() || type.getMayList()));
  }

  /**
   * The answer with a table of them at its end, and with the field "connectors", if there are any.
   */
  public Answer addTo(Answer answer) {
    if (all.isEmpty()) {
      return answer;
    }
    List<String> lines = new ArrayList<>(answer.lines());
    if (!lines.isEmpty()) {
      lines.add("");
    }
    lines.addAll(
        new Table(
                List.of("CONNECTOR", "KIND", "STATE", "WAITING", "OLDEST", "LAST ERROR"),
                all.stream().map(SourceConnectors::row).toList())
            .lines());
    return new Answer(
        lines,
        ((Value.Fields) answer.document())
            .with("connectors", all.stream().map(SourceConnectors::value).toList()));
  }

  private static List<String> row(ResourceSummary connector) {
    ConnectorStatus status = connector.getStatus();
    return List.of(
        connector.getName(),
        connector.getNoun(),
        status.getState(),
        status.hasBacklog() ? Long.toString(status.getBacklog()) : "-",
        status.hasOldestMillis() ? Seconds.age(status.getOldestMillis()) : "-",
        status.getLastError());
  }

  private static Value value(ResourceSummary connector) {
    ConnectorStatus status = connector.getStatus();
    Value.Fields fields =
        Value.fields()
            .with("name", connector.getName())
            .with("type", connector.getType())
            .with("arn", connector.getArn())
            .with("targets", Value.texts(connector.getTargetsList()))
            .with("state", status.getState())
            .withIf(!status.getLastError().isEmpty(), "lastError", status.getLastError());
    fields = status.hasBacklog() ? fields.with("records", status.getBacklog()) : fields;
    return status.hasOldestMillis()
        ? fields.with("millisBehind", status.getOldestMillis())
        : fields;
  }
}
