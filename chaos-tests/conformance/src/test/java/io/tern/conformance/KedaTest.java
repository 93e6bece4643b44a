package io.tern.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * KEDA's scaler for SQS asks for up to three counts and adds them up. The call is made as its Go
 * SDK writes it. A count that is missing or no number would end the scaling of its workers.
 */
@Tag("once")
@OnEachDeployment
class KedaTest {
  /** With scaleOnInFlight, which is the default, and scaleOnDelayed. */
  private static final List<String> COUNTS =
      List.of(
          "ApproximateNumberOfMessages",
          "ApproximateNumberOfMessagesNotVisible",
          "ApproximateNumberOfMessagesDelayed");

  private final Deployment service;

  KedaTest(Deployment service) {
    this.service = service;
  }

  @Test
  void emptyQueueHasAllCounts() {
    TestQueue queue = TestQueue.standard(service, "keda-empty");
    for (URI node : service.endpoints()) {
      assertThat(ask(node, queue.url()))
          .isEqualTo(Map.of(COUNTS.get(0), "0", COUNTS.get(1), "0", COUNTS.get(2), "0"));
    }
  }

  @Test
  void everyNodeCountsTheBacklog() {
    TestQueue queue = TestQueue.standard(service, "keda");
    for (int i = 0; i < 4; i++) {
      queue.send("work " + i);
    }
    queue.next();
    queue.set(QueueAttributeName.DELAY_SECONDS, "900");
    queue.send("later");
    queue.send("later too");
    // The scaler takes the name of the queue from a path of exactly two parts. What is no URL is
    // the
    // name, and is sent as it is.
    assertThat(URI.create(queue.url()).getPath().split("/", -1)).hasSize(3);
    for (URI node : service.endpoints()) {
      for (String url :
          List.of(
              queue.url(), "http://tern.tern:9324/000000000000/" + queue.name(), queue.name())) {
        assertThat(ask(node, url))
            .as("%s at %s", url, node)
            .isEqualTo(Map.of(COUNTS.get(0), "3", COUNTS.get(1), "1", COUNTS.get(2), "2"));
      }
    }
  }

  private static Map<String, String> ask(URI node, String queueUrl) {
    HttpAnswer answer =
        new SqsHttp(node)
            .json(
                "GetQueueAttributes",
                "{\"AttributeNames\":[\"%s\"],\"QueueUrl\":\"%s\"}"
                    .formatted(String.join("\",\"", COUNTS), queueUrl),
                "Accept-Encoding",
                "identity",
                "X-Amzn-Query-Mode",
                "true",
                "User-Agent",
                "aws-sdk-go-v2/1.36.3 os/linux lang/go#1.23.8 md/GOOS#linux api/sqs#1.38.5");
    assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
    return answer.jsonAt("Attributes").asObject().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().asString()));
  }
}
