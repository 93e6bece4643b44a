package io.tern.node.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.secrets.Keyring;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What the catalogue stores of a webhook. */
class WebhookDefinitionTest {
  private static final String FIRST = "the-first-long-token-0001";
  private static final String SECOND = "the-second-long-token-002";
  private static final WebhookDefinition CREATED =
      WebhookDefinition.create(
          new WebhookName("000000000000", "uploads"),
          -7,
          1_000,
          WebhookSettings.newBuilder()
              .setTargetArn("arn:aws:sns:us-east-1:000000000000:uploads")
              .setFormat(WebhookSettings.Format.S3)
              .addHeaders("X-Event")
              .addHeaders("User-Agent")
              .build(),
          FIRST);

  /** Never change these values: data folders and backups hold the like. */
  @Test
  void whatTheFirstVersionStoredMeansTheSame() {
    ResourceDefinition stored =
        new ResourceDefinition(
            ServiceDefinitions.key(5, "", "000000000000", "uploads"),
            2,
            new TreeMap<>(
                Map.of(
                    "tern:id", "-7",
                    "id", "-7",
                    "created", "1000",
                    "target", "arn:aws:sns:us-east-1:000000000000:uploads",
                    "format", "S3",
                    "headers", "X-Event\nUser-Agent",
                    "token", "37016105078966403cf1ea47087efe9a4163a27d949819b87c6b3a701828a0bf",
                    "oldToken", "223433cbdfb340003d4a134bce2b2b7e93baa0ec9717d405422ddefcbd12dad2",
                    "oldUntil", "2500")));
    WebhookDefinition rotated = CREATED.withToken(SECOND, 2_000, 500);

    assertThat(WebhookDefinition.parse(stored)).isEqualTo(rotated);
    assertThat(rotated.attributes(new Keyring())).isEqualTo(stored.attributes());
    assertThat(rotated.name().key()).isEqualTo(stored.key());
  }

  @Test
  void aReplacedTokenIsAcceptedOnlyDuringItsGracePeriod() {
    WebhookDefinition rotated = CREATED.withToken(SECOND, 2_000, 500);

    assertThat(rotated.accepts(FIRST, 2_499)).isTrue();
    assertThat(rotated.accepts(FIRST, 2_500)).isFalse();
    assertThat(rotated.accepts(SECOND, 2_500)).isTrue();
    assertThat(rotated.accepts("", 0)).isFalse();
    assertThat(CREATED.withToken(SECOND, 2_000, 0).accepts(FIRST, 1_999)).isFalse();
    assertThat(rotated.withToken(SECOND, 2_100, 0)).isEqualTo(rotated);
  }

  @Test
  void onlyOtherAccountsAreNamedInPaths() {
    WebhookName foreign = new WebhookName("111111111111", "uploads");

    for (WebhookName name : new WebhookName[] {CREATED.name(), foreign}) {
      assertThat(WebhookName.ofPath(name.path("000000000000"), "000000000000")).contains(name);
    }
    assertThat(CREATED.name().path("000000000000")).isEqualTo("/hooks/uploads");
    assertThat(WebhookName.ofPath("/hooks/../uploads", "000000000000")).isEmpty();
  }
}
