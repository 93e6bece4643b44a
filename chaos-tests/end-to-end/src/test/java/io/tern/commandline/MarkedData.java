package io.tern.commandline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import io.tern.chaos.TlsFiles;
import io.tern.client.Consumer;
import io.tern.client.OutgoingMessage;
import io.tern.client.Producer;
import io.tern.client.ReceivedMessage;
import io.tern.client.TernClient;
import io.tern.conformance.sns.WebReceiver;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.DescribeAccessRequest;
import io.tern.proto.access.IdentityProvider;
import io.tern.proto.access.User;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.messaging.PeekRequest;
import io.tern.protocols.signature.Sha256;
import io.tern.setup.Checkout;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/**
 * Something of all that a master key seals, each with a marker: stored by clients, and read back.
 */
final class MarkedData {
  private static final String QUEUES = "arn:aws:sqs:us-east-1:000000000000:";
  private static final String TOPICS = "arn:aws:sns:us-east-1:000000000000:";
  private static final Duration PATIENT = Duration.ofMinutes(2);

  private final String name;
  private final WebReceiver web;
  private final Map<String, byte[]> markers = new TreeMap<>();
  private final List<IdentityProvider> providers;
  private String subscription = "";
  private String fifoId = "";

  MarkedData(String name, WebReceiver web) {
    this.name = name;
    this.web = web;
    String ca =
        TlsFiles.make(Checkout.tests("target", "provider-" + UUID.randomUUID()), 1).text("ca.crt");
    this.providers =
        List.of(
            provider("ca").setCa(ca).build(), provider("pods").setKeysFromKubernetes(true).build());
  }

  /** Nobody signs in with it; its settings only have to survive restarts and restores. */
  private IdentityProvider.Builder provider(String kind) {
    return IdentityProvider.newBuilder()
        .setName(name + kind)
        .setIssuer("https://localhost/" + name + kind)
        .addAudiences("tern");
  }

  /** A closed cluster whose owner has the key of the tests' clients. */
  static ClusterSpec cluster(String name, int nodes, WebReceiver web) {
    return ClusterSpec.ofNodes(name, nodes)
        .partitions(2)
        .deliversToLoopback()
        .withFlags(
            "--access=closed",
            "--root-access-key=test",
            "--root-secret-key=test",
            "--sms-url=" + web.url("/sms"),
            "--push-url=" + web.url("/push"));
  }

  /** By what they stand for; more may be added. */
  Map<String, byte[]> markers() {
    return markers;
  }

  private String marked(String what) {
    String marker = UUID.nameUUIDFromBytes((name + what).getBytes(UTF_8)).toString();
    markers.put(what, marker.getBytes(UTF_8));
    return marker;
  }

  void store(TernCluster cluster) {
    URI first = cluster.endpoints().getFirst();
    try (SqsClient sqs = SdkClient.patient(first);
        SnsClient sns = SnsSdkClient.of(first);
        TernClient client = client(cluster, "test", "test")) {
      send(sqs, client);
      redrive(sqs);
      publish(sns);
      replay(sqs, sns);
      Declaration.Builder user =
          Declaration.newBuilder()
              .addAllProviders(providers)
              .addUsers(User.newBuilder().setName(name).addPolicies("TernFullAccess"))
              .addKeys(
                  AccessKey.newBuilder().setId(name).setUser(name).setSecret(marked("secret")));
      await()
          .atMost(PATIENT)
          .ignoreExceptions()
          .untilAsserted(() ->
              client.call(
                  AccessGrpc.getApplyAccessMethod(),
                  ApplyAccessRequest.newBuilder().setDeclaration(user).build()));
    }
  }

  private void assertProvidersAreKept(TernClient user) {
    assertThat(
            user.call(
                    AccessGrpc.getDescribeAccessMethod(),
                    DescribeAccessRequest.getDefaultInstance())
                .getDeclared()
                .getProvidersList())
        .containsAll(providers);
  }

  private void send(SqsClient sqs, TernClient client) {
    String queue = create(sqs, "", Map.of());
    Map<String, MessageAttributeValue> attributes =
        Map.of(
            marked("attribute's name"),
            MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(marked("attribute"))
                .build());
    String md5 =
        sqs.sendMessage(
                r -> r.queueUrl(queue).messageBody(marked("body")).messageAttributes(attributes))
            .md5OfMessageBody();
    markers.put("MD5", md5.getBytes(UTF_8));
    sqs.sendMessageBatch(r ->
        r.queueUrl(queue)
            .entries(
                SendMessageBatchRequestEntry.builder()
                    .id("1")
                    .messageBody(marked("batch"))
                    .build()));
    try (Producer producer = client.producer(create(sqs, "-stream", Map.of())).build()) {
      producer.send(OutgoingMessage.of(marked("stream"))).join();
    }
    create(sqs, ".fifo", Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
    fifoId = sendInOrder(sqs);
    markers.put("SHA-256", Sha256.digest(marked("FIFO").getBytes(UTF_8)).getBytes(UTF_8));
  }

  private String sendInOrder(SqsClient sqs) {
    return sqs.sendMessage(
            r -> r.queueUrl(url(sqs, ".fifo")).messageGroupId("g").messageBody(marked("FIFO")))
        .messageId();
  }

  /** A message and a notification become dead letters, and go on to the first queue. */
  private void redrive(SqsClient sqs) {
    create(sqs, "-dead", Map.of());
    String policy =
        "{\"maxReceiveCount\":1,\"deadLetterTargetArn\":\"" + QUEUES + name + "-dead\"}";
    String failing = create(sqs, "-failing", Map.of("RedrivePolicy", policy));
    sqs.sendMessage(r -> r.queueUrl(failing).messageBody(marked("dead letter")));
    try (SnsClient sns = SnsSdkClient.of(URI.create(failing).resolve("/"))) {
      String topic = sns.createTopic(r -> r.name(name + "-failing")).topicArn();
      sns.subscribe(r -> r.topicArn(topic).protocol("sqs").endpoint(QUEUES + name + "-failing"));
      sns.publish(r -> r.topicArn(topic).message(marked("dead notification")));
    }
    await()
        .atMost(PATIENT)
        .until(() -> look(sqs, "-failing").isEmpty() && look(sqs, "-dead").size() == 2);
    sqs.startMessageMoveTask(
        r -> r.sourceArn(QUEUES + name + "-dead").destinationArn(QUEUES + name));
  }

  private void publish(SnsClient sns) {
    String topic = sns.createTopic(r -> r.name(name)).topicArn();
    sns.subscribe(r -> r.topicArn(topic).protocol("sqs").endpoint(QUEUES + name));
    sns.publish(r -> r.topicArn(topic).subject(marked("subject")).message(marked("published")));
    String ofWeb = sns.createTopic(r -> r.name(name + "-web")).topicArn();
    subscription = subscribeWeb(sns);
    String token = withPassword().text("Token");
    sns.confirmSubscription(r -> r.topicArn(ofWeb).token(token));
    sns.publish(r -> r.phoneNumber("+15555550100").message(marked("SMS")));
    awaitAt("/sms", marked("SMS"));
    String device =
        sns.createPlatformEndpoint(r -> r.platformApplicationArn(application(sns)).token("t"))
            .endpointArn();
    sns.publish(r -> r.targetArn(device).message(marked("push")));
    awaitAt("/push", marked("push"));
  }

  private void awaitAt(String path, String text) {
    await().atMost(PATIENT).until(() -> web.next(path).body().contains(text));
  }

  private void replay(SqsClient sqs, SnsClient sns) {
    create(sqs, "-replay.fifo", Map.of("FifoQueue", "true"));
    Map<String, String> archive =
        Map.of(
            "FifoTopic",
            "true",
            "ContentBasedDeduplication",
            "true",
            "ArchivePolicy",
            "{\"MessageRetentionPeriod\":\"1\"}");
    String topic = sns.createTopic(r -> r.name(name + ".fifo").attributes(archive)).topicArn();
    for (String kind : List.of("unwanted", "replayed")) {
      sns.publish(r ->
          r.topicArn(topic)
              .messageGroupId("g")
              .message("{\"%s\":\"%s\"}".formatted(kind, marked(kind))));
    }
    String start =
        sns.getTopicAttributes(r -> r.topicArn(topic)).attributes().get("BeginningArchiveTime");
    Map<String, String> replay =
        Map.of(
            "FilterPolicyScope",
            "MessageBody",
            "FilterPolicy",
            "{\"replayed\":[{\"exists\":true}]}",
            "ReplayPolicy",
            "{\"PointType\":\"Timestamp\",\"StartingPoint\":\"" + start + "\"}");
    sns.subscribe(r ->
        r.topicArn(topic)
            .protocol("sqs")
            .endpoint(QUEUES + name + "-replay.fifo")
            .attributes(replay));
  }

  /** Through another node; everything stays where it is. */
  void readBack(TernCluster cluster) {
    URI last = cluster.endpoints().getLast();
    try (SqsClient sqs = SdkClient.patient(last);
        SnsClient sns = SnsSdkClient.of(last);
        TernClient user = client(cluster, name, marked("secret"))) {
      awaitIn(
          sqs,
          "",
          "body",
          "attribute's name",
          "attribute",
          "batch",
          "dead letter",
          "dead notification",
          "subject",
          "published");
      assertProvidersAreKept(user);
      awaitIn(sqs, ".fifo", "FIFO");
      awaitIn(sqs, "-replay.fifo", "replayed");
      assertThat(look(sqs, "-replay.fifo").toString()).doesNotContain(marked("unwanted"));
      assertThat(
              user.call(
                      MessagingGrpc.getPeekMethod(),
                      PeekRequest.newBuilder().setQueueUrl(url(sqs, "")).build())
                  .toString())
          .contains(marked("body"));
      try (Consumer consumer = user.consumer(url(sqs, "-stream")).build()) {
        assertThat(consumer.poll(PATIENT))
            .extracting(ReceivedMessage::body)
            .contains(marked("stream"));
      }
      assertThat(subscribeWeb(sns)).isEqualTo(subscription);
      assertThat(
              sns.getSubscriptionAttributes(r -> r.subscriptionArn(subscription))
                  .attributes()
                  .get("Endpoint"))
          .contains("//user:****@");
      String id =
          sns.publish(r -> r.topicArn(TOPICS + name + "-web").message(marked("delivered")))
              .messageId();
      await()
          .atMost(PATIENT)
          .untilAsserted(() -> assertThat(withPassword().body()).contains(id, marked("delivered")));
      assertThat(
              sns.getPlatformApplicationAttributes(r -> r.platformApplicationArn(application(sns)))
                  .attributes())
          .containsEntry("AuthenticationMethod", "Token");
    }
  }

  /** Holds for five minutes after it was stored. */
  void isStillDeduplicated(TernCluster cluster) {
    try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getLast())) {
      assertThat(sendInOrder(sqs)).isEqualTo(fifoId);
    }
  }

  private String subscribeWeb(SnsClient sns) {
    String url = web.url("/" + name).replace("//", "//user:" + marked("password") + "@");
    return sns.subscribe(r ->
            r.topicArn(TOPICS + name + "-web")
                .protocol("http")
                .endpoint(url)
                .returnSubscriptionArn(true))
        .subscriptionArn();
  }

  private WebReceiver.Request withPassword() {
    WebReceiver.Request request = web.next("/" + name);
    assertThat(request.header("Authorization"))
        .isEqualTo(
            "Basic "
                + Base64.getEncoder()
                    .encodeToString(("user:" + marked("password")).getBytes(UTF_8)));
    return request;
  }

  /** Refused if it is there with other credentials. */
  private String application(SnsClient sns) {
    Map<String, String> credential =
        Map.of("PlatformCredential", "{\"key\":\"" + marked("credential") + "\"}");
    return sns.createPlatformApplication(r -> r.name(name).platform("GCM").attributes(credential))
        .platformApplicationArn();
  }

  private void awaitIn(SqsClient sqs, String queue, String... things) {
    List<String> wanted = Stream.of(things).map(this::marked).toList();
    await()
        .atMost(PATIENT)
        .untilAsserted(() -> assertThat(look(sqs, queue).toString()).contains(wanted));
  }

  private List<Message> look(SqsClient sqs, String queue) {
    return sqs.receiveMessage(r ->
            r.queueUrl(url(sqs, queue))
                .maxNumberOfMessages(10)
                .visibilityTimeout(0)
                .messageAttributeNames("All"))
        .messages();
  }

  private String create(SqsClient sqs, String queue, Map<String, String> attributes) {
    Map<String, String> all = new TreeMap<>(attributes);
    all.put("VisibilityTimeout", "2");
    return sqs.createQueue(r -> r.queueName(name + queue).attributesWithStrings(all)).queueUrl();
  }

  private String url(SqsClient sqs, String queue) {
    return sqs.getQueueUrl(r -> r.queueName(name + queue)).queueUrl();
  }

  private static TernClient client(TernCluster cluster, String key, String secret) {
    return TernClient.builder().endpoints(cluster.grpcTargets()).accessKey(key, secret).build();
  }
}
