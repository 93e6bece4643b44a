package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.cloudwatch.CloudWatchGrpc;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.dynamodb.DynamoDbGrpc;
import io.tern.proto.events.EventsGrpc;
import io.tern.proto.firehose.FirehoseGrpc;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.lambda.LambdaGrpc;
import io.tern.proto.links.LinksGrpc;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.scheduler.SchedulerGrpc;
import io.tern.proto.trace.TraceGrpc;
import io.tern.proto.webhooks.WebhooksGrpc;
import io.tern.protocols.Needs;
import io.tern.protocols.OperationTable;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every door of a closed node: without a key, with one that may do nothing or lacks one right, and
 * with one of another account it stays shut; with just the rights of doors.txt the work is done.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DoorsTest {
  private static final Map<String, ServiceDescriptor> SERVICES =
      Map.of(
          "sqs",
          OperationTable.sqs().grpc(),
          "sns",
          OperationTable.sns().grpc(),
          "sts",
          OperationTable.sts().grpc(),
          "messaging",
          MessagingGrpc.getServiceDescriptor(),
          "console",
          OperationTable.console().grpc(),
          "access",
          AccessGrpc.getServiceDescriptor(),
          "links",
          LinksGrpc.getServiceDescriptor(),
          "trace",
          TraceGrpc.getServiceDescriptor(),
          "cluster",
          ClusterGrpc.getServiceDescriptor());

  /** Their tokens are their keys. */
  private static final Set<String> FOR_STRANGERS =
      Set.of("sns ConfirmSubscription", "sts AssumeRoleWithWebIdentity");

  /** Of the console's API, only the command has these. */
  private static final Set<String> NOT_IN_THE_BROWSER =
      Set.of(
          "PreviewReset",
          "ResetApplication",
          "OptOutPhoneNumbers",
          "GetQueuePlacement",
          "PlaceQueue",
          "PinQueue");

  /** What another account has of its own, and so may ask for. */
  private static final Pattern OF_HIS_OWN =
      Pattern.compile(
          "s[qn]s (?!.*(Url|Arn|Handle)=).*|console (?!GetClusterMap|ListDeniedRequests|ListAuditEvents)\\w+ |console \\w+ (stream_name|phone_numbers|queue_name): .*");

  private final ClosedNode node;
  private final Visitor idle;
  private final Visitor foreign;
  private int cases;

  DoorsTest() throws Exception {
    node = new ClosedNode("doors");
    idle = node.user(ClosedNode.A, "idle", "*", List.of());
    foreign = node.user(ClosedNode.B, "foreign", "*", List.of("*"));
  }

  @AfterAll
  void stop() {
    node.close();
  }

  /** A line of doors.txt. */
  record Door(String operation, List<String> actions, String resource, String request) {
    static Door of(String line) {
      String[] parts = line.split(" \\| ?", -1);
      return new Door(
          parts[0],
          parts[1].equals("nothing") ? List.of() : List.of(parts[1].split(" ", -1)),
          switch (parts[2]) {
            case "it" -> "arn:aws:*:us-east-1:000000000000:{name}";
            case "cluster" -> "arn:aws:tern:::cluster";
            default -> parts[2];
          },
          parts[3]);
    }

    boolean isOfAws() {
      return operation.matches("s[qnt]s .*");
    }
  }

  static Stream<Door> doors() throws IOException {
    return Files.readAllLines(Checkout.tests("end-to-end/src/test/resources/doors.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Door::of);
  }

  private static Map<String, MethodDescriptor<?, ?>> methods() {
    Map<String, MethodDescriptor<?, ?>> all = new TreeMap<>();
    SERVICES.forEach((name, service) ->
        service
            .getMethods()
            .forEach(method -> all.put(name + " " + method.getBareMethodName(), method)));
    return all;
  }

  @Test
  void noDoorIsLeftOut() throws IOException {
    assertThat(doors().map(Door::operation)).hasSameElementsAs(methods().keySet());
    assertThat(methods().values()).allMatch(method -> Needs.of(method).isSaid());
    Told served =
        node.nobody.grpc(ServerReflectionGrpc.getServerReflectionInfoMethod(), "list_services: ''");
    Set<String> known =
        new TreeSet<>(Set.of(HealthGrpc.SERVICE_NAME, ServerReflectionGrpc.SERVICE_NAME));
    // StreamAccessTest checks the permissions of its operations.
    known.add(KinesisGrpc.SERVICE_NAME);
    // FirehoseOperationTest does so for Firehose.
    known.add(FirehoseGrpc.SERVICE_NAME);
    // MappingAccessTest does so for these.
    known.add(LambdaGrpc.SERVICE_NAME);
    // WebhooksTest checks those of its operations.
    known.add(WebhooksGrpc.SERVICE_NAME);
    // EventsAccessTest does so for these.
    known.addAll(List.of(SchedulerGrpc.SERVICE_NAME, EventsGrpc.SERVICE_NAME));
    // AlarmsAccessTest does so for this one.
    known.add(CloudWatchGrpc.SERVICE_NAME);
    // See the next test.
    known.add(DynamoDbGrpc.SERVICE_NAME);
    SERVICES.values().forEach(service -> known.add(service.getName()));
    assertThat(
            Pattern.compile("name: \"(.*)\"")
                .matcher(served.text())
                .results()
                .map(name -> name.group(1)))
        .isNotEmpty()
        .isSubsetOf(known);
  }

  @Test
  void everyTableOperationOnGrpcNeedsAPermission() {
    // A request is validated before its permissions are checked.
    Map<String, String> required =
        Map.of(
            "CreateTable",
            "key_schema { attribute_name: 'k' key_type: 'HASH' }",
            "UpdateTimeToLive",
            "time_to_live_specification { enabled: true attribute_name: 'k' }",
            "UpdateContinuousBackups",
            "point_in_time_recovery_specification { point_in_time_recovery_enabled: true }",
            "TagResource",
            "tags { key: 'k' value: 'v' }",
            "UntagResource",
            "tag_keys: 'k'");
    for (MethodDescriptor<?, ?> method :
        OperationTable.of(DynamoDbGrpc.getServiceDescriptor())
            .withoutDataEvents()
            .grpc()
            .getMethods()) {
      String field = Needs.of(method).rights().getFirst().field();
      String request =
          field.isEmpty()
              ? ""
              : field
                  + ": 'arn:aws:dynamodb:us-east-1:000000000000:table/leases' "
                  + required.getOrDefault(method.getBareMethodName(), "");
      assertThat(node.nobody.grpc(method, request).text())
          .as(method.getFullMethodName())
          .containsPattern("PERMISSION_DENIED|UNAUTHENTICATED");
      assertThat(idle.grpc(method, request).text())
          .as(method.getFullMethodName())
          .contains("PERMISSION_DENIED");
    }
  }

  @Test
  void healthIsForEverybody() {
    node.nobody.grpc(HealthGrpc.getCheckMethod(), "").done();
    assertThat(
            Stream.of("/health/live", "/health/ready")
                .map(path -> node.nobody.page(path).statusCode()))
        .containsOnly(200);
  }

  @ParameterizedTest
  @CsvSource({
    "/metrics, tern:ReadMetrics, 200",
    "/replicas, tern:DescribeCluster, 200",
    "/other, tern:DescribeCluster, 404"
  })
  void pagesOfOperators(String path, String action, int status) {
    Visitor reader = node.user(ClosedNode.A, "reader", "arn:aws:tern:::cluster", List.of(action));
    assertThat(
            Stream.of(node.nobody, idle, foreign, new Visitor(node, "reader", "guess", ""), reader)
                .map(who -> who.page(path).statusCode()))
        .containsExactly(401, 403, 403, 403, status);
  }

  @Test
  void linksOpenWhatTheyWereSentFor() {
    Things things = new Things(foreign, "linked");
    assertThat(
            click(
                things,
                "sns ConfirmSubscription",
                "TopicArn={topic} Token=" + "0".repeat(things.get("token").length())))
        .isEqualTo(400);
    assertThat(click(things, "sns ConfirmSubscription", "TopicArn={topic} Token={token}"))
        .isEqualTo(200);
    String confirmed =
        things.call("sns ListSubscriptionsByTopic TopicArn={topic}").get("SubscriptionArn");
    assertThat(click(things, "sns Unsubscribe", "SubscriptionArn=" + confirmed)).isEqualTo(200);
    assertThat(click(things, "sns Unsubscribe", "SubscriptionArn={subscription}")).isEqualTo(403);
    String guarded =
        new Things(node.owner, "guarded")
            .call(
                "sns ConfirmSubscription TopicArn={topic} Token={token} AuthenticateOnUnsubscribe=true")
            .get("SubscriptionArn");
    assertThat(click(things, "sns Unsubscribe", "SubscriptionArn=" + guarded)).isEqualTo(403);
  }

  private int click(Things things, String operation, String parameters) {
    HttpRequest.Builder link =
        HttpRequest.newBuilder(
                node.address()
                    .endpoint()
                    .resolve("/?" + Visitor.form(operation, things.parameters(parameters))))
            .header("Accept", "text/html");
    assertThat(node.send(link).body()).contains("<button>");
    return node.send(link.POST(HttpRequest.BodyPublishers.noBody())).statusCode();
  }

  @Order(Integer.MAX_VALUE)
  @ParameterizedTest
  @MethodSource("doors")
  void onlyTheRightsOpenIt(Door door) {
    if (door.isOfAws()) {
      walk(door, (who, things) -> who.call(door.operation(), things.parameters(door.request())));
    }
    String name = door.operation().split(" ", -1)[1];
    // A node can be drained only once.
    if (!name.equals("DrainNode")
        && ((door.operation().startsWith("console") && !NOT_IN_THE_BROWSER.contains(name))
            || ConsoleCalls.has(node, name))) {
      MethodDescriptor<?, ?> method = Objects.requireNonNull(methods().get(door.operation()));
      walk(door, (who, things) -> ConsoleCalls.call(who, method, overGrpc(door, things)));
    }
    if (!door.operation().startsWith("sts")) {
      MethodDescriptor<?, ?> method = Objects.requireNonNull(methods().get(door.operation()));
      walk(door, (who, things) -> who.grpc(method, overGrpc(door, things).split(" ; ", -1)));
    }
  }

  private static String overGrpc(Door door, Things things) {
    return door.isOfAws()
        ? Operations.asText(door.operation(), things.parameters(door.request()))
        : things.fill(door.request());
  }

  private void walk(Door door, BiFunction<Visitor, Things, Told> knock) {
    Things things = new Things(node.owner, "door" + cases++);
    String resource = things.fill(door.resource());
    if (!FOR_STRANGERS.contains(door.operation())) {
      knock.apply(node.nobody, things).refused();
    }
    if (!door.actions().isEmpty()) {
      knock.apply(idle, things).refused();
      if (!OF_HIS_OWN.matcher(door.operation() + " " + door.request()).matches()) {
        knock.apply(foreign, things).refused();
      }
    }
    for (String lacking : door.actions().size() > 1 ? door.actions() : List.<String>of()) {
      List<String> others =
          door.actions().stream().filter(action -> !action.equals(lacking)).toList();
      knock.apply(node.user(ClosedNode.A, "almost", resource, others), things).refused();
    }
    Told told = knock.apply(node.user(ClosedNode.A, "exact", resource, door.actions()), things);
    told.done();
    assertThat(told.text()).as("entries of a batch").doesNotContain("<Code>", "code:");
  }
}
