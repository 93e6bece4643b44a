package io.tern.contract;

import static io.tern.contract.ContractNode.ALL;
import static io.tern.contract.ContractNode.OTHER_ACCOUNT;
import static io.tern.contract.ContractNode.OWNER;
import static io.tern.contract.ContractNode.WITHIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.proto.access.CheckAccessResult;
import io.tern.protocols.policy.Actions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The clauses of the contract that need only one resource on a node that requires authentication.
 */
record Clauses(ContractNode node) {
  private static final String DENIED = "PERMISSION_DENIED";

  Map<String, Consumer<Instance>> byName() {
    return new TreeMap<>(
        Map.of(
            "spellings",
            this::spellings,
            "accounts",
            this::accounts,
            "tags",
            this::tags,
            "audit",
            this::audit,
            "secrets",
            this::secrets,
            "read-only",
            this::readOnly));
  }

  private void spellings(Instance resource) {
    String only = "{'Effect':'%s','Action':'*','Resource':'" + resource.checkedArn() + "'}";
    String allowed = node.user(only.formatted("Allow"));
    String denied = node.user(ALL, only.formatted("Deny"));
    assertReads(resource, allowed, denied);
    String arn = resource.arn();
    for (String odd :
        List.of(
            arn.replace(":aws:", ":aws-cn:"),
            arn.replace("us-east-1", "eu-west-1"),
            arn.replace("us-east-1", ""),
            arn.replace("000000000000", ""),
            arn.replace("000000000000", OTHER_ACCOUNT),
            arn.toUpperCase(Locale.ROOT),
            arn + "/",
            arn + "/x",
            arn + ":1",
            arn + " ",
            arn + "x/" + arn)) {
      for (String read : resource.calls("read")) {
        if (read.contains(arn)) {
          assertThat(refusal(resource, denied, read.replace(arn, odd)))
              .as("read as " + odd)
              .isNotEmpty()
              .doesNotContain("INTERNAL");
        }
      }
    }
    String read = resource.call("read");
    for (String name : read.contains(arn) ? List.of(arn) : List.of(arn, resource.id())) {
      for (String user : List.of(allowed, denied)) {
        String check =
            "access.Access/CheckAccess principal: '%s' action: '%s' resource: '%s'"
                .formatted(user, Call.of(read).action(), name);
        assertThat(((CheckAccessResult) node.call(OWNER, check)).getAllowed())
            .as(check)
            .isEqualTo(user.equals(allowed));
      }
    }
  }

  /** Empty if the user gets data. */
  private String refusal(Instance resource, String user, String read) {
    String error = node.error(user, read);
    return error.isEmpty()
            && resource.sample().has("missing")
            && node.call(user, read).getSerializedSize() == 0
        ? "nothing found"
        : error;
  }

  private void assertReads(Instance resource, String allowed, String denied) {
    for (String read : resource.calls("read")) {
      assertThat(node.error(allowed, read)).as("allowed: " + read).isEmpty();
      assertThat(node.error(denied, read)).as("denied: " + read).contains(DENIED);
    }
    assertThat(node.arns(denied, resource.sample()))
        .as("listed despite a Deny")
        .doesNotContain(resource.arn());
  }

  private void accounts(Instance resource) {
    node.declare(
        """
        accounts { id: '%1$s' } users { account: '%1$s' name: 'neighbour' policies: 'TernFullAccess' }
        keys { account: '%1$s' id: 'neighbour' user: 'neighbour' secret: 'neighbour' }
        """
            .formatted(OTHER_ACCOUNT));
    assertThat(node.arns("neighbour", resource.sample()))
        .as("listed for another account")
        .isEmpty();
    for (String read : resource.calls("read")) {
      assertThat(refusal(resource, "neighbour", read)).as("another account: " + read).isNotEmpty();
    }
    var _ = node.error("neighbour", resource.call("delete"));
    assertThat(node.arns(OWNER, resource.sample())).contains(resource.arn());
  }

  private void tags(Instance resource) {
    assertReads(
        resource,
        node.user(when("Allow", "aws:ResourceTag/team", resource.team())),
        node.user(ALL, when("Deny", "aws:ResourceTag/team", resource.team())));
    Instance next = node.prepare(resource.sample(), "tagged");
    String notRed = node.user(ALL, when("Deny", "aws:RequestTag/team", "red"));
    String noTeam =
        node.user(ALL, when("Deny", "aws:TagKeys", "team").replace("String", "ForAnyValue:String"));
    assertThat(node.error(notRed, next.creation("red"))).contains(DENIED);
    assertThat(node.error(noTeam, next.creation("blue"))).contains(DENIED);
    String tooMany =
        IntStream.range(0, 50)
            .mapToObj(i -> " tags { key: 'k" + i + "' value: 'v' }")
            .collect(Collectors.joining());
    assertThat(node.error(OWNER, next.creation("blue") + tooMany)).containsIgnoringCase("tag");
    assertThat(node.error(notRed, next.creation("blue"))).isEmpty();
  }

  private static String when(String effect, String key, String value) {
    return "{'Effect':'%s','Action':'*','Resource':'*','Condition':{'StringEquals':{'%s':'%s'}}}"
        .formatted(effect, key, value);
  }

  private void audit(Instance resource) {
    String user = node.user(ALL);
    Instance another = node.create(user, resource.sample(), "audited");
    assertThat(auditLine(user, another.call("create"))).contains(another.name());
    resource.calls("delete").forEach(line -> node.call(user, line));
    String type = resource.sample().has("checked") ? "Tern::Cluster" : resource.sample().type();
    assertThat(auditLine(user, resource.call("delete")))
        .as("the audit event")
        .contains(resource.id(), '"' + resource.checkedArn() + '"', '"' + type + '"');
    assertThat(node.arns(OWNER, resource.sample())).doesNotContain(resource.arn());
  }

  private String auditLine(String user, String call) {
    String event = "\"eventName\":\"" + Call.of(call).method().getBareMethodName() + '"';
    return await()
        .atMost(WITHIN)
        .pollDelay(Duration.ZERO)
        .until(
            () ->
                node.log()
                    .lines()
                    .filter(line -> line.contains(user) && line.contains(event))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private void secrets(Instance resource) {
    String user = node.user(ALL);
    Map<String, String> places = new TreeMap<>();
    resource.calls("read").forEach(read -> places.put(read, node.call(OWNER, read).toString()));
    places.put("a second creation", node.error(user, resource.call("create")));
    places.put("ListResources", node.summary(resource).toString());
    places.put("the audit event", auditLine(user, resource.call("create")));
    places.put("the log", node.log());
    places.put("the metrics", node.process().metrics());
    assertThat(places.keySet())
        .filteredOn(place -> places.getOrDefault(place, "").contains(resource.secret()))
        .as("places that show the secret")
        .isEmpty();
  }

  /** Finds a service that is missing from {@code apis.proto} or from the built-in policies. */
  private void readOnly(Instance resource) {
    node.declare(
        "users { name: 'viewer' policies: 'TernReadOnly' } keys { id: 'viewer' user: 'viewer' secret: 'viewer' }");
    assertThat(node.error("viewer", resource.call("read"))).as("TernReadOnly").isEmpty();
    assertThat(node.arns("viewer", resource.sample())).contains(resource.arn());
    assertThat(node.error("viewer", resource.call("delete"))).contains(DENIED);
    assertThat(Actions.deciding(Call.of(resource.call("read")).action())).isPresent();
  }
}
