package io.tern.command.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which lines of the audit log end up in whose policy. */
class MissingPermissionsTest {
  private static final String SHOP = "iam::000000000000:user/shop";

  private final MissingPermissions missing = new MissingPermissions("");
  private final List<String> warnings = new ArrayList<>();

  @Test
  void aCallerWhoOnlyClaimsANameAddsNothingToThatUser() {
    log(SHOP, "SHOPKEY", "sqs:ListQueues", " authenticated=true");
    log(SHOP, "shop", "sqs:DeleteQueue", " authenticated=false");
    log(SHOP, "shop", "tern:ApplyAccess", " authenticated=false");
    Map<String, Object> policies = missing.policies(warnings::add);
    assertThat(policies).containsOnlyKeys("shop", "unauthenticated-shop");
    assertThat(policies.get("shop")).asString().contains("[sqs:ListQueues]");
    assertThat(policies.get("unauthenticated-shop"))
        .asString()
        .contains("[sqs:DeleteQueue]")
        .doesNotContain("tern:");
    assertThat(warnings).anyMatch(line -> line.contains("does not get tern:ApplyAccess"));
  }

  @Test
  void anActionOfOperatorsComesWithAWarning() {
    log(SHOP, "SHOPKEY", "tern:DrainNode", " authenticated=true");
    assertThat(missing.policies(warnings::add).get("shop")).asString().contains("tern:DrainNode");
    assertThat(warnings).singleElement().asString().startsWith("shop allows tern:DrainNode");
  }

  @Test
  void callersWhoShareANameAreKeptApart() {
    for (String caller :
        List.of(
            SHOP, "iam::111111111111:user/team/shop", "sts::000000000000:assumed-role/shop/a")) {
      log(caller, "KEY", "sqs:ListQueues", " authenticated=true");
    }
    assertThat(missing.policies(warnings::add))
        .containsOnlyKeys(
            "shop-user-000000000000", "shop-user-111111111111", "shop-role-000000000000");
  }

  @Test
  void allTopicsAreSuggestedOnlyForActionsOfTheAccount() {
    String topics = "arn:aws:sns:us-east-1:000000000000:*";
    log(SHOP, "KEY", "sns:ListTopics", topics, " authenticated=true");
    log(SHOP, "KEY", "sns:CreateTopic", topics, " authenticated=true");
    assertThat(missing.policies(warnings::add).get("shop"))
        .asString()
        .contains("[sns:ListTopics]", topics);
  }

  private void log(String caller, String key, String action, String mark) {
    log(caller, key, action, "*", mark);
  }

  private void log(String caller, String key, String action, String resource, String mark) {
    missing.read(
        "2026-01-01T00:00:00.000Z INFO  audit access=would-refuse caller=arn:aws:%s key=%s address=127.0.0.1 action=%s resource=%s reason=IDENTITY_SILENT%s count=1"
            .formatted(caller, key, action, resource, mark));
  }
}
