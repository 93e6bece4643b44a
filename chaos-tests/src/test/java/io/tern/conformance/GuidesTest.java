package io.tern.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import io.tern.chaos.container.Shell;
import io.tern.chaos.container.TernImage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * What the guides in docs print works as it is printed; only addresses, names and the image are
 * others. The commands for Docker Compose are run by ComposeTest.
 */
@Tag("once")
class GuidesTest {
  private static final Duration STARTS_WITHIN = Duration.ofMinutes(2);
  private static final String PRINTED = "http://localhost:9324";
  private static final Map<String, String> CREDENTIALS =
      Map.of(
          "AWS_ACCESS_KEY_ID", "dummy",
          "AWS_SECRET_ACCESS_KEY", "dummy",
          "AWS_DEFAULT_REGION", "us-east-1");

  @Tag("nightly")
  @Test
  void quickStartInDocker() throws Exception {
    assumeTrue(Shell.attempt("docker", "info").isOk(), "no Docker daemon answers");
    PrintedCommands page = PrintedCommands.of("docs/docker.md");
    String name = "tern-guide-" + UUID.randomUUID();
    try {
      docker(name, page.block("## One node"));
      URI endpoint =
          URI.create("http://" + Shell.attempt("docker", "port", name, "9324").output().strip());
      await("the container answers")
          .atMost(STARTS_WITHIN)
          .pollInterval(Duration.ofMillis(100))
          .until(() -> answers(endpoint));
      assertThat(docker(name, page.block("It speaks SQS"))).contains("one tea, please");
      docker(name, page.block("Its data stays"));
      assertThat(docker(name, page.block("**Locked down**"))).contains("stopped node=n1");
    } finally {
      Shell.attempt("docker", "rm", "--force", name);
      Shell.attempt("docker", "volume", "rm", name);
    }
  }

  @Test
  @Tag("nightly")
  void queuesAreCopiedFromAws() throws Exception {
    try (TernCluster aws = TernCluster.start(ClusterSpec.ofNodes("guide-old", 1));
        TernCluster tern = ClosedRun.start(ClusterSpec.ofNodes("guide-new", 1));
        SqsClient old = SdkClient.of(aws.endpoints().getFirst());
        SqsClient copy = SdkClient.of(tern.endpoints().getFirst())) {
      Map<QueueAttributeName, String> key =
          Map.of(QueueAttributeName.KMS_MASTER_KEY_ID, "alias/aws/sqs");
      old.createQueue(r -> r.queueName("failed").attributes(key));
      String dead = TestQueue.redrivePolicy("arn:aws:sqs:us-east-1:000000000000:failed", 5);
      Map<QueueAttributeName, String> redrive = Map.of(QueueAttributeName.REDRIVE_POLICY, dead);
      old.createQueue(r -> r.queueName("a-orders").attributes(redrive).tags(Map.of("team", "tea")));
      Map<QueueAttributeName, String> fifo = Map.of(QueueAttributeName.FIFO_QUEUE, "true");
      old.createQueue(r -> r.queueName("steps.fifo").attributes(fifo));

      String program =
          PrintedCommands.of("docs/moving.md")
              .block("## From AWS", "python", 1)
              .replace(PRINTED, tern.endpoints().getFirst().toString())
              .replace(
                  "client(\"sqs\")",
                  "client(\"sqs\", endpoint_url=\"" + aws.endpoints().getFirst() + "\")");
      PrintedCommands.run(
          "moving", "/usr/bin/python3 - <<'PROGRAM'\n" + program + "PROGRAM\n", CREDENTIALS);
      for (String queue : new String[] {"a-orders", "failed", "steps.fifo"}) {
        assertThat(attributes(copy, queue)).isEqualTo(attributes(old, queue));
      }
      assertThat(copy.listQueueTags(r -> r.queueUrl("a-orders")).tags())
          .isEqualTo(Map.of("team", "tea"));
    }
  }

  /** Runs a block with another name for container and volume, at any free port. */
  private static String docker(String name, String block) throws Exception {
    String here =
        block
            .replace("127.0.0.1:9324:9324", "127.0.0.1::9324")
            .replace("tern:local", TernImage.name())
            .replace("tern:/data", name + ":/data")
            .replaceAll("(--name|exec|--time 30|docker rm) tern\\b", "$1 " + name);
    return PrintedCommands.run("docker", here, Map.of());
  }

  private static boolean answers(URI endpoint) throws InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest question = HttpRequest.newBuilder(endpoint.resolve("/health/ready")).build();
      return http.send(question, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  private static Map<String, String> attributes(SqsClient sqs, String queue) {
    Map<String, String> attributes =
        new TreeMap<>(
            sqs.getQueueAttributes(r -> r.queueUrl(queue).attributeNames(QueueAttributeName.ALL))
                .attributesAsStrings());
    attributes.keySet().removeIf(key -> key.endsWith("Timestamp"));
    return attributes;
  }
}
