package io.tern.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.api.Failures;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.Resources;
import io.tern.node.api.TestCaller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.sns.TopicResolver;
import io.tern.node.sqs.QueueResolver;
import io.tern.node.sts.RoleResolver;
import io.tern.protocols.Decoded;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whole requests at the authorizer of a node, whose mirror may be behind. */
class RequestAuthorizerTest {
  private static final Path SCRIPT = Path.of("../protocols/src/test/resources/policies.txt");
  private static final WireCodec CODEC =
      new WireCodec(List.of(ServiceWire.sqs(), ServiceWire.sns(), ServiceWire.sts()));
  private static final String POLICY =
      "{\"Statement\":{\"Effect\":\"%s\",\"Action\":\"%s\",\"Resource\":\"*\"}}";
  private static final String SEND = "Action=SendMessage&QueueUrl=orders&MessageBody=tea";
  private static final String SUBSCRIBE =
      "Action=Subscribe&Protocol=sqs&TopicArn=arn:aws:sns:us-east-1:000000000000:news"
          + "&Endpoint=arn:aws:sqs:us-east-1:000000000000:orders";

  private static final String APPLICATION =
      "&PlatformApplicationArn=arn:aws:sns:us-east-1:000000000000:app/GCM/shop";
  private static final String ENDPOINT =
      "&EndpointArn=arn:aws:sns:us-east-1:000000000000:endpoint/GCM/shop/1";
  private static final String TAG_A_STREAM =
      "Action=TagResource&ResourceArn=arn:aws:kinesis:us-east-1:000000000000:stream/clicks"
          + "&Tags.member.1.Key=team&Tags.member.1.Value=shop";
  private static final List<String> REFUSED = List.of("AccessDenied", "AuthorizationError");

  private final CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
  private TestAccess access = TestAccess.closed(mirror);

  /** What the node learns at a barrier. */
  private Runnable news = () -> {};

  static Stream<String> lines() throws IOException {
    return Files.readAllLines(SCRIPT).stream().filter(line -> line.contains(" calls "));
  }

  @ParameterizedTest
  @MethodSource("lines")
  void theAnswerIsThatOfTheScript(String line) {
    String[] parts = line.split(" ?\\| ?", -1);
    String[] words = parts[1].split(" ", -1);
    access.orders(Map.of());
    access.user(
        "ann",
        switch (parts[2]) {
          case "" -> POLICY.formatted("Allow", "none:None");
          case "I + *" -> POLICY.formatted("Allow", "*");
          case "I - *" -> POLICY.formatted("Deny", "*");
          default -> POLICY.formatted("Perhaps", "*");
        });
    assertThat(answer(words[0], words[2], words[3])).isEqualTo(parts[3]);
  }

  @Test
  void aQueueThatIsNotThereYetIsSubscribedOnlyByWhoMaySendToIt() {
    access
        .user("ann", POLICY.formatted("Allow", "sns:*"))
        .user("bob", POLICY.formatted("Allow", "*"));
    assertThat(answer("ann", "sns", SUBSCRIBE)).isEqualTo("AccessDenied");
    assertThat(answer("bob", "sns", SUBSCRIBE)).isEqualTo("yes");
    news =
        () ->
            access.orders(
                Map.of("Policy", POLICY.formatted("Deny", "*").replace("Resource", "Principal")));
    assertThat(answer("bob", "sns", SUBSCRIBE)).isEqualTo("AccessDenied");
  }

  @Test
  void aTopicThatTheMirrorLacksIsNotTakenForOneWithoutAPolicy() {
    access.user("ann", POLICY.formatted("Allow", "*"));
    news = RequestAuthorizerTest::cutOff;
    assertThat(
            answer("ann", "sns", "Action=Publish&TopicArn=arn:aws:sns:us-east-1:000000000000:news"))
        .isEqualTo("ServiceUnavailable");
  }

  @Test
  void aNodeThatMissedTheClosingLetsNobodyIn() {
    access = TestAccess.starting(mirror, AccessMode.OPEN);
    news = RequestAuthorizerTest::cutOff;
    assertThat(answer("stranger", "sqs", "Action=ListQueues")).isEqualTo("ServiceUnavailable");
    news = () -> access.mode(AccessMode.CLOSED);
    assertThat(answer("stranger", "sqs", "Action=ListQueues")).isEqualTo("InvalidClientTokenId");
  }

  @Test
  void aNodeThatMayHaveMissedAKeyHasItsOwnerTryAgain() {
    access = TestAccess.starting(mirror, AccessMode.CLOSED);
    assertThat(answer("ann", "sqs", "Action=ListQueues")).isEqualTo("ServiceUnavailable");
  }

  @Test
  void whatWasAllowedIsAskedAgainAfterEachChangeOfAPolicy() {
    access.orders(Map.of());
    access
        .user("ann", POLICY.formatted("Allow", "sqs:SendMessage"))
        .user("bob", POLICY.formatted("Allow", "none:None"));
    RequestAuthorizer authorizer = authorizer();
    assertThat(answer(authorizer, "ann", "sqs", SEND)).isEqualTo("yes");
    assertThat(answer(authorizer, "bob", "sqs", SEND)).isEqualTo("AccessDenied");
    assertThat(answer(authorizer, "ann", "sqs", "Action=PurgeQueue&QueueUrl=orders"))
        .isEqualTo("AccessDenied");
    access.user("ann", POLICY.formatted("Allow", "sns:*"));
    assertThat(answer(authorizer, "ann", "sqs", SEND)).isEqualTo("AccessDenied");
    access.user("ann", POLICY.formatted("Allow", "*"));
    assertThat(answer(authorizer, "ann", "sqs", SEND)).isEqualTo("yes");
    access.orders(Map.of("Policy", POLICY.formatted("Deny", "*").replace("Resource", "Principal")));
    assertThat(answer(authorizer, "ann", "sqs", SEND)).isEqualTo("AccessDenied");
  }

  @Test
  void whatAConditionAllowedIsAskedEachTime() {
    access.user(
        "ann",
        """
        {"Statement": {"Effect": "Allow", "Action": "*", "Resource": "*",
          "Condition": {"StringEquals": {"aws:RequestTag/team": "shop"}}}}\
        """);
    RequestAuthorizer authorizer = authorizer();
    String create = "Action=CreateQueue&QueueName=orders&Tag.1.Key=team&Tag.1.Value=";
    assertThat(answer(authorizer, "ann", "sqs", create + "shop")).isEqualTo("yes");
    assertThat(answer(authorizer, "ann", "sqs", create + "bank")).isEqualTo("AccessDenied");
  }

  @ParameterizedTest
  @CsvSource({
    "sqs, Action=ListQueues, ''",
    "sns, Action=ListTopics, *",
    "sns, Action=ListSubscriptions, *",
    "sns, Action=ListPlatformApplications, *",
    "sns, Action=GetSMSAttributes, *",
    "sns, Action=CreatePlatformApplication&Name=shop&Platform=GCM, app/",
    "sns, Action=CreatePlatformEndpoint" + APPLICATION + ", app/GCM/shop",
    "sns, Action=ListEndpointsByPlatformApplication" + APPLICATION + ", app/GCM/shop",
    "sns, Action=DeletePlatformApplication" + APPLICATION + ", app/GCM/shop",
    "sns, Action=GetEndpointAttributes" + ENDPOINT + ", app/GCM/shop",
    "sns, Action=SetEndpointAttributes" + ENDPOINT + ", app/GCM/shop",
    "sns, Action=DeleteEndpoint" + ENDPOINT + ", app/GCM/shop"
  })
  void callsWithoutAQueueOrTopicAreDecidedOnTheArnThatAwsUses(
      String service, String form, String name) {
    String account = "arn:aws:" + service + ":us-east-1:000000000000:";
    String statement = "{\"Effect\":\"%s\",\"Action\":\"*\",\"Resource\":\"%s\"}";
    for (String resource : List.of("*", "arn:aws:*:*:*:*", account + "*", account + name)) {
      access.user("ann", "{\"Statement\":" + statement.formatted("Allow", resource) + "}");
      assertThat(answer("ann", service, form)).as(resource).isEqualTo("yes");
      access.user(
          "ann",
          "{\"Statement\":[%s,%s]}"
              .formatted(statement.formatted("Allow", "*"), statement.formatted("Deny", resource)));
      assertThat(answer("ann", service, form)).as(resource).isIn(REFUSED);
    }
    for (String resource : List.of(account + "shop-*", account + "app/GCM/other")) {
      access.user("ann", "{\"Statement\":" + statement.formatted("Allow", resource) + "}");
      assertThat(answer("ann", service, form)).as(resource).isIn(REFUSED);
    }
  }

  @Test
  void aResourceOfAServiceWithoutAResolverIsRefused() {
    access.user("ann", POLICY.formatted("Allow", "*"));

    assertThat(answer(access.requests(news, _ -> Map.of()), "ann", "sns", TAG_A_STREAM))
        .isEqualTo("AccessDenied");
  }

  @Test
  void aFieldThatTheServicesResolverDoesNotKnowIsRefused() {
    access.user("ann", POLICY.formatted("Allow", "*"));
    RequestAuthorizer authorizer =
        access.requests(news, queues -> Map.of("sns", new QueueResolver(queues)));

    assertThat(answer(authorizer, "ann", "sns", TAG_A_STREAM)).isEqualTo("AccessDenied");
  }

  private RequestAuthorizer authorizer() {
    return access.requests(
        news,
        queues ->
            Map.of(
                "sqs",
                new QueueResolver(queues),
                "sns",
                new TopicResolver(queues),
                // Subscribe asks whether its endpoint is a delivery stream or a function; none here
                // is.
                "firehose",
                (_, _, _) -> Resources.NONE,
                "lambda",
                (_, _, _) -> Resources.NONE,
                "sts",
                new RoleResolver(access.directory())));
  }

  private static void cutOff() {
    throw new TernException(ErrorCode.SERVICE_UNAVAILABLE);
  }

  private String answer(String key, String service, String form) {
    return answer(authorizer(), key, service, form);
  }

  private String answer(RequestAuthorizer authorizer, String key, String service, String form) {
    Decoded call = CODEC.decode(SignedRequests.query(service, form, key, "secret-" + key, ""));
    try {
      authorizer
          .admit(
              call.operation().needs(),
              TestCaller.of(TestIdentities.of(access, key)),
              call.request())
          .join();
      return "yes";
    } catch (RuntimeException failure) {
      return Failures.told(failure).code().queryCode();
    }
  }
}
