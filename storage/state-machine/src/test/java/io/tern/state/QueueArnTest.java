package io.tern.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ARNs of queues. */
class QueueArnTest {
  private static final QueueName ORDERS = new QueueName("000000000000", "orders.fifo");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "arn:aws:sqs:us-east-1:000000000000:orders.fifo",
        "arn:aws-cn:sqs:cn-north-1:000000000000:orders.fifo",
        "arn:aws-us-gov:sqs:us-gov-west-1:000000000000:orders.fifo",
      })
  void anArnIsReadAndWritten(String arn) {
    assertThat(Arn.split(arn).map(parts -> Arn.of(parts.region(), ORDERS))).contains(arn);
    assertThat(Arn.queue(arn)).contains(ORDERS);
  }

  @Test
  void whatIsNoneOfAQueueIsEmpty() {
    assertThat(Arn.queue("orders")).isEmpty();
    assertThat(Arn.queue("arn:aws:sns:us-east-1:000000000000:orders")).isEmpty();
    assertThat(Arn.queue("arn:aws:sqs:us-east-1:000000000000:orders:x")).isEmpty();
    assertThat(Arn.queue("arn:aws:sqs:us-east-1:000000000000:or\"ders")).isEmpty();
  }
}
