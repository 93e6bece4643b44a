package io.tern.kinesis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** A node with a small heap goes on serving queues, whatever the clients of its streams do. */
@Tag("streams")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StreamPressureTest {
  private static final int MEGABYTES = Integer.getInteger("tern.streams.megabytes", 1_000);
  private static final int RECORD_BYTES = 10_000;
  private static final int BATCH = 100;

  private final TernCluster cluster =
      TernCluster.start(ClusterSpec.ofNodes("stream-pressure", 1).heap("256m"));
  private final URI endpoint = cluster.endpoints().getFirst();
  private final KinesisClient kinesis =
      local(KinesisClient.builder().httpClientBuilder(Apache5HttpClient.builder())).build();
  private final SqsClient sqs =
      local(SqsClient.builder().httpClientBuilder(Apache5HttpClient.builder())).build();
  private final String queue = sqs.createQueue(r -> r.queueName("orders")).queueUrl();

  private <B extends AwsClientBuilder<B, ?>> B local(B builder) {
    return AwsClients.at(builder, endpoint);
  }

  @BeforeAll
  void fill() {
    kinesis.createStream(r -> r.streamName("backlog").shardCount(1));
    List<PutRecordsRequestEntry> batch =
        Collections.nCopies(
            BATCH,
            PutRecordsRequestEntry.builder()
                .partitionKey("a")
                .data(SdkBytes.fromByteArray(new byte[RECORD_BYTES]))
                .build());
    for (int i = 0; i < MEGABYTES; i++) {
      assertThat(
              kinesis.putRecords(r -> r.streamName("backlog").records(batch)).failedRecordCount())
          .isZero();
    }
  }

  @AfterAll
  void stop() {
    kinesis.close();
    sqs.close();
    cluster.close();
  }

  @Test
  void whileOneClientReadsAColdBacklog() throws IOException, InterruptedException {
    dropFromPageCache(cluster.dataOf(cluster.node(0)));
    CompletableFuture<Integer> read = CompletableFuture.supplyAsync(this::readAll);
    long slowestNanos = 0;
    int messages = 0;
    for (; !read.isDone(); messages++) {
      long began = System.nanoTime();
      sendReceiveAndDelete();
      slowestNanos = Math.max(slowestNanos, System.nanoTime() - began);
    }
    assertThat(read.join()).isEqualTo(MEGABYTES * BATCH);
    assertThat(messages).isPositive();
    System.out.printf(
        "%d messages passed while %d MB were read; the slowest took %d ms%n",
        messages, MEGABYTES, slowestNanos / 1_000_000);
  }

  /** Their answers together are several times the heap. */
  @Test
  void whileClientsDoNotReadTheirAnswers() throws IOException {
    String body = "{\"ShardIterator\":\"" + oldest() + "\"}";
    byte[] request =
        ("POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-amz-json-1.1\r\n"
                + "X-Amz-Target: Kinesis_20131202.GetRecords\r\nContent-Length: "
                + body.length()
                + "\r\n\r\n"
                + body)
            .getBytes(UTF_8);
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < 300; i++) {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.setSoTimeout(60_000);
        socket.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()));
        socket.getOutputStream().write(request);
      }
      for (Socket socket : sockets) {
        assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
            .isIn("HTTP/1.1 200", "HTTP/1.1 503");
      }
      sendReceiveAndDelete();
      await()
          .atMost(Duration.ofSeconds(30))
          .ignoreException(SdkException.class)
          .until(() -> kinesis.getRecords(r -> r.shardIterator(oldest())).hasRecords());
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /** A node that has no room may refuse a record, or close the connection that uploads it. */
  @Test
  void whileManyClientsWriteTheLargestRecords() throws InterruptedException {
    kinesis.createStream(r -> r.streamName("large").shardCount(4).maxRecordSizeInKiB(10_240));
    SdkBytes data = SdkBytes.fromByteArrayUnsafe(new byte[10 << 20]);
    Callable<Object> put =
        () -> kinesis.putRecord(r -> r.streamName("large").partitionKey("a").data(data));
    try (ExecutorService threads = Executors.newFixedThreadPool(30)) {
      List<Future<Object>> puts = threads.invokeAll(Collections.nCopies(60, put));
      assertThat(puts).extracting(Future::state).contains(Future.State.SUCCESS);
    }
    sendReceiveAndDelete();
  }

  private void sendReceiveAndDelete() {
    sqs.sendMessage(r -> r.queueUrl(queue).messageBody("tea"));
    List<Message> received = sqs.receiveMessage(r -> r.queueUrl(queue)).messages();
    assertThat(received).extracting(Message::body).containsExactly("tea");
    sqs.deleteMessage(r -> r.queueUrl(queue).receiptHandle(received.getFirst().receiptHandle()));
  }

  private String oldest() {
    return kinesis
        .getShardIterator(
            r -> r.streamName("backlog").shardId("0").shardIteratorType("TRIM_HORIZON"))
        .shardIterator();
  }

  private int readAll() {
    int records = 0;
    for (String iterator = oldest(); ; ) {
      String from = iterator;
      GetRecordsResponse page = kinesis.getRecords(r -> r.shardIterator(from));
      records += page.records().size();
      if (page.millisBehindLatest() == 0) {
        return records;
      }
      iterator = page.nextShardIterator();
    }
  }

  private static void dropFromPageCache(Path data) throws IOException, InterruptedException {
    for (String partition : List.of("1", "2")) {
      Path folder = data.resolve("partitions").resolve(partition).resolve("segments");
      try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Process drop =
              new ProcessBuilder(
                      "dd", "of=" + file, "oflag=nocache", "conv=notrunc,fdatasync", "count=0")
                  .start();
          assertThat(drop.waitFor()).isZero();
        }
      }
    }
  }
}
