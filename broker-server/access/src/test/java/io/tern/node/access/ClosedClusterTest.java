package io.tern.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.AccessConfig;
import io.tern.node.secrets.Keyring;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.protocols.policy.Principal;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who proves who he is in a closed cluster, and what he may do then. */
class ClosedClusterTest {
  private static final String ORDERS = "arn:aws:sqs:us-east-1:000000000000:orders";
  private static final String SENDS =
      "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"sqs:SendMessage\",\"Resource\":\"*\"}}";
  private static final Origin ORIGIN =
      new Origin("10.0.0.1", false, "", List.of(SignedRequests.HOST));

  private final TestAccess access =
      TestAccess.closed(new CatalogueMirror(_ -> number -> new UUID(0, number)))
          .user("shop", SENDS);
  private final Authenticator authenticator = access.authenticator();
  private final Authorizer authorizer = access.authorizer();

  @Test
  void whoSignsWithHisSecretIsHimself() {
    Identity shop = authenticator.identify(signed("shop", "secret-shop", ""), ORIGIN);
    assertThat(shop.principal().arn()).isEqualTo("arn:aws:iam::000000000000:user/shop");
    assertThat(shop.senderId()).isEqualTo("AIDAshop");
    authorizer.check(shop, accessRequest("sqs:SendMessage", null));
    assertThatThrownBy(() -> authorizer.check(shop, accessRequest("sqs:ReceiveMessage", null)))
        .hasMessage(
            "User: arn:aws:iam::000000000000:user/shop is not authorized to perform:"
                + " sqs:receivemessage on resource: "
                + ORDERS
                + " because no identity-based policy allows the sqs:receivemessage action");
  }

  @Test
  void whoDoesNotIsRefused() {
    assertThat(refusal(signed("shop", "secret-Shop", "")))
        .isEqualTo(ErrorCode.SIGNATURE_DOES_NOT_MATCH);
    assertThat(refusal(signed("nobody", "secret-nobody", "")))
        .isEqualTo(ErrorCode.INVALID_CLIENT_TOKEN_ID);
    assertThat(refusal(signed("shop", "secret-shop", "v2.x")))
        .isEqualTo(ErrorCode.INVALID_CLIENT_TOKEN_ID);
    Identity shop = authenticator.identify(signed("shop", "secret-shop", ""), ORIGIN);
    assertThatThrownBy(() -> authenticator.checkService(shop, "sns"))
        .hasMessage("Credential should be scoped to correct service: 'sns'. ");
  }

  @Test
  void aKeyThatIsWithdrawnOpensNothing() {
    access.key("second", "shop");
    Identity before = authenticator.identify(signed("second", "secret-second", ""), ORIGIN);
    access.remove(AccessNames.global(ResourceKind.ACCESS_KEY, "second"));
    assertThat(refusal(signed("second", "secret-second", "")))
        .isEqualTo(ErrorCode.INVALID_CLIENT_TOKEN_ID);
    assertThatThrownBy(() -> authorizer.check(before, accessRequest("sqs:SendMessage", null)))
        .isInstanceOf(TernException.class);
    // The other one is as good as before.
    assertThat(authenticator.identify(signed("shop", "secret-shop", ""), ORIGIN).signed()).isTrue();
  }

  @Test
  void whoDoesNotSignMayDoWhatAQueueGivesToEverybody() {
    Identity anybody =
        authenticator.identify(new WireRequest("GET", "/", "", _ -> null, new byte[0]), ORIGIN);
    String policy =
        "{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"sqs:SendMessage\"}}";
    authorizer.check(anybody, accessRequest("sqs:SendMessage", policy));
    assertThatThrownBy(() -> authorizer.check(anybody, accessRequest("sqs:ReceiveMessage", policy)))
        .hasMessageStartingWith("User: anonymous is not authorized to perform: sqs:receivemessage");
    assertThatThrownBy(
            () -> authorizer.check(anybody, AccessRequest.of("sqs:ListQueues", "*", "0")))
        .hasMessage("Access to the resource http://localhost:9324/ is denied.");
    assertThatThrownBy(
            () -> authorizer.check(anybody, AccessRequest.of("sns:ListTopics", "*", "0")))
        .hasMessage("Request is missing Authentication Token");
  }

  @Test
  void aSessionHasTheRightsOfItsRoleWhileItLasts() {
    access.put(
        AccessNames.of(ResourceKind.ROLE, TestAccess.ACCOUNT, "worker"),
        Map.of(AccessNames.ID, "AROA1", AccessNames.POLICIES, "of-shop"));
    SessionTokens tokens = new SessionTokens(TestAccess.SEALING_KEY, new Keyring());
    long now = System.currentTimeMillis() / 1_000;
    RoleSession role = new RoleSession(TestAccess.ACCOUNT, "/", "worker", "tea");
    String token = tokens.make(new SessionClaims(role, "TERS1", now, now + 900, "", "", List.of()));
    Identity worker =
        authenticator.identify(signed("TERS1", tokens.secret("TERS1", token), token), ORIGIN);
    assertThat(worker.principal()).isInstanceOf(Principal.Session.class);
    authorizer.check(worker, accessRequest("sqs:SendMessage", null));
    // Without its token, with that of another key, and when it is over, the key is nobody's.
    assertThat(refusal(signed("TERS1", tokens.secret("TERS1", token), "")))
        .isEqualTo(ErrorCode.INVALID_CLIENT_TOKEN_ID);
    assertThat(refusal(signed("TERS2", tokens.secret("TERS2", token), token)))
        .isEqualTo(ErrorCode.INVALID_CLIENT_TOKEN_ID);
    String over =
        tokens.make(new SessionClaims(role, "TERS1", now - 900, now - 1, "", "", List.of()));
    assertThat(refusal(signed("TERS1", tokens.secret("TERS1", token), over)))
        .isEqualTo(ErrorCode.EXPIRED_TOKEN);
  }

  @Test
  void aSessionIsCachedOnlyForMinutesAndStaysValid() {
    access.put(
        AccessNames.of(ResourceKind.ROLE, TestAccess.ACCOUNT, "worker"),
        Map.of(AccessNames.ID, "AROA1"));
    SessionTokens tokens = new SessionTokens(TestAccess.SEALING_KEY, new Keyring());
    long now = System.currentTimeMillis() / 1_000;
    RoleSession role = new RoleSession(TestAccess.ACCOUNT, "/", "worker", "tea");
    String token = tokens.make(new SessionClaims(role, "TERS1", now, now + 900, "", "", List.of()));
    WireRequest request = signed("TERS1", tokens.secret("TERS1", token), token);
    SessionClaims cached = authenticator.identify(request, ORIGIN).proof().claims();
    assertThat(authenticator.identify(request, ORIGIN).proof().claims()).isSameAs(cached);

    access.clock().pass(Duration.ofMinutes(5));

    assertThat(authenticator.identify(request, ORIGIN).proof().claims())
        .isEqualTo(cached)
        .isNotSameAs(cached);
  }

  @Test
  void whoCameWhileItWasOpenMustHaveHadTheSecret() {
    access.mode(AccessMode.OPEN);
    Identity right = authenticator.identify(signed("shop", "secret-shop", ""), ORIGIN);
    List<Identity> others =
        List.of(
            authenticator.identify(signed("shop", "guess", ""), ORIGIN),
            authenticator.named("shop", ORIGIN));
    access.clock().pass(Duration.ofHours(5));
    access.mode(AccessMode.CLOSED);
    authorizer.check(right, accessRequest("sqs:SendMessage", null));
    assertThatThrownBy(() -> authorizer.check(right, accessRequest("sqs:PurgeQueue", null)))
        .hasMessageContaining("user/shop");
    for (Identity other : others) {
      assertThatThrownBy(() -> authorizer.check(other, accessRequest("sqs:SendMessage", null)))
          .isInstanceOf(TernException.class);
    }
  }

  @Test
  void aClusterThatLogsRefusesNobody() {
    access.mode(AccessMode.LOG);
    authenticator.checkService(
        authenticator.identify(signed("shop", "secret-shop", ""), ORIGIN), "sns");
    authorizer.check(
        authenticator.basic("Basic %", ORIGIN, Runnable::run).join(),
        accessRequest("tern:ReadMetrics", null));
    authorizer.check(
        authenticator.identify(signed("shop", "guess", ""), ORIGIN),
        accessRequest("sqs:PurgeQueue", null));
  }

  @Test
  void strangersAreNotOfTheOrganization() {
    AccessRequest ofMembers =
        accessRequest(
            "sqs:ReceiveMessage",
"""
{"Statement": {"Effect": "Allow", "Principal": "*", "Action": "sqs:*",
  "Condition": {"StringEquals": {"aws:PrincipalOrgID": "o-1"}}}}
""");
    authorizer.check(TestIdentities.of(access, "shop"), ofMembers);
    assertThatThrownBy(() -> authorizer.check(TestIdentities.of(access, ""), ofMembers))
        .hasMessageContaining("anonymous");
  }

  @Test
  void aQueueIsForbiddenInEveryRegion() {
    AccessRequest forbidden =
        accessRequest(
            "sqs:SendMessage",
"""
{"Statement": {"Effect": "Deny", "Principal": "*", "Action": "sqs:*",
  "Resource": "arn:aws-cn:sqs:cn-north-1:000000000000:orders"}}
""");
    assertThatThrownBy(() -> authorizer.check(TestIdentities.of(access, "shop"), forbidden))
        .hasMessageContaining("explicit deny");
    access.user(
        "others",
        SENDS.replace("\"Resource\":\"*", "\"NotResource\":\"arn:aws:sqs:eu-west-1:*:orders"));
    assertThat(
            authorizer.wouldAllow(
                TestIdentities.of(access, "others"), accessRequest("sqs:SendMessage", null)))
        .isFalse();
  }

  @Test
  void aPolicyWhoseLastStatementWasRemovedForbidsNothing() {
    authorizer.check(
        TestIdentities.of(access, "shop"), accessRequest("sqs:SendMessage", "{\"Statement\":[]}"));
  }

  @Test
  void onlyShortSecretsAreKeptFromBeingTried() {
    access.key("ofFullLength", "shop");
    for (int i = 0; i < 20; i++) {
      for (String key : List.of("shop", "ofFullLength")) {
        assertThat(refusal(signed(key, "guess", ""))).isEqualTo(ErrorCode.SIGNATURE_DOES_NOT_MATCH);
      }
    }
    assertThat(
            authenticator
                .identify(signed("ofFullLength", "secret-ofFullLength", ""), ORIGIN)
                .signed())
        .isTrue();
    assertThatThrownBy(() -> authenticator.identify(signed("shop", "secret-shop", ""), ORIGIN))
        .hasMessageContaining("Too many");
    access.clock().pass(Duration.ofSeconds(1));
    assertThat(authenticator.identify(signed("shop", "secret-shop", ""), ORIGIN).signed()).isTrue();
  }

  @Test
  void theKeysOfAUserShareHisCalls() {
    access
        .key("second", "shop")
        .put(
            AccessNames.of(ResourceKind.USER, TestAccess.ACCOUNT, "shop"),
            Map.of(AccessNames.CALLS, "1"));
    Consumer<String> call =
        key ->
            authorizer.count(
                TestIdentities.of(access, key),
                "sqs:SendMessage",
                SendMessageRequest.getDefaultInstance());
    call.accept("shop");
    call.accept("second");
    assertThatThrownBy(() -> call.accept("shop")).hasMessageContaining("throttled");
    access.clock().pass(Duration.ofSeconds(1));
    call.accept("shop");
  }

  @Test
  void theRootKeyFollowsItsFileAndTheOneBeforeLastsAnHour(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("secret"), "\uFEFFone\r\n");
    RootKeys roots =
        new RootKeys(
            new AccessConfig("closed", "OWNER", "", file, "", false),
            TestAccess.ACCOUNT,
            access.clock());
    Files.writeString(file, "");
    roots.refresh();
    Files.writeString(file, "other", StandardCharsets.UTF_16);
    roots.refresh();
    Files.writeString(file, "two\r\n");
    roots.refresh();
    assertThat(roots.find("OWNER")).extracting(KnownKey::secret).containsExactly("two", "one");
    long changes = roots.changes();
    access.clock().pass(Duration.ofHours(1));
    roots.refresh();
    assertThat(roots.find("OWNER")).extracting(KnownKey::secret).containsExactly("two");
    assertThat(roots.changes()).isNotEqualTo(changes);
  }

  private ApiError refusal(WireRequest request) {
    try {
      var _ = authenticator.identify(request, ORIGIN);
    } catch (TernException refusal) {
      return refusal.code();
    }
    throw new AssertionError("nobody was refused");
  }

  private static AccessRequest accessRequest(
      String action, @org.jspecify.annotations.Nullable String policy) {
    return new AccessRequest(action, ORDERS, TestAccess.ACCOUNT, policy, Map.of(), Map.of());
  }

  private static WireRequest signed(String key, String secret, String token) {
    return SignedRequests.query("sqs", "Action=ListQueues", key, secret, token);
  }
}
