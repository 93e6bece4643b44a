package io.tern.monitoring;

import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.recording.RecordingServer;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * What a healthy cluster does until this is closed: a busy queue, a batch that waits for the night,
 * a consumer that keeps extending its visibility, idle queues, and a topic with stale devices.
 */
final class HealthyTraffic implements AutoCloseable {
  private static final int DEVICES = 100;

  private final SqsClient sqs;
  private final SnsClient sns;
  private final String topic;
  private final String receipt;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  /** A push gateway at which every twentieth device is gone. */
  static RecordingServer gateway() {
    RecordingServer gateway = RecordingServer.concurrent();
    gateway.handle(
        "/",
        exchange ->
            RecordingServer.respond(
                exchange, RecordingServer.bodyOf(exchange).contains("stale") ? 410 : 200, ""));
    return gateway;
  }

  HealthyTraffic(URI endpoint) {
    sqs = SdkClient.patient(endpoint);
    sns = SnsSdkClient.of(endpoint);
    for (String name : List.of("busy", "slow", "idle", "idle-too")) {
      sqs.createQueue(r -> r.queueName(name));
    }
    sqs.createQueue(r -> r.queueName("nightly").tags(Map.of("tern:max-wait-seconds", "90000")));
    sqs.sendMessage(r -> r.queueUrl("slow").messageBody("render"));
    receipt =
        sqs.receiveMessage(r -> r.queueUrl("slow").visibilityTimeout(600))
            .messages()
            .getFirst()
            .receiptHandle();
    sqs.sendMessage(r -> r.queueUrl("slow").messageBody("render next"));
    topic = sns.createTopic(r -> r.name("news")).topicArn();
    String application =
        sns.createPlatformApplication(r ->
                r.name("shop")
                    .platform("ADM")
                    .attributes(
                        Map.of("PlatformCredential", "secret", "PlatformPrincipal", "shop")))
            .platformApplicationArn();
    for (int i = 0; i < DEVICES; i++) {
      String token = (i % 20 == 7 ? "stale" : "live") + i;
      String device =
          sns.createPlatformEndpoint(r -> r.platformApplicationArn(application).token(token))
              .endpointArn();
      sns.subscribe(r -> r.topicArn(topic).protocol("application").endpoint(device));
    }
    var _ = thread.scheduleWithFixedDelay(this::step, 0, 1, TimeUnit.SECONDS);
  }

  void broadcast() {
    sns.publish(r -> r.topicArn(topic).message("tea"));
  }

  private void step() {
    try {
      sqs.sendMessage(r -> r.queueUrl("nightly").messageBody("report"));
      sqs.changeMessageVisibility(
          r -> r.queueUrl("slow").receiptHandle(receipt).visibilityTimeout(600));
      sqs.sendMessage(r -> r.queueUrl("busy").messageBody("tea"));
      for (Message each :
          sqs.receiveMessage(r -> r.queueUrl("busy").maxNumberOfMessages(10)).messages()) {
        sqs.deleteMessage(r -> r.queueUrl("busy").receiptHandle(each.receiptHandle()));
      }
    } catch (SdkException expected) {
      // The test takes nodes away on purpose.
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    sqs.close();
    sns.close();
  }
}
