package io.tern.definitions;

import io.grpc.StatusRuntimeException;
import io.tern.proto.webhooks.CreateWebhookRequest;
import io.tern.proto.webhooks.DescribeWebhookRequest;
import io.tern.proto.webhooks.UpdateWebhookRequest;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.support.CommandFailure;
import io.tern.support.SecretFile;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * A webhook that a definitions file asks for, and the calls that set it up.
 *
 * @param queue empty if its target is a topic
 * @param settings without the target
 */
record WebhookPlan(
    String name, String queue, String topic, WebhookSettings settings, String token) {
  /**
   * @param folder of the definitions file
   * @throws IllegalArgumentException with the line, if the element makes no sense
   */
  static WebhookPlan read(String name, Element webhook, Path folder) {
    String owner = title(name);
    webhook.allowOnly(owner, "queue", "topic", "format", "headers", "token", "tokenFile");
    if (webhook.has("queue") == webhook.has("topic")) {
      throw webhook.mistake(owner + " must have either a queue or a topic");
    }
    if (webhook.has("token") == webhook.has("tokenFile")) {
      throw webhook.mistake(owner + " must have either a token or a tokenFile");
    }
    WebhookSettings.Builder settings =
        WebhookSettings.newBuilder().setFormat(format(webhook.get("format")));
    webhook.get("headers").items().forEach(header -> settings.addHeaders(header.text()));
    return new WebhookPlan(
        name,
        webhook.get("queue").text(),
        webhook.get("topic").text(),
        settings.build(),
        webhook.has("token")
            ? webhook.get("token").text()
            : token(webhook.get("tokenFile"), folder));
  }

  private static WebhookSettings.Format format(Element format) {
    return switch (format.text().strip().toLowerCase(Locale.ROOT)) {
      case "", "raw" -> WebhookSettings.Format.RAW;
      case "s3" -> WebhookSettings.Format.S3;
      default -> throw format.mistake("the format of a webhook must be raw or s3");
    };
  }

  private static String token(Element file, Path folder) {
    try {
      return SecretFile.read(folder.resolve(file.text()));
    } catch (IOException | CommandFailure unreadable) {
      throw file.mistake(String.valueOf(unreadable.getMessage()));
    }
  }

  private static String title(String name) {
    return "webhook \"" + name + "\"";
  }

  String title() {
    return title(name);
  }

  /** The ARN of the webhook, if it exists. */
  Optional<String> find(Session session) {
    try {
      DescribeWebhookRequest request = DescribeWebhookRequest.newBuilder().setName(name).build();
      return Optional.of(session.webhooks().describeWebhook(request).getWebhook().getArn());
    } catch (StatusRuntimeException refusal) {
      if (Failures.isMissing(refusal)) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  void create(Session session, String targetArn) {
    var _ =
        session
            .webhooks()
            .createWebhook(
                CreateWebhookRequest.newBuilder()
                    .setName(name)
                    .setSettings(settings.toBuilder().setTargetArn(targetArn))
                    .setToken(token)
                    .build());
  }

  /** Whether it was different. */
  boolean update(Session session, String targetArn, boolean dryRun) {
    return session
        .webhooks()
        .updateWebhook(
            UpdateWebhookRequest.newBuilder()
                .setName(name)
                .setSettings(settings.toBuilder().setTargetArn(targetArn))
                .setToken(token)
                .setDryRun(dryRun)
                .build())
        .getChanged();
  }

  @Override
  public String toString() {
    return title();
  }
}
