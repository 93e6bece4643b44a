package io.tern.node.links;

import io.tern.node.catalogue.LinkKeys;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.outbound.WebAddress;
import io.tern.node.secrets.EncryptedDefinitions;
import io.tern.node.secrets.Keyring;
import io.tern.proto.links.Remote;
import io.tern.proto.links.RemoteSecret;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A remote as the catalogue stores it, with its secret decrypted. */
record RemoteDefinition(Remote settings, RemoteSecret secret) {
  /** The group is the region. */
  static final Pattern AWS_HOST =
      Pattern.compile("sqs(?:-fips)?\\.([a-z0-9-]+)\\.(?:amazonaws\\.com(?:\\.cn)?|api\\.aws)");

  private static final String ROLE = "role";
  private static final String EXTERNAL_ID = "externalId";
  private static final String STS_URL = "stsUrl";
  private static final String URLS = "urls";
  private static final String REGION = "region";
  private static final String ACCESS_KEY_ID = "accessKeyId";

  /** All but the secret. */
  static Remote settings(ResourceDefinition resource) {
    Map<String, String> stored = resource.attributes();
    return Remote.newBuilder()
        .setName(LinkKeys.name(resource.key()))
        .addAllUrls(stored.getOrDefault(URLS, "").lines().toList())
        .setRegion(stored.getOrDefault(REGION, ""))
        .setAccessKeyId(stored.getOrDefault(ACCESS_KEY_ID, ""))
        .setRoleArn(stored.getOrDefault(ROLE, ""))
        .setExternalId(stored.getOrDefault(EXTERNAL_ID, ""))
        .setStsUrl(stored.getOrDefault(STS_URL, ""))
        .addAllQueueArns(stored.getOrDefault(LinkKeys.QUEUE_ARNS, "").lines().toList())
        .build();
  }

  static RemoteDefinition of(ResourceDefinition resource, Keyring keyring) {
    String[] secret = keyring.definitions().decryptSecret(resource).split("\n", 2);
    return new RemoteDefinition(
        settings(resource),
        RemoteSecret.newBuilder().setSecretAccessKey(secret[0]).setSessionToken(secret[1]).build());
  }

  /** The command that stores it in place of that revision. */
  TopicDefinitionCommand.PutResource put(long revision, Keyring keyring) {
    ResourceKey key = LinkKeys.remote(name());
    SortedMap<String, String> attributes = new TreeMap<>();
    attributes.put(URLS, String.join("\n", settings.getUrlsList()));
    attributes.put(REGION, settings.getRegion());
    attributes.put(ACCESS_KEY_ID, settings.getAccessKeyId());
    if (!settings.getRoleArn().isEmpty()) {
      attributes.put(ROLE, settings.getRoleArn());
      attributes.put(EXTERNAL_ID, settings.getExternalId());
      attributes.put(STS_URL, settings.getStsUrl());
    }
    attributes.put(LinkKeys.QUEUE_ARNS, String.join("\n", settings.getQueueArnsList()));
    attributes.put(
        EncryptedDefinitions.SERVICE_SECRET,
        keyring
            .definitions()
            .encryptSecret(key, secret.getSecretAccessKey() + "\n" + secret.getSessionToken()));
    return new TopicDefinitionCommand.PutResource(key, revision, attributes);
  }

  String name() {
    return settings.getName();
  }

  /** Where the role is assumed while SQS is called at that URL. Tern serves both at one address. */
  String stsUrl(String sqsUrl) {
    if (!settings.getStsUrl().isEmpty()) {
      return settings.getStsUrl();
    }
    boolean isAws = AWS_HOST.matcher(WebAddress.parse(sqsUrl).orElseThrow().host()).matches();
    return isAws ? sqsUrl.replaceFirst("(?i)//sqs", "//sts") : sqsUrl;
  }

  /** Empty if requests are not signed. */
  Optional<DeliveryConfig.Credentials> credentials() {
    return Optional.of(settings.getAccessKeyId())
        .filter(id -> !id.isEmpty())
        .map(id ->
            new DeliveryConfig.Credentials(
                id, secret.getSecretAccessKey(), settings.getRegion(), secret.getSessionToken()));
  }

  /** Without the secret. */
  @Override
  public String toString() {
    return "RemoteDefinition[" + name() + "]";
  }
}
