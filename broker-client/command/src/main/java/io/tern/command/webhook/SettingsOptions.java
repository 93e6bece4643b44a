package io.tern.command.webhook;

import io.tern.definitions.setup.Named;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The settings of a webhook as options. For the commands that create and update one. */
final class SettingsOptions {
  private enum Format {
    RAW,
    S3
  }

  @CommandLine.Option(
      names = "--queue",
      paramLabel = "NAME",
      description = "The queue that the webhook sends to.")
  private @Nullable String queue;

  @CommandLine.Option(
      names = "--topic",
      paramLabel = "NAME",
      description = "The topic that the webhook publishes to.")
  private @Nullable String topic;

  @CommandLine.Option(
      names = "--bus",
      paramLabel = "NAME",
      description = "The event bus that the webhook puts bucket events on. It needs --format s3.")
  private @Nullable String bus;

  @CommandLine.Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "raw makes the body the message, and is the default for a new webhook. s3 converts the"
              + " events of MinIO and SeaweedFS to those of Amazon S3.")
  private @Nullable Format format;

  @CommandLine.Option(
      names = "--header",
      paramLabel = "NAME",
      description =
          "A request header that becomes a message attribute. You can repeat this option. An"
              + " empty name stands for no headers.")
  private @Nullable List<String> headers;

  void check(boolean needsTarget) {
    if (queue != null && topic != null) {
      throw CommandFailure.usage("give --queue or --topic, not both");
    }
    if (bus != null && (queue != null || topic != null)) {
      throw CommandFailure.usage("--bus cannot be combined with --queue or --topic");
    }
    if (needsTarget && queue == null && topic == null && bus == null) {
      throw CommandFailure.usage("give --queue or --topic, or --bus");
    }
  }

  /** Those settings, with the ones that are given replaced. */
  WebhookSettings over(WebhookSettings present, Session session) {
    WebhookSettings.Builder settings = present.toBuilder();
    if (queue != null) {
      settings.setTargetArn(QueueNames.arn(session, queue));
    }
    if (topic != null) {
      settings.setTargetArn(TopicNames.arn(session, topic));
    }
    if (bus != null) {
      settings.setTargetArn(new Named(Named.Kind.BUS, bus).arn(session));
    }
    if (format != null) {
      settings.setFormat(WebhookSettings.Format.valueOf(format.name()));
    }
    if (headers != null) {
      settings
          .clearHeaders()
          .addAllHeaders(headers.stream().filter(name -> !name.isEmpty()).toList());
    }
    return settings.build();
  }
}
