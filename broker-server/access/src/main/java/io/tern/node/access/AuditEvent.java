package io.tern.node.access;

import io.tern.protocols.ClaimedOperation;
import io.tern.protocols.policy.Principal;
import io.tern.state.Arn;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSession;

/**
 * Something as AWS's CloudTrail would record it, for logs in JSON. It goes with a line of the audit
 * log as an argument that lines of text do not show.
 */
public interface AuditEvent {
  /** Finds the type that a service has declared for a resource. */
  @FunctionalInterface
  interface Types {
    Types NONE = _ -> Optional.empty();

    Optional<String> of(Arn arn);
  }

  /** Its members in CloudTrail's words: texts, and members of their own. */
  Map<String, Object> members();

  /** Who called, from where. */
  static Map<String, Object> of(Identity who, String service, String operation) {
    Map<String, Object> members =
        of(who.origin(), new ClaimedOperation(service, operation, who.region()));
    members.put(
        "userIdentity", who.webIdentity().map(AuditEvent::identity).orElseGet(() -> identity(who)));
    members.put("recipientAccountId", who.account());
    SSLSession tls = who.origin().tls();
    if (tls != null) {
      members.put(
          "tlsDetails",
          Map.of(
              "tlsVersion",
              tls.getProtocol(),
              "cipherSuite",
              tls.getCipherSuite(),
              "clientProvidedHostHeader",
              DenialLog.word(who.origin().hosts().getFirst())));
    }
    return members;
  }

  /** What was called, from where. */
  static Map<String, Object> of(Origin origin, ClaimedOperation operation) {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("eventType", "AwsApiCall");
    members.put("eventSource", DenialLog.word(operation.service()) + ".amazonaws.com");
    members.put("eventName", DenialLog.word(operation.name()));
    members.put("awsRegion", operation.region());
    members.put("sourceIPAddress", DenialLog.word(origin.address()));
    members.put("userAgent", DenialLog.cut(origin.userAgent()));
    return members;
  }

  /** What a call is about; nothing for what has no ARN. */
  static List<Map<String, String>> resources(String text, Types types) {
    return Arn.split(DenialLog.word(text))
        // Those of an account as a whole name no queue, topic or application.
        .filter(arn -> !Set.of("", "*", "app/").contains(arn.resource()))
        .map(arn ->
            List.of(
                Map.of("ARN", arn.text(), "accountId", arn.account(), "type", type(arn, types))))
        .orElse(List.of());
  }

  private static String type(Arn arn, Types types) {
    return switch (arn.service()) {
      case "sqs" -> "AWS::SQS::Queue";
      case "sns" ->
          arn.resource().startsWith("app/")
              ? "AWS::SNS::PlatformApplication"
              : arn.resource().startsWith("endpoint/")
                  ? "AWS::SNS::PlatformEndpoint"
                  : "AWS::SNS::Topic";

      case "iam" ->
          switch (arn.resource().split("/", 2)[0]) {
            case "role" -> "AWS::IAM::Role";
            case "group" -> "AWS::IAM::Group";
            case "policy" -> "AWS::IAM::ManagedPolicy";
            case "oidc-provider" -> "AWS::IAM::OIDCProvider";
            default -> "AWS::IAM::User";
          };
      case "tern" -> "Tern::Cluster";
      // If undeclared, as arn:aws:events:...:rule/orders is an AWS::Events::Rule.
      default -> {
        String[] kindAndName = arn.resource().split("[/:]", 2);
        String kind = kindAndName.length == 2 ? kindAndName[0] : "resource";
        yield types.of(arn).orElse("AWS::" + capitalized(arn.service()) + "::" + capitalized(kind));
      }
    };
  }

  private static String capitalized(String word) {
    return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  private static Map<String, Object> identity(WebIdentity named) {
    Map<String, Object> identity = new LinkedHashMap<>();
    identity.put("type", "WebIdentityUser");
    identity.put(
        "principalId",
        DenialLog.cut(named.issuer() + ":" + named.audience() + ":" + named.subject()));
    identity.put("userName", DenialLog.cut(named.subject()));
    identity.put("identityProvider", named.issuer());
    return identity;
  }

  private static Map<String, Object> identity(Identity who) {
    Map<String, Object> identity = identity(who.principal(), who.homeAccount(), who.accessKey());
    SessionClaims claims = who.proof().claims();
    if (claims != null && who.principal() instanceof Principal.Session session) {
      Map<String, Object> context = new LinkedHashMap<>();
      context.put(
          "sessionIssuer",
          Map.of("type", "Role", "arn", session.namedArn(), "userName", session.role()));
      context.put(
          "attributes",
          Map.of("creationDate", Instant.ofEpochSecond(claims.issuedSeconds()).toString()));
      if (!claims.sourceIdentity().isEmpty()) {
        context.put("sourceIdentity", claims.sourceIdentity());
      }
      identity.put("sessionContext", context);
    }
    return identity;
  }

  /** The member userIdentity, without what belongs to a session. */
  static Map<String, Object> identity(Principal principal, String account, String accessKey) {
    Map<String, Object> identity = new LinkedHashMap<>();
    identity.put(
        "type",
        switch (principal) {
          case Principal.Root _ -> "Root";
          case Principal.User _ -> "IAMUser";
          case Principal.Session _ -> "AssumedRole";
          case Principal.Service _ -> "AWSService";
          case Principal.Federated _ -> "WebIdentityUser";
          case Principal.Anonymous _ -> "Unknown";
        });
    identity.put("principalId", principal.userId());
    identity.put("arn", principal.arn());
    identity.put("accountId", account);
    identity.put("accessKeyId", accessKey);
    if (principal instanceof Principal.User user) {
      identity.put("userName", user.name());
    }
    return identity;
  }
}
