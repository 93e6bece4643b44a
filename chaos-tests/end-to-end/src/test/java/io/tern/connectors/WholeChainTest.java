package io.tern.connectors;

import static io.tern.connectors.ObjectStore.BUCKET;
import static io.tern.connectors.ObjectStore.WITHIN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.FreePorts;
import io.tern.chaos.TernCluster;
import io.tern.functions.FunctionServer;
import io.tern.functions.Lambda;
import io.tern.functions.RealFunction;
import io.tern.setup.CondaPackage;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * On three nodes that require authentication: objects are put into MinIO, and their events reach a
 * topic. It fans out to a queue that triggers a function in AWS's Java runtime, and to Firehose,
 * which writes them back into a bucket. Halfway, a node is killed.
 */
@Tag("connectors")
class WholeChainTest {
  private static final int OBJECTS = Integer.getInteger("chain.objects", 20);
  private static final String ARN = "arn:aws:%s:us-east-1:000000000000:%s";
  private static final String ROLE = "arn:aws:iam::000000000000:role/firehose";
  private static final String QUEUE = ARN.formatted("sqs", "thumbnails");
  private static final String ARCHIVE = "archive";
  private static final AwsCredentials OWNER =
      AwsBasicCredentials.create("OWNER", "the-long-secret-of-the-owner");

  @TempDir private Path folder;

  private final List<String> keys = new ArrayList<>();

  @Test
  void anObjectTriggersAFunctionAndItsEventIsArchived() throws Exception {
    var _ = CondaPackage.install(ObjectStore.MINIO);
    int storePort = FreePorts.find(1).getFirst();
    Path printed = folder.resolve("function.log");
    try (FunctionServer functions = new FunctionServer();
        RealFunction function = new RealFunction(PrintKeys.class, printed, Map.of());
        TernCluster cluster = TernCluster.start(spec(storePort, functions));
        ObjectStore store = ObjectStore.minio(folder, storePort, cluster.endpoints().get(0))) {
      var _ = functions.define("thumbnail", function);
      store.s3.createBucket(bucket -> bucket.bucket(ARCHIVE));
      Lambda lambda = Lambda.at(cluster.endpoints().get(1), OWNER);
      // The runtime takes one call at a time.
      lambda
          .api()
          .createEventSourceMapping(mapping ->
              mapping
                  .eventSourceArn(QUEUE)
                  .functionName("thumbnail")
                  .scalingConfig(scaling -> scaling.maximumConcurrency(1)));
      archiveTheTopic(cluster.endpoints().get(2));

      upload(store.s3, printed);
      assertThat(archived(store.s3)).doesNotHaveDuplicates();
      cluster.node(2).kill();
      upload(store.s3, printed);

      await().atMost(WITHIN).ignoreExceptions().until(() -> lambda.count(QUEUE) == 0);
    }
  }

  private ClusterSpec spec(int storePort, FunctionServer functions) throws IOException {
    Path definitions =
        Files.writeString(
            folder.resolve("tern.yaml"),
            """
            format: tern
            queues: {thumbnails: {}}
            topics:
              uploads: {subscriptions: [{queue: thumbnails, attributes: {RawMessageDelivery: true}}]}
            webhooks: {uploads: {topic: uploads, format: s3, token: %s}}
            """
                .formatted(ObjectStore.TOKEN));
    return ClusterSpec.ofNodes("whole-chain", 3)
        .leavesAtOnce()
        .withFlags(
            "--access=closed",
            "--root-access-key=" + OWNER.accessKeyId(),
            "--root-secret-key=" + OWNER.secretAccessKey(),
            "--definitions=" + definitions,
            "--lambda-url=" + functions.baseUrl(),
            "--firehose-store=" + ObjectStore.url(storePort),
            "--firehose-store-buckets=" + ARCHIVE,
            "--delivery-access-key=" + ObjectStore.KEY,
            "--delivery-secret-key=" + ObjectStore.SECRET);
  }

  private static void archiveTheTopic(URI node) {
    try (FirehoseClient firehose = AwsClients.client(FirehoseClient.builder(), node, OWNER);
        SnsClient sns = AwsClients.client(SnsClient.builder(), node, OWNER)) {
      String stream =
          firehose
              .createDeliveryStream(request ->
                  request
                      .deliveryStreamName("uploads")
                      .extendedS3DestinationConfiguration(to ->
                          to.bucketARN("arn:aws:s3:::" + ARCHIVE)
                              .roleARN(ROLE)
                              .bufferingHints(hints -> hints.sizeInMBs(1).intervalInSeconds(1))))
              .deliveryStreamARN();
      sns.subscribe(request ->
          request
              .topicArn(ARN.formatted("sns", "uploads"))
              .protocol("firehose")
              .endpoint(stream)
              .attributes(Map.of("SubscriptionRoleArn", ROLE)));
    }
  }

  /** Puts half of the objects, and waits until both ends of the chain have all so far. */
  private void upload(S3Client s3, Path printed) {
    for (int i = 0; i < OBJECTS / 2; i++) {
      String key = "summer 2026/cat+" + keys.size() + ".jpg";
      keys.add(key);
      s3.putObject(to -> to.bucket(BUCKET).key(key), RequestBody.fromString("a picture"));
    }
    await()
        .atMost(WITHIN)
        .untilAsserted(() -> {
          assertThat(Files.readAllLines(printed))
              .containsAll(keys.stream().map(key -> "ObjectCreated:Put " + key).toList());
          assertThat(archived(s3)).hasSameElementsAs(keys);
        });
  }

  /** The keys in the archived notifications, of which each is one line. */
  private static List<String> archived(S3Client s3) {
    return s3.listObjectsV2Paginator(of -> of.bucket(ARCHIVE)).contents().stream()
        .flatMap(each ->
            s3.getObjectAsBytes(of -> of.bucket(ARCHIVE).key(each.key())).asUtf8String().lines())
        .map(line -> FunctionServer.json(FunctionServer.json(line).get("Message").asText()))
        .map(event -> URLDecoder.decode(event.at("/Records/0/s3/object/key").asText(), UTF_8))
        .toList();
  }
}
