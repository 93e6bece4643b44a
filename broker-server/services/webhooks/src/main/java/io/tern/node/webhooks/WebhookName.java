package io.tern.node.webhooks;

import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names a webhook. It has no region, because senders name none. */
record WebhookName(String account, String name) implements DefinitionName {
  static final String PATH_PREFIX = "/hooks/";

  static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::Webhooks::Webhook",
          "webhook",
          "webhooks",
          "webhook/",
          "webhooks:ListWebhooks",
          "webhooks:DescribeWebhook");

  private static final Pattern NAME =
      Pattern.compile("[A-Za-z0-9_-]{1," + WebhookLimits.NAME_CHARACTERS + "}");
  private static final Pattern PATH =
      Pattern.compile(PATH_PREFIX + "(?:(\\d{12})/)?(" + NAME.pattern() + ")/?");

  /** The webhook that a request is for. The cluster's own account may be left out of the path. */
  static Optional<WebhookName> ofPath(String path, String ownAccount) {
    Matcher parts = PATH.matcher(path);
    return parts.matches()
        ? Optional.of(
            new WebhookName(parts.group(1) == null ? ownAccount : parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  static Optional<WebhookName> ofArn(String text) {
    return TYPE.parse(text, (arn, name) -> new WebhookName(arn.account(), name));
  }

  static void check(String name) {
    if (!NAME.matcher(name).matches()) {
      throw WebhookError.VALIDATION.with(
          "The name of a webhook must have 1 to %d letters, digits, hyphens and underscores."
              .formatted(WebhookLimits.NAME_CHARACTERS));
    }
  }

  String path(String ownAccount) {
    return PATH_PREFIX + (account.equals(ownAccount) ? name : account + "/" + name);
  }

  @Override
  public String arn() {
    return TYPE.arn("", account, name);
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(WebhookService.NUMBER, "", account, name);
  }

  @Override
  public TernException notFound() {
    return WebhookError.NOT_FOUND.with("The webhook " + name + " does not exist.");
  }

  @Override
  public TernException alreadyExists() {
    return WebhookError.EXISTS.with("The webhook " + name + " already exists.");
  }
}
