package io.tern.monitoring;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;

import com.sun.net.httpserver.HttpExchange;
import io.tern.chaos.CheckpointTable;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SnsSdkClient;
import io.tern.commandline.Tern;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * A client that does a little of everything, through one node, until it is closed: a queue, a topic
 * with a web server behind it, a subscription whose queue is gone, and a stream that an application
 * has yet to read.
 */
final class Traffic implements AutoCloseable {
  private static final Pattern TOKEN = Pattern.compile("\"Token\" ?: ?\"([^\"]+)\"");

  private final String name;
  private final SqsClient sqs;
  private final SnsClient sns;
  private final RecordingServer web;
  private final String queue;
  private final String topic;
  private final Thread thread;
  private volatile boolean closed;

  /**
   * Makes queue, topic and stream and begins.
   *
   * @param name of all three
   */
  Traffic(NodeProcess node, String name) throws IOException {
    this.name = name;
    URI endpoint = node.address().endpoint();
    this.sqs = SdkClient.patient(endpoint);
    this.sns = SnsSdkClient.of(endpoint);
    this.queue = sqs.createQueue(r -> r.queueName(name)).queueUrl();
    this.topic = sns.createTopic(r -> r.name(name)).topicArn();
    new Tern(Map.of("TERN_ENDPOINT", node.address().grpc())).run("stream", "create", name).done();
    try (DynamoDbClient tables = CheckpointTable.client(endpoint, "test", "test")) {
      CheckpointTable.ofKcl(tables, name)
          .putLease(CheckpointTable.multiStreamKey(name, 0), "TRIM_HORIZON", "worker", 1);
    }
    this.web = RecordingServer.start();
    web.handle("/", this::answer);
    subscribe();
    this.thread = Thread.ofPlatform().name("traffic").start(this::run);
  }

  private void subscribe() {
    sns.subscribe(r ->
        r.topicArn(topic)
            .protocol("http")
            .endpoint(web.url() + "/")
            .attributes(Map.of("FilterPolicy", "{\"drink\": [\"tea\"]}")));
    String lost = sqs.createQueue(r -> r.queueName(name + "-lost")).queueUrl();
    sns.subscribe(
        r -> r.topicArn(topic).protocol("sqs").endpoint(topic.replace(":sns:", ":sqs:") + "-lost"));
    sqs.deleteQueue(r -> r.queueUrl(lost));
  }

  /** Confirms the subscription, and takes what comes later. */
  private void answer(HttpExchange exchange) throws IOException {
    String body = bodyOf(exchange);
    respond(exchange, 200, "");
    Matcher token = TOKEN.matcher(body);
    if (token.find()) {
      sns.confirmSubscription(r -> r.topicArn(topic).token(token.group(1)));
    }
  }

  private void run() {
    while (!closed) {
      try {
        step();
      } catch (SdkException expected) {
        // The test takes nodes away on purpose, and one queue was never there.
      }
    }
  }

  private void step() {
    for (String drink : new String[] {"tea", "coffee"}) {
      sns.publish(r ->
          r.topicArn(topic)
              .message(drink)
              .messageAttributes(
                  Map.of(
                      "drink",
                      MessageAttributeValue.builder()
                          .dataType("String")
                          .stringValue(drink)
                          .build())));
    }
    sqs.sendMessage(r -> r.queueUrl(queue).messageBody("tea"));
    for (Message message :
        sqs.receiveMessage(r -> r.queueUrl(queue).waitTimeSeconds(1)).messages()) {
      sqs.deleteMessage(r -> r.queueUrl(queue).receiptHandle(message.receiptHandle()));
    }
    sqs.sendMessage(r -> r.queueUrl(queue + "-nowhere").messageBody("tea"));
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    web.close();
    sqs.close();
    sns.close();
  }
}
