package io.tern.node.webhooks;

import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One revision of a webhook, as the catalogue stores it.
 *
 * @param id random; tells webhooks of the same name apart
 * @param oldToken the one that was replaced last, which is accepted before {@code oldUntilMillis}
 */
record WebhookDefinition(
    WebhookName name,
    long id,
    long createdMillis,
    WebhookSettings settings,
    TokenHash token,
    TokenHash oldToken,
    long oldUntilMillis)
    implements Definition {
  static WebhookDefinition create(
      WebhookName name, long id, long nowMillis, WebhookSettings settings, String token) {
    return new WebhookDefinition(
        name, id, nowMillis, settings, TokenHash.of(id, token), TokenHash.NONE, 0);
  }

  static WebhookDefinition parse(ResourceDefinition resource) {
    Map<String, String> stored = resource.attributes();
    WebhookSettings.Builder settings =
        WebhookSettings.newBuilder()
            .setTargetArn(stored.getOrDefault("target", ""))
            .setFormat(WebhookSettings.Format.valueOf(stored.getOrDefault("format", "")));
    stored.getOrDefault("headers", "").lines().forEach(settings::addHeaders);
    return new WebhookDefinition(
        new WebhookName(resource.key().account(), ServiceDefinitions.name(resource.key())),
        Long.parseLong(stored.getOrDefault("id", "")),
        Long.parseLong(stored.getOrDefault("created", "")),
        settings.build(),
        new TokenHash(stored.getOrDefault("token", "")),
        new TokenHash(stored.getOrDefault("oldToken", "")),
        Long.parseLong(stored.getOrDefault("oldUntil", "")));
  }

  @Override
  public String arn() {
    return name.arn();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    return ServiceDefinitions.identified(
        new TreeMap<>(
            Map.of(
                "id", Long.toString(id),
                "created", Long.toString(createdMillis),
                "target", settings.getTargetArn(),
                "format", settings.getFormat().name(),
                "headers", String.join("\n", settings.getHeadersList()),
                "token", token.hex(),
                "oldToken", oldToken.hex(),
                "oldUntil", Long.toString(oldUntilMillis))),
        id);
  }

  Target target() {
    return Target.of(settings.getTargetArn());
  }

  boolean accepts(String given, long nowMillis) {
    TokenHash hash = TokenHash.of(id, given);
    return token.matches(hash) || (nowMillis < oldUntilMillis && oldToken.matches(hash));
  }

  WebhookDefinition with(WebhookSettings next) {
    return new WebhookDefinition(name, id, createdMillis, next, token, oldToken, oldUntilMillis);
  }

  /**
   * With another token; unchanged for the one that it has.
   *
   * @param graceMillis how long the present token is still accepted
   */
  WebhookDefinition withToken(String next, long nowMillis, long graceMillis) {
    TokenHash hash = TokenHash.of(id, next);
    if (token.matches(hash)) {
      return this;
    }
    // Without a grace period nothing is kept: a node whose clock is behind must not accept it.
    return graceMillis == 0
        ? new WebhookDefinition(name, id, createdMillis, settings, hash, TokenHash.NONE, 0)
        : new WebhookDefinition(
            name, id, createdMillis, settings, hash, token, nowMillis + graceMillis);
  }
}
