package io.tern.node.webhooks;

import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Routes;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.Severity;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.proto.webhooks.WebhookStats;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Webhooks as connectors. */
record WebhookWork(NodeContext node, WebhookDirectory directory, WebhookTraffic traffic)
    implements BackgroundWork<WebhookDefinition> {
  @Override
  public List<WebhookDefinition> all() {
    return directory.all();
  }

  @Override
  public String item() {
    return "message";
  }

  @Override
  public List<ResourceRoute> routes(WebhookDefinition webhook) {
    String path = webhook.name().path(node.directory().ownAccount());
    return List.of(Routes.between("POST " + path, webhook.settings().getTargetArn()).build());
  }

  @Override
  public void describe(WebhookDefinition webhook, ResourceSummary.Builder summary) {
    WebhookSettings settings = webhook.settings();
    summary
        .putDetails(
            "Format", settings.getFormat() == WebhookSettings.Format.S3 ? "S3 events" : "Raw")
        .putDetails("Headers", String.join(", ", settings.getHeadersList()));
  }

  @Override
  public CompletableFuture<Function<WebhookDefinition, ConnectorStatus>> status(
      List<WebhookDefinition> webhooks) {
    return traffic
        .totals(webhooks)
        .thenApply(totals -> each -> status(each, totals.get(each.id())));
  }

  private ConnectorStatus status(WebhookDefinition webhook, @Nullable WebhookStats stats) {
    if (stats == null) {
      return ConnectorHealth.UNKNOWN;
    }
    ConnectorStatus.Builder status =
        ConnectorStatus.newBuilder()
            .setState(stats.getMessages() > 0 ? "Active" : "No messages yet")
            .setLastError(stats.getLastError())
            .setLastErrorMillis(stats.getLastErrorMillis())
            .setLastDeliveryMillis(stats.getLastAcceptedMillis())
            .putTotals("Messages", stats.getMessages())
            .putTotals("Ignored", stats.getIgnored())
            .putTotals("Rejected", stats.getRejected())
            .putTotals("Wrong tokens", stats.getUnauthorized());
    if (!directory.hasTarget(webhook)) {
      status.setSeverity(Severity.BAD).setState("Target missing");
    } else if (stats.getLastErrorMillis() > stats.getLastAcceptedMillis()) {
      status.setSeverity(Severity.BAD).setState(ConnectorHealth.FAILING);
    } else if (stats.getLastUnauthorizedMillis() > stats.getLastAcceptedMillis()) {
      status.setSeverity(Severity.LOOK).setState("Wrong token");
    }
    return status.build();
  }
}
