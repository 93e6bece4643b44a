package io.tern.node.webhooks;

import io.tern.node.metrics.Metric;
import io.tern.node.service.AlertRule;
import java.util.List;

/** The metrics and the alert of webhooks. */
public final class WebhookMetric {
  static final Metric MESSAGES =
      new Metric("tern_webhook_messages", "Messages that a webhook has sent or published");
  static final Metric IGNORED =
      new Metric("tern_webhook_ignored", "Bucket events that S3 has no notification for");
  static final Metric UNAUTHORIZED =
      new Metric("tern_webhook_unauthorized", "Requests to a webhook with a wrong token, or none");
  static final Metric REJECTED =
      new Metric(
          "tern_webhook_rejected", "Requests with the right token that a webhook has rejected");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernWebhookRejects",
              REJECTED,
              0,
              AlertRule.ON_INCREASE,
              "webhooks",
              "A webhook has rejected requests.",
              "The Connectors page shows the webhook's last error. Its sender may not repeat the requests."));

  private WebhookMetric() {}
}
