package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.chaos.GrpcStream;
import io.tern.chaos.GrpcStream.Stored;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.chaos.TernCluster;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.NotFoundException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.ReceiptHandleIsInvalidException;

/**
 * What a cluster gives out after the moment that is restored. The restored cluster then does the
 * same things, and none of these may refer to one of its own.
 *
 * @param handleOfOldQueue of a queue that the restored cluster has too
 * @param records of the stream of {@link GrpcStream}
 */
record LaterNumbers(
    String handleOfOldQueue,
    String handleOfNewQueue,
    BigInteger fifoNumber,
    String subscription,
    List<Stored> records) {
  private static final String FIFO = "numbered.fifo";
  private static final String OLD = "early";
  private static final String NEW = "late";

  /** Creates what has to be there before that moment. */
  static void define(TernCluster cluster) {
    try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst());
        GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      sqs.createQueue(r -> r.queueName(OLD));
      sqs.createQueue(
          r -> r.queueName(FIFO).attributes(Map.of(QueueAttributeName.FIFO_QUEUE, "true")));
      stream.create(2);
    }
  }

  static LaterNumbers of(TernCluster cluster) {
    try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst());
        SnsClient sns = SnsSdkClient.of(cluster.endpoints().getFirst());
        GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      sqs.createQueue(r -> r.queueName(NEW));
      String topic = sns.createTopic(r -> r.name(NEW)).topicArn();
      String queue = "arn:aws:sqs:us-east-1:000000000000:" + NEW;
      return new LaterNumbers(
          handle(sqs, OLD),
          handle(sqs, NEW),
          new BigInteger(
              sqs.sendMessage(r ->
                      r.queueUrl(FIFO)
                          .messageBody("m")
                          .messageGroupId("g")
                          .messageDeduplicationId("d"))
                  .sequenceNumber()),
          sns.subscribe(r -> r.topicArn(topic).protocol("sqs").endpoint(queue)).subscriptionArn(),
          stream.putMegabyte());
    }
  }

  private static String handle(SqsClient sqs, String queue) {
    sqs.sendMessage(r -> r.queueUrl(queue).messageBody("m"));
    return sqs.receiveMessage(r -> r.queueUrl(queue).waitTimeSeconds(20).visibilityTimeout(3_600))
        .messages()
        .getFirst()
        .receiptHandle();
  }

  void assertNotReusedBy(TernCluster restored) {
    LaterNumbers anew = of(restored);
    assertThat(anew.fifoNumber).isGreaterThan(fifoNumber);
    assertThat(anew.subscription).isNotEqualTo(subscription);
    try (SqsClient sqs = SdkClient.patient(restored.endpoints().getFirst());
        SnsClient sns = SnsSdkClient.of(restored.endpoints().getFirst());
        GrpcStream stream = new GrpcStream(restored.grpcTargets().getFirst())) {
      assertThatThrownBy(
              () -> sqs.deleteMessage(r -> r.queueUrl(NEW).receiptHandle(handleOfNewQueue)))
          .isInstanceOf(ReceiptHandleIsInvalidException.class);
      sqs.deleteMessage(r -> r.queueUrl(OLD).receiptHandle(handleOfOldQueue));
      // It fails if the old handle has deleted the new message.
      sqs.changeMessageVisibility(
          r -> r.queueUrl(OLD).receiptHandle(anew.handleOfOldQueue).visibilityTimeout(0));
      assertThatThrownBy(() -> sns.getSubscriptionAttributes(r -> r.subscriptionArn(subscription)))
          .isInstanceOf(NotFoundException.class);
      Stored last = records.getLast();
      assertThat(stream.readAfter(last))
          .isNotEmpty()
          .isEqualTo(
              anew.records.stream().filter(each -> each.shard().equals(last.shard())).toList());
    }
  }
}
