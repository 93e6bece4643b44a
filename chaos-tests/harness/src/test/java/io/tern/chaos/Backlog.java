package io.tern.chaos;

import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** Messages that do not compress, for tests of disk space. */
public final class Backlog {
  static final int MESSAGES_PER_MEGABYTE = 10;

  private Backlog() {}

  /** A body of 100 KB. */
  public static String body() {
    byte[] random = new byte[75_000];
    ThreadLocalRandom.current().nextBytes(random);
    return Base64.getEncoder().encodeToString(random);
  }

  /** Sends one batch; throws the refusal if a message of it is not taken. */
  public static void sendMegabyte(SqsClient sqs, String url) {
    List<SendMessageBatchRequestEntry> entries =
        IntStream.range(0, MESSAGES_PER_MEGABYTE)
            .mapToObj(
                i -> SendMessageBatchRequestEntry.builder().id("m" + i).messageBody(body()).build())
            .toList();
    int failed = sqs.sendMessageBatch(r -> r.queueUrl(url).entries(entries)).failed().size();
    // A batch does not tell the status of a refusal.
    for (int i = 0; i < failed; i++) {
      sqs.sendMessage(r -> r.queueUrl(url).messageBody(body()));
    }
  }
}
