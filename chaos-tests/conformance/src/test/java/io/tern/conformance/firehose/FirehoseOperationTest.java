package io.tern.conformance.firehose;

import static io.tern.conformance.firehose.Firehose.BUCKET;
import static io.tern.conformance.firehose.Firehose.DESTINATION;
import static io.tern.conformance.firehose.Firehose.ROLE;
import static io.tern.conformance.firehose.Firehose.fromStream;
import static io.tern.conformance.firehose.Firehose.refused;
import static io.tern.conformance.firehose.Firehose.toBucket;
import static io.tern.conformance.firehose.Firehose.toEndpoint;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.client.TernClient;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.conformance.ClosedRun;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.Declaration;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import software.amazon.awssdk.services.firehose.model.Processor;
import software.amazon.awssdk.services.firehose.model.ProcessorParameter;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Permissions, secrets, backups, metrics and the command, on a node that requires authentication.
 */
@Tag("connectors")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class FirehoseOperationTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);
  private static final String DENIED = "AccessDeniedException";

  private final TernCluster cluster =
      ClosedRun.startClosed(spec("closed-firehose").withFlags("--audit-data", "--log-format=json"));
  private final Firehose owner = new Firehose(cluster.endpoints(), ClosedRun.OWNER);

  @AfterAll
  void stop() {
    cluster.close();
  }

  private static ClusterSpec spec(String name) {
    return ClusterSpec.ofNodes(name, 1).heap("512m").deliversToLoopback().leavesAtOnce();
  }

  @Test
  void theCallerNeedsThePermissionsThatTheDeliveryStreamUses() {
    tern("stream create private --shards 1").done();
    owner.create("mine-reading", toBucket().andThen(fromStream("private")));
    owner.create("theirs", toBucket());
    Firehose anna = user("anna", "arn:aws:firehose:*:*:deliverystream/mine*");
    Processor function =
        Processor.builder()
            .type("Lambda")
            .parameters(
                ProcessorParameter.builder()
                    .parameterName("LambdaArn")
                    .parameterValue("arn:aws:lambda:us-east-1:000000000000:function:f")
                    .build())
            .build();

    anna.create("mine", toBucket());
    anna.put("mine", "tea");
    refused(DENIED, () -> anna.put("theirs", "tea"))
        .contains("firehose:PutRecord", "deliverystream/theirs");
    refused(DENIED, () -> anna.describe("theirs"));
    refused(DENIED, () -> anna.delete("theirs"));
    refused(DENIED, () -> anna.next().listDeliveryStreams());
    refused(DENIED, () -> anna.create("mine-too", toBucket().andThen(fromStream("private"))))
        .contains("kinesis:GetRecords");
    refused(
            DENIED,
            () ->
                anna.next()
                    .updateDestination(r ->
                        r.deliveryStreamName("mine-reading")
                            .currentDeliveryStreamVersionId("1")
                            .destinationId(DESTINATION)
                            .extendedS3DestinationUpdate(s3 -> s3.prefix("anna/"))))
        .contains("kinesis:GetRecords");
    refused(
            DENIED,
            () ->
                anna.create(
                    "mine-too",
                    r ->
                        r.extendedS3DestinationConfiguration(s3 ->
                            s3.roleARN(ROLE)
                                .bucketARN(BUCKET)
                                .processingConfiguration(
                                    p -> p.enabled(true).processors(function)))))
        .contains("lambda:InvokeFunction");
  }

  @Test
  void secretsAndRecordsAreInNoFileAndSurviveACrash() throws IOException {
    NodeProcess node = cluster.node(0);
    try (Collector collector = new Collector()) {
      owner.create("secret", toEndpoint(collector.url("/"), "confidential key"));
      owner.put("secret", "confidential 1");
      await()
          .atMost(WITHIN)
          .untilAsserted(() -> {
            assertThat(node.metrics())
                .containsPattern("firehose_delivered_records_total\\{.*\"secret\".*} 1");
            assertThat(Files.readString(node.log()))
                .contains("AWS::KinesisFirehose::DeliveryStream", "PutRecord");
          });

      node.kill();
      assertThat(Files.readString(node.log())).doesNotContain("confidential");
      try (Stream<Path> files = Files.walk(cluster.dataOf(node))) {
        // The key in Base64, at each of its three alignments.
        assertThat(files.filter(Files::isRegularFile))
            .allSatisfy(file ->
                assertThat(
                        Pattern.compile("confidential|Y29uZmlkZW50|NvbmZpZGVud|jb25maWRlbn")
                            .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .find())
                    .as("%s", file)
                    .isFalse());
      }
      node.start();
      node.awaitReady();
      owner.put("secret", "confidential 2");

      await().atMost(WITHIN).until(() -> collector.records().size() >= 2);
      assertThat(collector.records()).containsExactly("confidential 1", "confidential 2");
      assertThat(collector.requests().getLast().accessKey()).isEqualTo("confidential key");
    }
  }

  @Test
  @Tag("smoke")
  @Tag("system")
  void aSubscriptionNeedsPermissionAndWaitsForItsDeliveryStream() throws IOException {
    var _ = user("bert", "arn:aws:sns:*:*:*");
    try (Collector collector = new Collector();
        SnsClient bert =
            AwsClients.client(
                SnsClient.builder(), cluster.endpoints().getFirst(), AwsClients.key("bert"));
        SnsClient root =
            AwsClients.client(
                SnsClient.builder(),
                cluster.endpoints().getFirst(),
                AwsClients.key(ClosedRun.OWNER))) {
      String arn = "arn:aws:firehose:us-east-1:000000000000:deliverystream/later";
      Map<String, String> feedback =
          Map.of(
              "FirehoseSuccessFeedbackRoleArn", ROLE, "FirehoseSuccessFeedbackSampleRate", "100");
      String topic = root.createTopic(r -> r.name("news").attributes(feedback)).topicArn();
      BiConsumer<SnsClient, String> subscribe =
          (sns, endpoint) ->
              sns.subscribe(r ->
                  r.topicArn(topic)
                      .protocol("firehose")
                      .endpoint(endpoint)
                      .attributes(
                          Map.of("SubscriptionRoleArn", ROLE, "RawMessageDelivery", "true")));

      assertThatThrownBy(() -> subscribe.accept(bert, arn))
          .hasMessageContaining("firehose:PutRecordBatch");
      subscribe.accept(root, arn);
      bert.publish(r -> r.topicArn(topic).message("tea"));
      await()
          .atMost(WITHIN)
          .until(() -> cluster.node(0).metrics().contains("destination=\"" + arn));

      assertThat(owner.create("later", toEndpoint(collector.url("/"), "k"))).isEqualTo(arn);

      await().atMost(WITHIN).until(() -> collector.records().equals(List.of("tea\n")));
      await()
          .atMost(WITHIN)
          .untilAsserted(
              () -> assertThat(cluster.node(0).log()).content().containsPattern("later.*SUCCESS"));
    }
  }

  /** The batches of these delivery streams need twice the memory that the node has for batches. */
  @Test
  void anEndpointThatNeverAnswersDelaysNobodyElse() throws IOException {
    List<String> silent = IntStream.range(0, 20).mapToObj(i -> "silent-" + i).toList();
    String large = "x".repeat(1_000_000);
    try (Collector dead = new Collector();
        Collector collector = new Collector()) {
      for (String name : silent) {
        owner.create(name, toEndpoint(dead.url("/silent/" + name), "k"));
        owner.put(name, large);
      }
      await().atMost(WITHIN).until(() -> dead.unanswered() > 0);
      owner.create("healthy", toEndpoint(collector.url("/"), "k"));
      owner.put("healthy", large);

      // The first request that hangs is given up after three minutes, which is more than this wait.
      await().atMost(WITHIN).until(() -> collector.records().size() == 1);
      assertThat(dead.unanswered()).isLessThan(silent.size());
      silent.forEach(owner::delete);
    }
  }

  @Test
  void aRestoredClusterContinuesWithTheSameBatch(@TempDir Path folder) throws IOException {
    String backup = folder.resolve("backup").toString();
    try (Collector collector = new Collector()) {
      owner.create("restored", toEndpoint(collector.url("/"), "k"));
      owner.put("restored", "delivered");
      await().atMost(WITHIN).until(() -> collector.records().size() == 1);
      collector.refuse(true);
      owner.put("restored", "waiting");
      await().atMost(WITHIN).until(() -> !collector.refusedIds().isEmpty());
      tern("cluster backup " + backup).done();
      owner.delete("restored");

      try (TernCluster restored =
          TernCluster.start(
              spec("restored-firehose").withFlags(ClosedRun.FLAGS.toArray(String[]::new)),
              (id, data) ->
                  tern("cluster restore --resume "
                          + backup
                          + " --data="
                          + data
                          + " --node-id "
                          + id)
                      .done())) {
        Firehose firehose = new Firehose(restored.endpoints(), ClosedRun.OWNER);
        firehose.put("restored", "later");
        collector.refuse(false);

        await().atMost(WITHIN).until(() -> collector.records().size() >= 3);
        assertThat(collector.records()).containsExactly("delivered", "waiting", "later");
        assertThat(collector.refusedIds()).containsExactly(collector.requests().get(1).id());
      }
    }
  }

  @Test
  void theCommandShowsWhyNothingIsDelivered() {
    tern("firehose create logs --bucket archive --interval 0s").done();
    tern("firehose put logs tea").done();

    JsonNode shown =
        await()
            .atMost(WITHIN)
            .until(
                () -> tern("firehose describe logs --output json").json(),
                each -> each.has("lastError"));
    assertThat(shown.get("lastError").asText()).contains("--firehose-store");
    assertThat(tern("firehose list").done().out())
        .containsPattern("logs +failing +direct put +arn:aws:s3:::archive +1 ");
    tern("firehose delete logs").done();
    assertThat(tern("firehose describe logs").err()).contains("not found");
  }

  @Test
  void aDefinitionsFileCreatesAndUpdates(@TempDir Path folder) throws IOException {
    String page = Files.readString(Checkout.file("docs/connectors/firehose.md"));
    String yaml = page.split("```yaml\n", 2)[1].split("```", 2)[0];
    Path file = Files.writeString(folder.resolve("tern.yaml"), yaml);

    assertThat(tern("import " + file).done().out())
        .containsPattern("delivery stream +click-archive +created")
        .containsPattern("new-orders -> order-archive +created");
    assertThat(tern("import " + file).done().out()).doesNotContain("created", "changed");
    Files.writeString(file, yaml.replace("GZIP", "ZIP"));
    assertThat(tern("import " + file).done().out()).containsPattern("click-archive +changed");
    assertThat(
            owner
                .describe("click-archive")
                .destinations()
                .getFirst()
                .s3DestinationDescription()
                .compressionFormatAsString())
        .isEqualTo("ZIP");
    Files.writeString(file, yaml.replace("Prefix:", "Prefx:"));
    assertThat(tern("import " + file).err()).contains("line ", "unknown key \"Prefx\"");
  }

  private Outcome tern(String words) {
    return new Tern(
            Map.of(
                "TERN_ENDPOINT",
                cluster.grpcTargets().getFirst(),
                "AWS_ACCESS_KEY_ID",
                ClosedRun.OWNER,
                "AWS_SECRET_ACCESS_KEY",
                ClosedRun.OWNER))
        .run(words.split(" ", -1));
  }

  /** A user who may do everything with these delivery streams or topics, and nothing else. */
  private Firehose user(String name, String resource) {
    return user(cluster, name, resource);
  }

  private static Firehose user(TernCluster cluster, String name, String resource) {
    String document =
        "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":[\"firehose:*\",\"sns:*\"],\"Resource\":\""
            + resource
            + "\"}}";
    Declaration.Builder declared = Declaration.newBuilder();
    declared.addPoliciesBuilder().setName(name).setDocument(document);
    declared.addUsersBuilder().setName(name).addPolicies(name);
    declared.addKeysBuilder().setId(name).setUser(name).setSecret(name);
    try (TernClient root =
        TernClient.builder()
            .endpoints(cluster.grpcTargets())
            .accessKey(ClosedRun.OWNER, ClosedRun.OWNER)
            .build()) {
      root.call(
          AccessGrpc.getApplyAccessMethod(),
          ApplyAccessRequest.newBuilder().setDeclaration(declared).build());
    }
    return new Firehose(cluster.endpoints(), name);
  }
}
