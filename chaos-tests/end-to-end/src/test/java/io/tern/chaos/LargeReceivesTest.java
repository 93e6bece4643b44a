package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Receives of large messages on a node of 256 MB. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeReceivesTest {
  private static final int MEBIBYTE = 1 << 20;

  private final TernCluster cluster =
      TernCluster.start(ClusterSpec.ofNodes("large-receives", 1).heap("256m").leavesAtOnce());
  private final URI endpoint = cluster.endpoints().getFirst();
  private final SqsClient sqs = SdkClient.patient(endpoint);

  @AfterAll
  void stop() {
    sqs.close();
    cluster.close();
  }

  /** Quotes make an answer of 20 MiB in JSON, and one of 60 MiB in XML. */
  @Test
  void manyAtOnceAreAnsweredOrThrottled() {
    String url = queueOfQuotes("quotes");
    String form = "Action=ReceiveMessage&MaxNumberOfMessages=10&QueueUrl=" + url;
    HttpRequest query =
        HttpRequest.newBuilder(endpoint)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();

    assertThat(statuses(jsonReceive(url), 48)).contains(200).isSubsetOf(200, 403);
    assertThat(statuses(query, 16)).contains(200).isSubsetOf(200, 403);

    assertThat(receive(url)).hasSize(10).allMatch(each -> each.body().length() == MEBIBYTE);
  }

  @Test
  void anAnswerThatIsNotReadGivesWayToTheNext() throws IOException, InterruptedException {
    String url = queueOfQuotes("stalled");
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        InputStream unread =
            http.send(jsonReceive(url), HttpResponse.BodyHandlers.ofInputStream()).body()) {
      assertThat(receive(url)).hasSize(10);

      assertThatIOException().isThrownBy(() -> unread.transferTo(OutputStream.nullOutputStream()));
    }
  }

  @Test
  void largeAndSmallMessagesOfOneAnswerKeepTheirOrder() {
    Map<QueueAttributeName, String> fifo =
        Map.of(
            QueueAttributeName.FIFO_QUEUE,
            "true",
            QueueAttributeName.CONTENT_BASED_DEDUPLICATION,
            "true");
    String url = sqs.createQueue(r -> r.queueName("mixed.fifo").attributes(fifo)).queueUrl();
    List<Integer> sizes = List.of(1, 400_000, 2, 60_000, 60_001, 3, 400_001, 4);
    sizes.forEach(size ->
        sqs.sendMessage(r -> r.queueUrl(url).messageGroupId("g").messageBody("é".repeat(size))));

    assertThat(receive(url)).extracting(each -> each.body().length()).isEqualTo(sizes);
  }

  private String queueOfQuotes(String name) {
    String url =
        sqs.createQueue(r ->
                r.queueName(name).attributes(Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "0")))
            .queueUrl();
    for (int i = 0; i < 10; i++) {
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("\"".repeat(MEBIBYTE)));
    }
    return url;
  }

  private HttpRequest jsonReceive(String url) {
    String members = "{\"QueueUrl\":\"" + url + "\",\"MaxNumberOfMessages\":10}";
    return HttpRequest.newBuilder(endpoint)
        .header("X-Amz-Target", "AmazonSQS.ReceiveMessage")
        .header("Content-Type", "application/x-amz-json-1.0")
        .POST(HttpRequest.BodyPublishers.ofString(members))
        .build();
  }

  /** The SDK checks the digest of each body. */
  private List<Message> receive(String url) {
    return sqs.receiveMessage(r -> r.queueUrl(url).maxNumberOfMessages(10)).messages();
  }

  private static List<Integer> statuses(HttpRequest request, int count) {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      var answers =
          Stream.generate(() -> http.sendAsync(request, HttpResponse.BodyHandlers.discarding()))
              .limit(count)
              .toList();
      return answers.stream().map(CompletableFuture::join).map(HttpResponse::statusCode).toList();
    }
  }
}
