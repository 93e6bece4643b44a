package io.tern.chaos;

import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;

/** Takes everything out of a queue, for tests that compare it with what was sent. */
public final class QueueDrain {
  private static final int EMPTY_RECEIVES = 3;

  private QueueDrain() {}

  /** Some empty receives in a row: deliveries may still be on their way when the first comes. */
  public static List<String> bodies(SqsClient sqs, String queue) {
    List<String> bodies = new ArrayList<>();
    int empty = 0;
    while (empty < EMPTY_RECEIVES) {
      List<Message> messages =
          sqs.receiveMessage(r ->
                  r.queueUrl(queue)
                      .maxNumberOfMessages(10)
                      .visibilityTimeout(600)
                      .waitTimeSeconds(1))
              .messages();
      if (messages.isEmpty()) {
        empty++;
        continue;
      }
      empty = 0;
      messages.forEach(message -> bodies.add(message.body()));
      sqs.deleteMessageBatch(
          r -> r.queueUrl(queue).entries(messages.stream().map(QueueDrain::deletion).toList()));
    }
    return bodies;
  }

  static DeleteMessageBatchRequestEntry deletion(Message message) {
    return DeleteMessageBatchRequestEntry.builder()
        .id(message.messageId())
        .receiptHandle(message.receiptHandle())
        .build();
  }
}
