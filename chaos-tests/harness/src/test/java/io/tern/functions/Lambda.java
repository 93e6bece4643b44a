package io.tern.functions;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.functions.FunctionServer.Event;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingRequest;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** The SDK's clients of one node, and the steps that tests of mappings share. It names by ARN. */
public record Lambda(LambdaClient api, SqsClient sqs, KinesisClient kinesis) {
  public static final Duration PATIENCE = Duration.ofMinutes(2);

  /** A function that remembers its calls. */
  public record Recording(FunctionServer.Handler function, List<Event> calls)
      implements FunctionServer.Handler {
    public Recording(FunctionServer.Handler function) {
      this(function, new CopyOnWriteArrayList<>());
    }

    @Override
    public FunctionServer.Response handle(Event event) throws InterruptedException {
      calls.add(event);
      return function.handle(event);
    }

    public List<List<String>> batches() {
      return calls.stream().map(Event::bodies).toList();
    }

    public List<String> bodies() {
      return batches().stream().flatMap(List::stream).toList();
    }

    public void awaitBody(String body) {
      until(() -> bodies().contains(body));
    }
  }

  public static Lambda at(URI endpoint) {
    return at(endpoint, AwsBasicCredentials.create("test", "test"));
  }

  public static Lambda at(URI endpoint, AwsCredentials key) {
    return new Lambda(
        AwsClients.client(LambdaClient.builder(), endpoint, key),
        AwsClients.client(SqsClient.builder(), endpoint, key),
        AwsClients.client(KinesisClient.builder(), endpoint, key));
  }

  public static void until(Callable<Boolean> condition) {
    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .until(condition);
  }

  /** Creates a queue, a FIFO queue if the name says so. */
  public String queue(String name, String... attributesAndValues) {
    Map<String, String> attributes = new HashMap<>();
    for (int i = 0; i < attributesAndValues.length; i += 2) {
      attributes.put(attributesAndValues[i], attributesAndValues[i + 1]);
    }
    if (name.endsWith(".fifo")) {
      attributes.putAll(Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
    }
    String url =
        sqs.createQueue(r -> r.queueName(name).attributesWithStrings(attributes)).queueUrl();
    return sqs.getQueueAttributes(r -> r.queueUrl(url).attributeNames(QueueAttributeName.QUEUE_ARN))
        .attributes()
        .getOrDefault(QueueAttributeName.QUEUE_ARN, "");
  }

  public static String redrive(String deadLetterQueue, int maxReceiveCount) {
    return "{\"deadLetterTargetArn\":\"%s\",\"maxReceiveCount\":%d}"
        .formatted(deadLetterQueue, maxReceiveCount);
  }

  public String url(String queue) {
    return sqs.getQueueUrl(r -> r.queueName(queue.substring(queue.lastIndexOf(':') + 1)))
        .queueUrl();
  }

  /** In a FIFO queue, the first letter of a body is its group. */
  public void send(String queue, String... bodies) {
    String url = url(queue);
    for (String body : bodies) {
      String group = queue.endsWith(".fifo") ? body.substring(0, 1) : null;
      sqs.sendMessage(r -> r.queueUrl(url).messageBody(body).messageGroupId(group));
    }
  }

  /** Visible and in flight. */
  public int count(String queue) {
    return sqs
        .getQueueAttributes(r ->
            r.queueUrl(url(queue))
                .attributeNames(
                    QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
                    QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE))
        .attributes()
        .values()
        .stream()
        .mapToInt(Integer::parseInt)
        .sum();
  }

  /** Waits for at least that many messages, and returns their bodies. */
  public List<String> receive(String queue, int count) {
    String url = url(queue);
    List<String> bodies = new ArrayList<>();
    until(() -> {
      sqs
          .receiveMessage(r ->
              r.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(1).visibilityTimeout(600))
          .messages()
          .stream()
          .map(Message::body)
          .forEach(bodies::add);
      return bodies.size() >= count;
    });
    return bodies;
  }

  /** Creates a stream with one shard. */
  public String stream(String name) {
    kinesis.createStream(r -> r.streamName(name).shardCount(1));
    return kinesis
        .describeStreamSummary(r -> r.streamName(name))
        .streamDescriptionSummary()
        .streamARN();
  }

  /** One request. The first letter of a record is its key. */
  public void put(String stream, String... records) {
    List<PutRecordsRequestEntry> entries =
        Stream.of(records)
            .map(each ->
                PutRecordsRequestEntry.builder()
                    .partitionKey(each.substring(0, 1))
                    .data(SdkBytes.fromUtf8String(each))
                    .build())
            .toList();
    kinesis.putRecords(
        r -> r.streamName(stream.substring(stream.indexOf('/') + 1)).records(entries));
  }

  /** Creates a mapping, of a stream from its beginning, and returns its UUID. */
  public String map(
      String source, String function, Consumer<CreateEventSourceMappingRequest.Builder> settings) {
    return api.createEventSourceMapping(
            r -> {
              r.eventSourceArn(source).functionName(function);
              if (source.contains(":kinesis:")) {
                r.startingPosition("TRIM_HORIZON");
              }
              settings.accept(r);
            })
        .uuid();
  }

  public static Consumer<CreateEventSourceMappingRequest.Builder> reportingFailures() {
    return r -> r.functionResponseTypesWithStrings("ReportBatchItemFailures");
  }

  public static Consumer<CreateEventSourceMappingRequest.Builder> givingUp(
      int retries, String destination) {
    return r ->
        r.maximumRetryAttempts(retries)
            .destinationConfig(config -> config.onFailure(to -> to.destination(destination)));
  }
}
