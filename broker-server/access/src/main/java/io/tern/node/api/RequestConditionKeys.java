package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.proto.cloudwatch.PutMetricDataRequest;
import io.tern.proto.sns.SetSubscriptionAttributesRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.SetQueueAttributesRequest;
import io.tern.proto.sts.AssumeRoleRequest;
import io.tern.protocols.JsonValue;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.QueueAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What conditions of policies may compare of a request and of what it is about. */
public final class RequestConditionKeys {

  private RequestConditionKeys() {}

  static Map<String, List<String>> of(Message request) {
    return switch (request) {
      case SubscribeRequest subscribe ->
          Map.of(
              "sns:protocol", List.of(subscribe.getProtocol()),
              "sns:endpoint", List.of(subscribe.getEndpoint()));
      case PutMetricDataRequest put -> Map.of("cloudwatch:namespace", List.of(put.getNamespace()));
      case AssumeRoleRequest assume -> session(assume);
      default -> tags(request);
    };
  }

  private static Map<String, List<String>> tags(Message request) {
    Map<String, String> given = Tags.given(request);
    List<String> keys = given.isEmpty() ? Tags.removed(request) : List.copyOf(given.keySet());
    if (keys.isEmpty()) {
      return Map.of();
    }
    Map<String, List<String>> facts = new HashMap<>(Map.of("aws:tagkeys", keys));
    given.forEach((key, value) ->
        facts.put("aws:requesttag/" + key.toLowerCase(Locale.ROOT), List.of(value)));
    return facts;
  }

  /** The dead-letter queue that the request sets for a queue or a subscription. */
  public static Optional<QueueName> deadLetterQueue(Message request) {
    String name = QueueAttributes.REDRIVE_POLICY;
    String policy =
        switch (request) {
          case CreateQueueRequest create -> create.getAttributesOrDefault(name, "");
          case SetQueueAttributesRequest set -> set.getAttributesOrDefault(name, "");
          case SubscribeRequest subscribe -> subscribe.getAttributesOrDefault(name, "");
          case SetSubscriptionAttributesRequest set ->
              set.getAttributeName().equals(name) ? set.getAttributeValue() : "";
          default -> "";
        };
    if (policy.length() > AccessLimits.POLICY_CHARACTERS) {
      throw new TernException(ErrorCode.INVALID_PARAMETER_VALUE, "The " + name + " is too long.");
    }
    return JsonValue.parseStored(policy).members().get("deadLetterTargetArn")
            instanceof JsonValue.Text arn
        ? Arn.redriveQueue(arn.text())
        : Optional.empty();
  }

  private static Map<String, List<String>> session(AssumeRoleRequest assume) {
    Map<String, List<String>> facts = new HashMap<>();
    facts.put("sts:rolesessionname", List.of(assume.getRoleSessionName()));
    if (assume.hasExternalId()) {
      facts.put("sts:externalid", List.of(assume.getExternalId()));
    }
    if (assume.hasSourceIdentity()) {
      facts.put("sts:sourceidentity", List.of(assume.getSourceIdentity()));
    }
    return facts;
  }
}
