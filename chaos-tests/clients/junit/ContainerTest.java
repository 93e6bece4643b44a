import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tern.testcontainers.TernContainer;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.sqs.SqsClient;

/** What the Testcontainers module offers beyond the example of the manual. */
class ContainerTest {
  @RegisterExtension
  static TernContainer tern = new TernContainer("tern:local").withDefinitions("queues.yaml");

  @RepeatedTest(2)
  void eachTestBeginsWithTheDefinitionsAndCanMoveTheClock() {
    try (SqsClient sqs = tern.client(SqsClient.builder())) {
      assertEquals(2, sqs.listQueues().queueUrls().size());
      sqs.createQueue(r -> r.queueName("left-behind"));
      String url = sqs.getQueueUrl(r -> r.queueName("orders")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("later").delaySeconds(900));
      tern.advance(Duration.ofMinutes(15));
      assertEquals(1, sqs.receiveMessage(r -> r.queueUrl(url)).messages().size());
    }
  }
}
