package io.tern.conformance.grpc;

import static io.tern.conformance.grpc.GrpcFailures.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import io.tern.proto.console.BrowseMessagesRequest;
import io.tern.proto.console.BrowseMessagesResult;
import io.tern.proto.console.BrowsedMessage;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.SkippedMessage;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.console.TakeOutResult;
import io.tern.proto.messaging.PeekedMessage.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** Searching a queue, and taking out what was found; each call goes to another node. */
@OnEachDeployment
class BrowseTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);

  private final Deployment service;

  BrowseTest(Deployment service) {
    this.service = service;
  }

  @Test
  void previewsStatesAndPages() {
    String url = service.newQueue("browse");
    send(url, "aéé", "{\"order\":17}", "{\"order\":18}");
    assertThat(receive(url, 1, 600)).containsExactly("aéé");

    BrowseMessagesResult first = browse(in(url).setPreviewBytes(4).setMaxMessages(1));
    assertThat(first.getMessages(0).getPeeked().getMessage().getBody()).isEqualTo("aé");
    assertThat(first.getMessages(0).getSizeBytes()).isEqualTo(5);
    assertThat(first.getTotal()).isEqualTo(3);
    assertThat(numbers(in(url).setMaxMessages(1).setNewestFirst(true))).containsExactly(3L, 2L, 1L);
    assertThat(numbers(in(url).setContains("order = 18").setPreviewBytes(1))).containsExactly(3L);
    assertThat(numbers(in(url).setState(State.IN_FLIGHT))).containsExactly(1L);
    assertThat(numbers(in(url).addAllNumbers(List.of(9L, 3L, 1L)).setMaxMessages(1)))
        .containsExactly(1L, 3L);
  }

  @Test
  void deadLettersGoBackInOrderToThePartOfTheirGroup() {
    String dead = fifo(Map.of());
    String arn = "arn:aws:sqs:us-east-1:000000000000:" + dead.substring(dead.lastIndexOf('/') + 1);
    String url =
        fifo(
            Map.of(
                "TernPartitions",
                "2",
                "DeduplicationScope",
                "messageGroup",
                "FifoThroughputLimit",
                "perMessageGroupId",
                "RedrivePolicy",
                "{\"maxReceiveCount\":1,\"deadLetterTargetArn\":\"" + arn + "\"}"));
    send(url, "a1", "a2", "b1", "c1", "d1");
    List<List<String>> before = List.of(bodies(in(url)), bodies(in(url).setPart(1)));
    assertThat(before).noneMatch(List::isEmpty);
    await()
        .atMost(WITHIN)
        .until(() -> receive(url, 10, 0).isEmpty() && numbers(in(dead)).size() == 5);
    send(dead, "stranger");

    TakeOutResult result = takeOut(out(dead, "source", 6L, 5L, 4L, 3L, 2L, 1L));

    assertThat(result.getTakenList()).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(result.getSkipped(0).getWhy()).isEqualTo("it has no source queue");
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(List.of(bodies(in(url)), bodies(in(url).setPart(1)))).isEqualTo(before));
  }

  @Test
  void onlyWhatWasMeantLeavesAndOnlyOnce() {
    String url = service.newQueue("take-out");
    String other = service.newQueue("take-in");
    send(url, "held", "moved", "deleted", "kept");
    assertThat(receive(url, 1, 600)).containsExactly("held");

    assertThat(takeOut(out(url, other, 1L, 2L)).getSkipped(0).getWhy())
        .isEqualTo("it is in flight");
    assertThat(takeOut(out(url, other, 2L)).getTakenList()).isEmpty();
    assertThat(takeOut(out(url, "nowhere", 3L)).getTakenList()).containsExactly(3L);
    assertThat(takeOut(out(url, "nowhere", 4L).addMessageIds("another")).getTakenList()).isEmpty();

    assertThat(bodies(in(url))).containsExactly("held", "kept");
    await().atMost(WITHIN).until(() -> receive(other, 10, 600).equals(List.of("moved")));
  }

  @Test
  void aMessageInFlightLeavesOnRequestAndTheOthersStayWithTheirConsumer() {
    String url = fifo(Map.of());
    String other = fifo(Map.of());
    send(url, "a1", "a2", "b1");
    assertThat(receive(url, 10, 600)).hasSize(3);

    assertThat(takeOut(out(url, other, 2L).setInFlight(true)).getTakenList()).isEmpty();
    assertThat(takeOut(out(url, other, 1L).setInFlight(true)).getTakenList()).containsExactly(1L);

    assertThat(numbers(in(url).setState(State.IN_FLIGHT))).containsExactly(2L, 3L);
    await().atMost(WITHIN).until(() -> receive(other, 10, 600).equals(List.of("a1")));
  }

  @Test
  void aMessageInFlightLeavesHoweverManyOthersAreInFlight() {
    String url = fifo(Map.of());
    String other = fifo(Map.of());
    int others = 110;
    for (int first = 0; first < others; first += 10) {
      List<SendMessageBatchRequestEntry> entries =
          IntStream.range(first, first + 10)
              .mapToObj(i ->
                  SendMessageBatchRequestEntry.builder()
                      .id("e" + i)
                      .messageGroupId("g" + i)
                      .messageBody(i + " of 2027")
                      .build())
              .toList();
      service.sqs().sendMessageBatch(r -> r.queueUrl(url).entries(entries));
      assertThat(receive(url, 10, 600)).hasSize(10);
    }
    send(url, "7 is broken", "7 waits");
    assertThat(receive(url, 1, 600)).containsExactly("7 is broken");

    assertThat(takeOut(out(url, other, others + 1L).setInFlight(true)).getSkippedList()).isEmpty();

    assertThat(receive(url, 10, 600)).containsExactly("7 waits");
  }

  @Tag("limits")
  @Test
  void moreThanALogEntryOrAnOutboxTakesArrivesInOrder() {
    String url = fifo(Map.of());
    String other = fifo(Map.of());
    List<String> heads = IntStream.range(10, 52).mapToObj(i -> "a" + i).toList();
    // The small one at the end would fit into the first entry.
    heads.forEach(
        head -> send(url, head + (head.equals(heads.getLast()) ? "" : "x".repeat(1_000_000))));

    // How many messages one call has time for depends on the machine.
    Set<Long> left = new TreeSet<>(LongStream.rangeClosed(1, heads.size()).boxed().toList());
    await()
        .pollInSameThread()
        .atMost(WITHIN.multipliedBy(10))
        .until(() -> {
          TakeOutResult result = takeOut(out(url, other, left.toArray(Long[]::new)));
          assertThat(result.getSkippedList()).allMatch(SkippedMessage::getTryAgain);
          result.getTakenList().forEach(left::remove);
          return left.isEmpty();
        });

    await()
        .atMost(WITHIN.multipliedBy(5))
        .until(() -> browse(in(other).addNumbers(1).setPreviewBytes(1)).getTotal() == heads.size());
    assertThat(bodies(in(other).setPreviewBytes(3))).isEqualTo(heads);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMessageThatWasMovedToADeadLetterQueueIsRedrivenWithTheOthers(boolean isFifo) {
    Supplier<String> queue = () -> isFifo ? fifo(Map.of()) : service.newQueue("set-aside");
    String dead = queue.get();
    String work = queue.get();
    String mail = queue.get();
    String arn = "arn:aws:sqs:us-east-1:000000000000:" + dead.substring(dead.lastIndexOf('/') + 1);
    String policy = "{\"maxReceiveCount\":1,\"deadLetterTargetArn\":\"" + arn + "\"}";
    service
        .sqs()
        .setQueueAttributes(
            r -> r.queueUrl(mail).attributesWithStrings(Map.of("RedrivePolicy", policy)));
    send(work, "poison");
    assertThat(receive(work, 1, 600)).hasSize(1);
    assertThat(takeOut(out(work, dead, 1L).setInFlight(true)).getTakenList()).hasSize(1);
    await().atMost(WITHIN).until(() -> numbers(in(dead)).size() == 1);
    send(mail, "letter");
    await()
        .atMost(WITHIN)
        .until(() -> receive(mail, 1, 0).isEmpty() && numbers(in(dead)).size() == 2);

    service.sqs().startMessageMoveTask(r -> r.sourceArn(arn));

    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(List.of(bodies(in(work)), bodies(in(mail))))
                .containsExactly(List.of("poison"), List.of("letter")));
  }

  @Test
  void whatMakesNoSenseIsRefused() {
    String url = service.newQueue("browse-refused");
    for (BrowseMessagesRequest.Builder request :
        List.of(
            in(url).setPart(1),
            in(url).setPart(-1),
            in(url).setBeyond(-1),
            in(url).setPreviewBytes(-1),
            in(url).setMaxMessages(101),
            in(url).setStateValue(9),
            in(url).setContains("x".repeat(257)))) {
      refused(Status.Code.INVALID_ARGUMENT, "InvalidParameterValue", () -> browse(request));
    }
    for (TakeOutRequest.Builder request :
        List.of(
            out(url, url, 1L),
            out(url, fifo(Map.of()), 1L),
            out(url, "nowhere", 1L, 1L),
            out(url, "nowhere", 0L),
            out(url, "nowhere", 1L, 2L).addMessageIds("one"),
            out(url, "nowhere", LongStream.rangeClosed(1, 101).boxed().toArray(Long[]::new)))) {
      refused(Status.Code.INVALID_ARGUMENT, "InvalidParameterValue", () -> takeOut(request));
    }
    assertThatThrownBy(() -> takeOut(out(url, "", 1L))).hasMessageContaining("parameter To");
    assertThatThrownBy(() -> takeOut(out(url, url + "-not", 1L)))
        .hasMessageContaining("destination queue does not exist");
  }

  private String fifo(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(more);
    all.putAll(Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
    return service
        .sqs()
        .createQueue(
            r -> r.queueName(service.newName("browse") + ".fifo").attributesWithStrings(all))
        .queueUrl();
  }

  /** In a FIFO queue the first letter is the group. */
  private void send(String url, String... bodies) {
    for (String body : bodies) {
      service
          .sqs()
          .sendMessage(r ->
              r.queueUrl(url)
                  .messageBody(body)
                  .messageGroupId(url.endsWith(".fifo") ? body.substring(0, 1) : null));
    }
  }

  private List<String> receive(String url, int most, int seconds) {
    return service
        .sqs()
        .receiveMessage(r -> r.queueUrl(url).maxNumberOfMessages(most).visibilityTimeout(seconds))
        .messages()
        .stream()
        .map(Message::body)
        .toList();
  }

  private static BrowseMessagesRequest.Builder in(String url) {
    return BrowseMessagesRequest.newBuilder().setQueueUrl(url);
  }

  private static TakeOutRequest.Builder out(String url, String to, Long... numbers) {
    return TakeOutRequest.newBuilder().setQueueUrl(url).setTo(to).addAllNumbers(List.of(numbers));
  }

  private List<Long> numbers(BrowseMessagesRequest.Builder request) {
    return all(request).stream().map(found -> found.getPeeked().getNumber()).toList();
  }

  private List<String> bodies(BrowseMessagesRequest.Builder request) {
    return all(request).stream().map(found -> found.getPeeked().getMessage().getBody()).toList();
  }

  private List<BrowsedMessage> all(BrowseMessagesRequest.Builder request) {
    List<BrowsedMessage> all = new ArrayList<>();
    do {
      BrowseMessagesResult page = browse(request);
      all.addAll(page.getMessagesList());
      request.setBeyond(page.getNext());
    } while (request.getBeyond() > 0);
    return all;
  }

  private BrowseMessagesResult browse(BrowseMessagesRequest.Builder request) {
    return ConsoleGrpc.newBlockingStub(service.grpc()).browseMessages(request.build());
  }

  private TakeOutResult takeOut(TakeOutRequest.Builder request) {
    return ConsoleGrpc.newBlockingStub(service.grpc()).takeOut(request.build());
  }
}
