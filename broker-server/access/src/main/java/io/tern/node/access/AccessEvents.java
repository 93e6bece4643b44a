package io.tern.node.access;

import io.tern.protocols.ClaimedOperation;
import io.tern.protocols.policy.Question;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.limits.ApiError;
import java.util.Map;

/** The audit events that are no call of the API. For {@link DenialLog}. */
final class AccessEvents {
  /** Where CloudTrail records what belongs to no region. */
  private static final String GLOBAL_REGION = "us-east-1";

  private static final ClaimedOperation SIGN_IN =
      new ClaimedOperation("signin", "ConsoleLogin", GLOBAL_REGION);

  private AccessEvents() {}

  static AuditEvent signedIn(Identity who) {
    return () -> signIn(AuditEvent.of(who, SIGN_IN.service(), SIGN_IN.name()), "Success");
  }

  static AuditEvent signInFailed(String key, Origin origin, ApiError error) {
    return () ->
        signIn(new AuthenticationFailedEvent(key, origin, error, SIGN_IN).members(), "Failure");
  }

  private static Map<String, Object> signIn(Map<String, Object> members, String outcome) {
    members.put("eventType", "AwsConsoleSignIn");
    members.put("responseElements", Map.of(SIGN_IN.name(), outcome));
    return members;
  }

  static AuditEvent ownerKeyUsed(KnownKey key, Origin origin) {
    return () -> {
      Map<String, Object> members =
          ofService(origin, ClaimedOperation.TERN, "UseOwnerKey", GLOBAL_REGION);
      String account = key.holder().account();
      members.put("userIdentity", AuditEvent.identity(key.holder().principal(), account, key.id()));
      members.put("recipientAccountId", account);
      return members;
    };
  }

  /** A queue's policy does not let a topic deliver. */
  static AuditEvent undelivered(String topic, Question question, Verdict verdict) {
    return () -> {
      String service = question.principal().arn();
      String region = Arn.split(topic).map(Arn::region).orElse(GLOBAL_REGION);
      Map<String, Object> members = ofService(Origin.of(service), "sqs", "SendMessage", region);
      members.put("userIdentity", Map.of("type", "AWSService", "invokedBy", service));
      members.put("recipientAccountId", question.owner());
      members.put("requestParameters", Map.of("sourceArn", topic));
      return AccessDeniedEvent.withRefusal(members, question, verdict, AuditEvent.Types.NONE);
    };
  }

  private static Map<String, Object> ofService(
      Origin origin, String service, String name, String region) {
    Map<String, Object> members =
        AuditEvent.of(origin, new ClaimedOperation(service, name, region));
    members.put("eventType", "AwsServiceEvent");
    return members;
  }
}
