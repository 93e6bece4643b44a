package io.tern.chaos.workload;

import io.tern.chaos.ClusterClients;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.eventbridge.EventBridgeClient;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.scheduler.SchedulerClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * The AWS SDK's clients of one node, shared by the threads of a {@link Load}. They repeat only a
 * call that was refused for clock skew, so a recorded operation takes effect at most once. They
 * leave checking digests to the checkers.
 *
 * @param polling for receives that wait up to {@link #MAX_WAIT_SECONDS}
 */
record NodeClients(
    String name,
    SqsClient sqs,
    SqsClient polling,
    SnsClient sns,
    KinesisClient kinesis,
    DynamoDbClient tables,
    LambdaClient lambda,
    FirehoseClient firehose,
    SchedulerClient scheduler,
    EventBridgeClient events)
    implements AutoCloseable {
  /** No workload waits longer for a message. */
  static final int MAX_WAIT_SECONDS = 5;

  static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  static NodeClients of(String name, URI endpoint, ClusterClients clients) {
    return new NodeClients(
        name,
        sqs(clients, endpoint, READ_TIMEOUT),
        sqs(clients, endpoint, READ_TIMEOUT.plusSeconds(MAX_WAIT_SECONDS)),
        clients.aws(SnsClient.builder(), endpoint, READ_TIMEOUT).build(),
        clients.aws(KinesisClient.builder(), endpoint, READ_TIMEOUT).build(),
        clients.aws(DynamoDbClient.builder(), endpoint, READ_TIMEOUT).build(),
        clients.aws(LambdaClient.builder(), endpoint, READ_TIMEOUT).build(),
        clients.aws(FirehoseClient.builder(), endpoint, READ_TIMEOUT).build(),
        clients.aws(SchedulerClient.builder(), endpoint, READ_TIMEOUT).build(),
        clients.aws(EventBridgeClient.builder(), endpoint, READ_TIMEOUT).build());
  }

  @Override
  public void close() {
    sqs.close();
    polling.close();
    sns.close();
    kinesis.close();
    tables.close();
    lambda.close();
    firehose.close();
    scheduler.close();
    events.close();
  }

  private static SqsClient sqs(ClusterClients clients, URI endpoint, Duration readTimeout) {
    return clients
        .aws(SqsClient.builder(), endpoint, readTimeout)
        // A wrong digest would be an exception without a message: nothing to judge.
        .checksumValidationEnabled(false)
        .build();
  }
}
