package io.tern.chaos.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageRequest;

/**
 * Senders and receivers of a standard and a FIFO queue, through the AWS SDK as it comes: nothing is
 * set but the endpoint. Receivers wait for messages, hold them for a while and delete them.
 */
public final class SdkLoad implements AutoCloseable {
  private static final int SENDERS = 3;
  private static final int RECEIVERS = 6;
  private static final int VISIBILITY_SECONDS = 40;
  private static final int WAIT_SECONDS = 10;
  private static final int GROUPS_OF_SENDER = 4;
  private static final long SEND_PAUSE_MILLIS = 50;
  private static final long FIFO_SEND_PAUSE_MILLIS = 100;
  private static final long LONGEST_HOLD_MILLIS = 1_000;
  private static final long END_WITHIN_MILLIS = 60_000;
  private static final Duration DRAINED_WITHIN = Duration.ofSeconds(60);

  private final SqsClient sqs;
  private final Observations seen;
  private final List<Thread> senders = new ArrayList<>();
  private final List<Thread> receivers = new ArrayList<>();
  private volatile boolean sending = true;
  private volatile boolean receiving = true;

  private SdkLoad(
      URI endpoint, SdkHttpClient.Builder<?> http, RetryStrategy retries, Observations seen) {
    this.seen = seen;
    this.sqs =
        AwsClients.at(SqsClient.builder(), endpoint)
            .httpClientBuilder(http)
            .overrideConfiguration(
                c -> c.retryStrategy(retries).addExecutionInterceptor(new RecordRetries(seen)))
            .build();
  }

  /**
   * Works on the nodes behind the endpoint while clients use them, and judges that no client
   * noticed: no call failed, no message came twice, none is lost, groups kept their order. The
   * queues get the name.
   */
  public static void unnoticed(String name, URI endpoint, Consumer<Observations> work) {
    unnoticed(
        name,
        endpoint,
        UrlConnectionHttpClient.builder(),
        AwsRetryStrategy.defaultRetryStrategy(),
        work);
  }

  /** The same for clients that try every call once: nothing of the work may touch any of them. */
  static void unnoticedByAny(String name, URI endpoint, Consumer<Observations> work) {
    unnoticed(
        name, endpoint, UrlConnectionHttpClient.builder(), AwsRetryStrategy.doNotRetry(), work);
  }

  /** The same with that way to the nodes and those retries. */
  static void unnoticed(
      String name,
      URI endpoint,
      SdkHttpClient.Builder<?> http,
      RetryStrategy retries,
      Consumer<Observations> work) {
    Observations seen = new Observations();
    try (SdkLoad load = start(name, new SdkLoad(endpoint, http, retries, seen))) {
      seen.awaitCalls();
      work.accept(seen);
      load.stopSending();
      assertThat(seen.failedCalls()).isEmpty();
      await().atMost(DRAINED_WITHIN).untilAsserted(() -> assertThat(seen.missing()).isEmpty());
    } finally {
      System.out.println(name + ": " + seen.summary());
    }
    assertThat(seen.failedCalls()).isEmpty();
    assertThat(seen.repetitions()).isEmpty();
    assertThat(seen.disorder()).isEmpty();
  }

  private static SdkLoad start(String name, SdkLoad load) {
    String standard = load.sqs.createQueue(r -> r.queueName(name)).queueUrl();
    String fifo =
        load.sqs
            .createQueue(r ->
                r.queueName(name + ".fifo")
                    .attributes(
                        Map.of(
                            QueueAttributeName.FIFO_QUEUE, "true",
                            QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true")))
            .queueUrl();
    for (int i = 0; i < SENDERS; i++) {
      String plain = "plain" + i;
      String group = "group" + i;
      load.senders.add(thread(plain, () -> load.send(standard, plain)));
      load.senders.add(thread(group, () -> load.sendInGroups(fifo, group)));
    }
    for (int i = 0; i < RECEIVERS; i++) {
      load.receivers.add(thread("receiver" + i, () -> load.receive(standard)));
      load.receivers.add(thread("fifo-receiver" + i, () -> load.receive(fifo)));
    }
    return load;
  }

  private static Thread thread(String name, Runnable work) {
    return Thread.ofPlatform().name(name).start(work);
  }

  /** Sends no more; receivers go on. */
  private void stopSending() {
    sending = false;
    join(senders);
  }

  @Override
  public void close() {
    stopSending();
    receiving = false;
    join(receivers);
    sqs.close();
  }

  private void send(String queue, String name) {
    for (int number = 0; sending; number++) {
      send(queue, name + "/" + number, null);
      pause(SEND_PAUSE_MILLIS);
    }
  }

  private void sendInGroups(String queue, String name) {
    for (int number = 0; sending; number++) {
      String group = name + "-" + number % GROUPS_OF_SENDER;
      send(queue, group + "/" + number / GROUPS_OF_SENDER, group);
      pause(FIFO_SEND_PAUSE_MILLIS);
    }
  }

  private void send(String queue, String body, @Nullable String group) {
    SendMessageRequest request =
        SendMessageRequest.builder()
            .queueUrl(queue)
            .messageBody(body)
            .messageGroupId(group)
            .build();
    if (call("send " + body, () -> sqs.sendMessage(request)) != null) {
      seen.sent(body);
    }
  }

  private void receive(String queue) {
    for (int round = 0; receiving; round++) {
      List<Message> messages = poll(queue);
      for (Message message : messages) {
        seen.received(message.body(), message.messageId());
        String[] parts = message.body().split("/", 2);
        if (parts[0].startsWith("group")) {
          seen.receivedInGroup(parts[0], Integer.parseInt(parts[1]));
        }
      }
      if (!messages.isEmpty()) {
        pause(round * 100L % LONGEST_HOLD_MILLIS);
      }
      for (Message message : messages) {
        Object deleted =
            call(
                "delete " + message.body(),
                () ->
                    sqs.deleteMessage(
                        r -> r.queueUrl(queue).receiptHandle(message.receiptHandle())));
        if (deleted != null) {
          seen.deleted(message.body());
        }
      }
    }
  }

  /** Its time says nothing, as it waits for messages. */
  private List<Message> poll(String queue) {
    try {
      List<Message> messages =
          sqs.receiveMessage(r ->
                  r.queueUrl(queue)
                      .maxNumberOfMessages(10)
                      .visibilityTimeout(VISIBILITY_SECONDS)
                      .waitTimeSeconds(WAIT_SECONDS))
              .messages();
      seen.done(System.nanoTime());
      return messages;
    } catch (SdkException failure) {
      seen.failed("receive", failure);
      return List.of();
    }
  }

  private <T> @Nullable T call(String name, Supplier<T> call) {
    long began = System.nanoTime();
    try {
      T answer = call.get();
      seen.done(began);
      return answer;
    } catch (SdkException failure) {
      seen.failed(name, failure);
      return null;
    }
  }

  private static void pause(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  private static void join(List<Thread> threads) {
    for (Thread thread : threads) {
      try {
        thread.join(END_WITHIN_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }

  /** Tells what the SDK hides: each retry, and how the attempt before it ended. */
  private record RecordRetries(Observations seen) implements ExecutionInterceptor {
    private static final ExecutionAttribute<String> OUTCOME = new ExecutionAttribute<>("outcome");

    @Override
    public void beforeTransmission(
        Context.BeforeTransmission context, ExecutionAttributes attributes) {
      String previous = attributes.getAttribute(OUTCOME);
      if (previous != null) {
        seen.retried(attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME), previous);
      }
      attributes.putAttribute(OUTCOME, "no response");
    }

    @Override
    public void afterTransmission(
        Context.AfterTransmission context, ExecutionAttributes attributes) {
      attributes.putAttribute(OUTCOME, "HTTP " + context.httpResponse().statusCode());
    }
  }
}
