package io.tern.command.webhook;

import io.tern.command.output.Value;
import io.tern.definitions.setup.Named;
import io.tern.proto.webhooks.DescribeWebhookRequest;
import io.tern.proto.webhooks.Webhook;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.proto.webhooks.WebhookStats;
import io.tern.support.rpc.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A webhook as the commands print it. */
record ShownWebhook(Webhook webhook) {
  static final List<String> HEADINGS =
      List.of("WEBHOOK", "TARGET", "FORMAT", "MESSAGES", "REJECTED", "STATUS");

  static Webhook describe(Session session, String name) {
    return session
        .webhooks()
        .describeWebhook(DescribeWebhookRequest.newBuilder().setName(name).build())
        .getWebhook();
  }

  List<String> row() {
    if (webhook.getDenied()) {
      return List.of(webhook.getName(), "-", "-", "-", "-", "no permission to describe");
    }
    WebhookStats stats = webhook.getStats();
    return List.of(
        webhook.getName(),
        target(),
        format(),
        count(stats.getMessages()),
        count(stats.getRejected()),
        status());
  }

  List<List<String>> pairs() {
    WebhookStats stats = webhook.getStats();
    List<List<String>> pairs = new ArrayList<>();
    pairs.add(List.of("Name", webhook.getName()));
    pairs.add(List.of("ARN", webhook.getArn()));
    pairs.add(List.of("Path", webhook.getPath()));
    pairs.add(List.of("Target", webhook.getSettings().getTargetArn()));
    pairs.add(List.of("Format", format()));
    pairs.add(List.of("Headers", String.join(", ", webhook.getSettings().getHeadersList())));
    pairs.add(List.of("Created", time(webhook.getCreatedMillis())));
    pairs.add(List.of("Old token valid until", time(webhook.getOldTokenUntilMillis())));
    pairs.add(List.of("Status", status()));
    pairs.add(List.of("Messages", count(stats.getMessages())));
    pairs.add(List.of("Ignored events", count(stats.getIgnored())));
    pairs.add(List.of("Rejected requests", count(stats.getRejected())));
    pairs.add(List.of("Wrong tokens", count(stats.getUnauthorized())));
    pairs.add(List.of("Last message", time(stats.getLastAcceptedMillis())));
    pairs.add(
        List.of(
            "Last error", (time(stats.getLastErrorMillis()) + " " + stats.getLastError()).strip()));
    pairs.removeIf(pair -> pair.getLast().isEmpty());
    return pairs;
  }

  Value.Fields fields() {
    Value.Fields named =
        Value.fields()
            .with("name", webhook.getName())
            .with("arn", webhook.getArn())
            .with("path", webhook.getPath());
    if (webhook.getDenied()) {
      return named;
    }
    WebhookSettings settings = webhook.getSettings();
    long oldUntil = webhook.getOldTokenUntilMillis();
    Value.Fields fields =
        named
            .with("target", settings.getTargetArn())
            .with("targetMissing", webhook.getTargetMissing())
            .with("format", format())
            .with("headers", Value.texts(settings.getHeadersList()))
            .with("created", time(webhook.getCreatedMillis()))
            .withIf(oldUntil > 0, "oldTokenValidUntil", time(oldUntil));
    WebhookStats stats = webhook.getStats();
    boolean hasError = stats.getLastErrorMillis() > 0;
    return !webhook.hasStats()
        ? fields
        : fields
            .with("status", status())
            .with("messages", stats.getMessages())
            .with("ignored", stats.getIgnored())
            .with("rejected", stats.getRejected())
            .with("unauthorized", stats.getUnauthorized())
            .withIf(stats.getMessages() > 0, "lastMessageAt", time(stats.getLastAcceptedMillis()))
            .withIf(hasError, "lastError", stats.getLastError())
            .withIf(hasError, "lastErrorAt", time(stats.getLastErrorMillis()));
  }

  String target() {
    String arn = webhook.getSettings().getTargetArn();
    return Named.ofArn(arn).map(named -> named.kind().word() + " " + named.name()).orElse(arn);
  }

  private String format() {
    return webhook.getSettings().getFormat().name().toLowerCase(Locale.ROOT);
  }

  private String status() {
    WebhookStats stats = webhook.getStats();
    if (webhook.getTargetMissing()) {
      return "target missing";
    }
    if (!webhook.hasStats()) {
      return "unknown";
    }
    if (stats.getLastErrorMillis() > stats.getLastAcceptedMillis()) {
      return "failing";
    }
    if (stats.getLastUnauthorizedMillis() > stats.getLastAcceptedMillis()) {
      return "wrong token";
    }
    return stats.getMessages() == 0 ? "no messages yet" : "ok";
  }

  private String count(long number) {
    return webhook.hasStats() ? Long.toString(number) : "-";
  }

  private static String time(long millis) {
    return millis == 0 ? "" : Instant.ofEpochMilli(millis).toString();
  }
}
