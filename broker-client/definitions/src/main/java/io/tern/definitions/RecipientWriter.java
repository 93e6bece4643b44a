package io.tern.definitions;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.proto.sns.CreatePlatformApplicationRequest;
import io.tern.proto.sns.CreatePlatformEndpointRequest;
import io.tern.proto.sns.GetEndpointAttributesRequest;
import io.tern.proto.sns.GetPlatformApplicationAttributesRequest;
import io.tern.proto.sns.GetSMSAttributesRequest;
import io.tern.proto.sns.GetSubscriptionAttributesRequest;
import io.tern.proto.sns.GetTopicAttributesRequest;
import io.tern.proto.sns.SetEndpointAttributesRequest;
import io.tern.proto.sns.SetPlatformApplicationAttributesRequest;
import io.tern.proto.sns.SetSMSAttributesRequest;
import io.tern.proto.sns.SetSubscriptionAttributesRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.OptOuts;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The calls of a {@link RecipientImport} to the cluster. Each may be repeated, and is while the
 * cluster is busy or has lost a node. ARNs are the cluster's.
 */
record RecipientWriter(Session session) {
  private static final String SAMPLE_RATE = "SuccessFeedbackSampleRate";
  private static final String DEFAULT_SAMPLE_RATE = "100";

  /** Without keys, which no source reveals. One that exists is left alone. */
  void createApplication(String arn) {
    GetPlatformApplicationAttributesRequest get =
        GetPlatformApplicationAttributesRequest.newBuilder().setPlatformApplicationArn(arn).build();
    String[] path = arn.split("/", -1);
    // The operation needs some attribute, and this one has its default value.
    CreatePlatformApplicationRequest create =
        CreatePlatformApplicationRequest.newBuilder()
            .setPlatform(path[1])
            .setName(path[2])
            .putAttributes(SAMPLE_RATE, DEFAULT_SAMPLE_RATE)
            .build();
    repeat(() ->
        Failures.<Object>unlessMissing(() -> session.sns().getPlatformApplicationAttributes(get))
            .orElseGet(() -> session.sns().createPlatformApplication(create)));
  }

  void setApplication(String arn, Map<String, String> attributes) {
    SetPlatformApplicationAttributesRequest request =
        SetPlatformApplicationAttributesRequest.newBuilder()
            .setPlatformApplicationArn(arn)
            .putAllAttributes(attributes)
            .build();
    repeat(() -> session.sns().setPlatformApplicationAttributes(request));
  }

  Map<String, String> applicationAttributes(String arn) {
    var request =
        GetPlatformApplicationAttributesRequest.newBuilder().setPlatformApplicationArn(arn).build();
    Map<String, String> attributes =
        new HashMap<>(
            repeat(() ->
                    Failures.unlessMissing(() ->
                        session.sns().getPlatformApplicationAttributes(request).getAttributesMap()))
                .orElse(Map.of()));
    attributes.remove(SAMPLE_RATE, DEFAULT_SAMPLE_RATE);
    return attributes;
  }

  boolean hasTopic(String arn) {
    var request = GetTopicAttributesRequest.newBuilder().setTopicArn(arn).build();
    return repeat(() -> Failures.unlessMissing(() -> session.sns().getTopicAttributes(request)))
        .isPresent();
  }

  Map<String, String> smsSettings() {
    return repeat(
            () -> session.sns().getSMSAttributes(GetSMSAttributesRequest.getDefaultInstance()))
        .getAttributesMap();
  }

  Optional<Map<String, String>> endpoint(String arn) {
    var request = GetEndpointAttributesRequest.newBuilder().setEndpointArn(arn).build();
    return repeat(() ->
        Failures.unlessMissing(
            () -> session.sns().getEndpointAttributes(request).getAttributesMap()));
  }

  /** The ARNs of a topic's subscriptions by their endpoints, as many as an import can remember. */
  Map<String, String> subscriptions(String topic) {
    Map<String, String> arns = new HashMap<>();
    var _ =
        repeat(() ->
            Failures.unlessMissing(() -> {
              TopicNames.forEachSubscription(
                  session,
                  topic,
                  ImportLimits.UNLISTED_SUBSCRIPTIONS + ImportLimits.REMEMBERED_RECIPIENTS,
                  each ->
                      arns.put(
                          TopicSubscriptions.comparable(each.getEndpoint()),
                          each.getSubscriptionArn()));
              return arns;
            }));
    return arns;
  }

  Optional<Map<String, String>> subscription(String arn) {
    var request = GetSubscriptionAttributesRequest.newBuilder().setSubscriptionArn(arn).build();
    return repeat(() ->
        Failures.unlessMissing(
            () -> session.sns().getSubscriptionAttributes(request).getAttributesMap()));
  }

  /** Returns false if it exists with other attributes, and may not be changed. */
  boolean putEndpoint(
      String application, String arn, Map<String, String> attributes, boolean mayChange) {
    CreatePlatformEndpointRequest create =
        CreatePlatformEndpointRequest.newBuilder()
            .setPlatformApplicationArn(application)
            .setToken(attributes.getOrDefault("Token", ""))
            .putAllAttributes(attributes)
            .putAttributes("TernEndpointId", arn.substring(arn.lastIndexOf('/') + 1))
            .build();
    SetEndpointAttributesRequest set =
        SetEndpointAttributesRequest.newBuilder()
            .setEndpointArn(arn)
            .putAttributes("CustomUserData", "")
            .putAllAttributes(attributes)
            .build();
    return createOrSet(
        mayChange,
        () -> session.sns().createPlatformEndpoint(create),
        () -> session.sns().setEndpointAttributes(set));
  }

  /** Returns false if it exists with other attributes, and may not be changed. */
  boolean subscribe(
      String topic,
      String protocol,
      String endpoint,
      Map<String, String> attributes,
      boolean mayChange) {
    SubscribeRequest plain =
        SubscribeRequest.newBuilder()
            .setTopicArn(topic)
            .setProtocol(protocol)
            .setEndpoint(endpoint)
            .build();
    Supplier<?> create =
        () -> session.sns().subscribe(plain.toBuilder().putAllAttributes(attributes).build());
    Supplier<?> set =
        () -> {
          String arn = session.sns().subscribe(plain).getSubscriptionArn();
          // The scope comes before the policy that it makes valid.
          new TreeMap<>(attributes)
              .descendingMap()
              .forEach((name, value) -> setSubscription(arn, name, value));
          return arn;
        };
    if (createOrSet(mayChange, create, set)) {
      return true;
    }
    // It may differ only in its ID.
    giveId(repeat(() -> session.sns().subscribe(plain)).getSubscriptionArn(), attributes);
    return createOrSet(/* mayChange= */ false, create, set);
  }

  /** Gives an existing subscription the ID among those attributes. */
  void giveId(String arn, Map<String, String> attributes) {
    String id = attributes.get(Attributes.SUBSCRIPTION_ID);
    if (id != null && !arn.endsWith(id)) {
      repeat(() -> {
        setSubscription(arn, Attributes.SUBSCRIPTION_ID, id);
        return arn;
      });
    }
  }

  private void setSubscription(String arn, String name, String value) {
    var _ =
        session
            .sns()
            .setSubscriptionAttributes(
                SetSubscriptionAttributesRequest.newBuilder()
                    .setSubscriptionArn(arn)
                    .setAttributeName(name)
                    .setAttributeValue(value)
                    .build());
  }

  void optOut(List<String> numbers) {
    repeat(() -> {
      OptOuts.add(session, numbers);
      return numbers;
    });
  }

  void setSmsSettings(Map<String, String> settings) {
    repeat(() ->
        session
            .sns()
            .setSMSAttributes(
                SetSMSAttributesRequest.newBuilder().putAllAttributes(settings).build()));
  }

  private static boolean createOrSet(boolean mayChange, Supplier<?> create, Supplier<?> set) {
    try {
      repeat(create);
      return true;
    } catch (StatusRuntimeException refusal) {
      if (!String.valueOf(refusal.getMessage()).contains("already exists with")) {
        throw refusal;
      }
      if (mayChange) {
        repeat(set);
      }
      return mayChange;
    }
  }

  private static <T> T repeat(Supplier<T> call) {
    return ImportLimits.BACKOFF.retry(ImportLimits.ATTEMPTS, RecipientWriter::isTemporary, call);
  }

  private static boolean isTemporary(StatusRuntimeException refusal) {
    return refusal.getStatus().getCode() != Status.Code.UNIMPLEMENTED
        && Failures.code(refusal)
            .map(code -> code.matches("ServiceUnavailable|.*Throttl.*"))
            .orElse(true);
  }
}
