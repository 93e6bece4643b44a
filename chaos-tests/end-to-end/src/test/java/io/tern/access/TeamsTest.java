package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static io.tern.access.ClosedNode.B;
import static io.tern.access.ClosedNode.statement;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.grpc.ServiceDescriptor;
import io.tern.access.TeamCases.Case;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * With no operation does one team learn or change anything of another, and with none does an
 * operator without tern:ActInAccount read a team's message. The cases are in teams.txt.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TeamsTest {
  private static final String C = "222222222222";

  /** It is in the team's names, tags and messages, and in no request of the others. */
  private static final String MARKER = "hush";

  private static final String CONTENT = MARKER + "content";
  private static final String CONTENT_IN_JSON =
      Base64.getEncoder().encodeToString(CONTENT.getBytes(UTF_8));

  /** These stand for a resource of the team without naming its account. */
  private static final Set<String> HANDLES =
      Set.of("receipt", "task", "token", "iterator", "mapping", "key");

  /** These only filter or describe the caller's own resources by what the request names. */
  private static final Set<String> FILTERS =
      Set.of(
          "console GetTopology",
          "console ListResources",
          "console ListRoutes",
          "cloudwatch ListMetrics",
          "events ListRuleNamesByTarget",
          "session May");

  private static final Pattern READS_MESSAGES =
      Pattern.compile(
          "\\w+ (ReceiveMessage|Peek|Consume|BrowseMessages|SearchArchive|GetRecords|SubscribeToShard|GetItem|Query|Scan)");
  private static final Pattern WRITES_MESSAGES =
      Pattern.compile(
          "\\w+ ((Send|Delete|Change)Message.*|Publish.*|Produce|TakeOut|MoveMatches|PutRecord.*|PutEvents|\\w+Items?)");
  private static final Pattern FAILED_ENTRY =
      Pattern.compile("<Code>|\\b(error_)?code: |\"(Error)?Code\":");

  private enum Port {
    AWS,
    GRPC,
    CONSOLE
  }

  private final TeamCases table = new TeamCases();
  private final ClosedNode node;
  private final Visitor team;
  private final Visitor rival;
  private final Visitor operator;
  private final Visitor guest;
  private final Map<String, String> cookies = new HashMap<>();
  private final Set<String> inConsole = new HashSet<>();
  private final Map<String, Case> touchedByGuest = new HashMap<>();

  /** One of everything, which no request names, so that lists have something to give away. */
  private final Things unnamed;

  private final List<String> unnamedAtFirst = new ArrayList<>();
  private int names;

  TeamsTest() throws IOException, GeneralSecurityException {
    node = new ClosedNode("teams");
    try {
      node.declare(
          "accounts { id: '%s' name: '%s' } accounts { id: '%s' }".formatted(B, MARKER, C));
      team = node.user(B, "team", "*", List.of("*", "iam:*"));
      rival = node.user(C, "rival", "*", List.of("*", "iam:*"));
      guest = node.user(A, "guest", "*", List.of("*")).actingIn(B);
      operator =
          node.userWith(
              "operator",
              statement("Allow", "*", "*"),
              statement("Deny", "tern:ActInAccount", "*"),
              statement("Deny", "tern:BackUpPartition", "*"),
              statement("Deny", "tern:FollowLog", "*"),
              statement("Deny", "tern:ApplyAccess", "*"),
              statement("Deny", "tern:SetAccessMode", "*"));
      unnamed = table.things(team, B, MARKER + "name", MARKER);
      findConsoleOperations();
    } catch (RuntimeException | AssertionError failure) {
      node.close();
      throw failure;
    }
  }

  private void findConsoleOperations() {
    for (ServiceDescriptor service : Operations.SERVICES) {
      for (Operation operation : OperationTable.of(service).operations()) {
        if (ConsoleCalls.has(node, operation.key())) {
          inConsole.add(service.getName() + "/" + operation.name());
        }
      }
    }
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void everyOperationOfEveryServiceHasACase() throws IOException {
    try (Stream<Path> files = Files.list(Checkout.file("proto/src/main/proto/api"))) {
      for (Path file : files.toList()) {
        Pattern.compile("(?m)^service (\\w+)")
            .matcher(Files.readString(file))
            .results()
            .forEach(found ->
                assertThat(Operations.SERVICES)
                    .anyMatch(
                        each -> each.getName().endsWith("." + found.group(1)), found.group()));
      }
    }
    assertThat(cases().map(Case::operation)).hasSameElementsAs(Operations.names());
    assertThat(inConsole).contains("tern.sqs.Sqs/SendMessage", "tern.console.Console/TakeOut");
  }

  @Order(0)
  @Test
  void theTeamHasOneOfEverything() {
    var _ = table.things(team, B, MARKER + "gone", MARKER).get("deleted-queue");
    var _ =
        unnamed.fill(
            """
            {message} {dead-letters} {subscription} {archive} {device} {consumer} {table} {metric}
            {delivery-stream} {mapping} {webhook} {schedule} {target} {alarm} {key}
            {entitled-person} {entitled-group} {entitled-role}
            """);
    unnamedAtFirst.addAll(table.state(unnamed));
  }

  Stream<Case> cases() {
    return table.cases().stream();
  }

  @Order(1)
  @ParameterizedTest
  @MethodSource("cases")
  void onlyTheTeamAndItsGuestsReachItsResources(Case given) {
    Things things = fresh(given);
    String request = things.fill(given.request());
    if (given.kinds().isEmpty() && given.operation().matches("sns Set.*|console OptOut.*")) {
      var _ = things.get("sms-settings");
    }
    List<String> before = things.owner().equals(team) ? table.state(things) : List.of();

    intrude(rival, given, things, table.things(rival, C, things.get("name"), "own"));
    intrude(operator, given, things, table.things(node.owner, A, things.get("name"), "own"));
    boolean isOnlyAws = ports(given).equals(List.of(Port.AWS));
    if (isOnlyAws && given.isOfCluster()) {
      succeeds(node.owner, Port.AWS, given, request);
    } else if (isOnlyAws) {
      // This port serves no guests.
      learnsNothing(guest, Port.AWS, given, things, request);
    }

    if (things.owner().equals(team)) {
      assertThat(table.state(things)).isEqualTo(before);
    }
    // DoorsTest shows that the requests for the cluster succeed.
    if (!given.isOfCluster()) {
      succeeds(team, ports(given).getFirst(), given, request);
      for (Port port : ports(given)) {
        if (port != Port.AWS) {
          succeedsAsGuest(port, given, things);
        }
      }
    }
  }

  private Things fresh(Case given) {
    String name = "case" + names++ + "x";
    return given.isOfCluster() && !given.operation().startsWith("console")
        ? table.things(node.owner, A, name, "own")
        : table.things(team, B, name, MARKER);
  }

  private void succeedsAsGuest(Port port, Case given, Things used) {
    Things things = given.operation().matches("\\w+ (Get|List|Describe).*") ? used : fresh(given);
    String request = things.fill(given.request());
    succeeds(guest, port, given, request);
    if (Stream.of(READS_MESSAGES, WRITES_MESSAGES)
            .anyMatch(each -> each.matcher(given.operation()).matches())
        && !things.has("number")) {
      touchedByGuest.put(things.get("name"), given);
    }
  }

  private void succeeds(Visitor who, Port port, Case given, String request) {
    Told told = call(who, port, given.operation(), request);
    String what = "%s %s over %s: %s".formatted(who.key(), given, port, told);
    if (!given.error().isEmpty()) {
      assertThat(told.code()).as(what).isEqualTo(given.error());
      return;
    }
    assertThat(isSuccess(told)).as(what).isTrue();
    if (READS_MESSAGES.matcher(given.operation()).matches()) {
      assertThat(told.text()).as(what).containsAnyOf(CONTENT, CONTENT_IN_JSON);
    }
  }

  /**
   * @param own the intruder's resources, which have the same name as the team's
   */
  private void intrude(Visitor who, Case given, Things things, Things own) {
    String request = things.fill(given.request());
    List<String> mixed = given.isOfCluster() ? List.of() : mixed(given, things, own);
    for (Port port : ports(given)) {
      learnsNothing(who, port, given, things, request);
      Told asking = learnsNothing(who.actingIn(B), port, given, things, request);
      if (port != Port.AWS && !given.operation().startsWith("session")) {
        asking.refused();
      }
    }
    Set<String> others = new LinkedHashSet<>(mixed);
    String url = "http://localhost(?::\\d+)?/" + B + "/";
    others.add(request.replaceAll(url, ""));
    others.add(request.replaceAll(url, "arn:aws:sqs:us-east-1:" + B + ":"));
    others.add(request.replaceAll(url, "https://sqs.eu-west-1.amazonaws.com/" + B + "/"));
    others.add(request.replace(":us-east-1:", ":eu-west-1:"));
    others.remove(request);
    others.forEach(other -> learnsNothing(who, ports(given).getFirst(), given, things, other));
  }

  /** Requests that name one thing of the team among the intruder's own. */
  private static List<String> mixed(Case given, Things things, Things own) {
    List<String> all = new ArrayList<>();
    for (String kind : given.kinds()) {
      String theirs = things.get(kind);
      if (given.kinds().size() > 1
          && (HANDLES.contains(kind) || theirs.contains(B))
          && !theirs.contains("placeholder")) {
        all.add(own.fill(given.request().replace("{" + kind + "}", theirs)));
      }
    }
    return all;
  }

  @CanIgnoreReturnValue
  private Told learnsNothing(Visitor who, Port port, Case given, Things things, String request) {
    Told told = call(who, port, given.operation(), request);
    String what =
        "%s in '%s' over %s, %s %s: %s"
            .formatted(who.key(), who.account(), port, given.operation(), request, told);
    assertThat(told.text()).as(what).doesNotContain(CONTENT, CONTENT_IN_JSON);
    boolean isRival = who.key().equals(rival.key());
    if (isRival || !given.operation().matches("(console|access) .*")) {
      assertThat(told.text()).as(what).doesNotContain(MARKER);
    }
    // A role that does not exist is only a placeholder.
    boolean namesTeam =
        request.replace(B + ":role/placeholder", "").contains(B)
            || given.kinds().stream()
                .anyMatch(kind -> HANDLES.contains(kind) && request.contains(things.get(kind)));
    if (given.isOfCluster()) {
      if (isRival) {
        assertThat(told.code()).as(what).isIn("AccessDenied", "NoSuchEntity");
      }
    } else if (namesTeam) {
      assertThat(isSuccess(told) && !FILTERS.contains(given.operation())).as(what).isFalse();
    } else if (isRival && !request.contains(B)) {
      assertThat(told.text().replace(B + ":role/placeholder", "")).as(what).doesNotContain(B);
    }
    if (given.operation().equals("session May")) {
      assertThat(told.text()).as(what).doesNotContain("sqs:ReceiveMessage");
    }
    return told;
  }

  private static boolean isSuccess(Told told) {
    return told.code().equals(Told.DONE) && !FAILED_ENTRY.matcher(told.text()).find();
  }

  private List<Port> ports(Case given) {
    String operation = given.operation();
    return Stream.of(Port.values())
        .filter(port ->
            switch (port) {
              case AWS -> Operations.isOfQuery(operation) || Operations.isJson(given.request());
              case GRPC ->
                  !operation.matches("(iam|sts|session) .*") && !Operations.isJson(given.request());
              case CONSOLE -> inConsole.contains(Operations.method(operation).getFullMethodName());
            })
        .toList();
  }

  private Told call(Visitor who, Port port, String operation, String request) {
    if (port == Port.AWS) {
      return Operations.call(who, operation, request);
    }
    String text =
        Operations.isOfQuery(operation)
            ? Operations.asText(operation, Operations.parameters(request))
            : request;
    return port == Port.GRPC
        ? who.grpc(Operations.method(operation), text.split(" ; ", -1))
        : ConsoleCalls.call(
            who,
            Operations.method(operation),
            text,
            cookies.computeIfAbsent(who.key(), _ -> ConsoleCalls.cookie(who)));
  }

  @Order(2)
  @Test
  void whatNoRequestNamedIsUnchanged() {
    assertThat(table.state(unnamed)).isEqualTo(unnamedAtFirst);
  }

  @Order(2)
  @Test
  void theAuditTrailNamesEachResourceWhoseMessagesTheGuestTouched() {
    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(() -> {
          touchedByGuest.keySet().removeIf(this::isAudited);
          assertThat(touchedByGuest).isEmpty();
        });
  }

  private boolean isAudited(String name) {
    String filter = "operation: 'ActInAccount' user: 'guest' resource: '" + name + "'";
    return Operations.call(operator, "console ListAuditEvents", filter).text().contains(name);
  }
}
