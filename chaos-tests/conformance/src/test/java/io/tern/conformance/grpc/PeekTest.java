package io.tern.conformance.grpc;

import static io.tern.conformance.grpc.GrpcFailures.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.messaging.PeekRequest;
import io.tern.proto.messaging.PeekResult;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.proto.messaging.PeekedMessage.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** A look into a queue: everything is seen, and nothing is changed by it. */
@OnEachDeployment
class PeekTest {
  private final Deployment service;

  PeekTest(Deployment service) {
    this.service = service;
  }

  @Test
  void visibleInFlightAndDelayedMessagesAreSeenAndNotTouched() {
    String url = service.newQueue("peek");
    send(url, "first", 0);
    send(url, "second", 0);
    send(url, "later", 600);
    Message received =
        service
            .sqs()
            .receiveMessage(r -> r.queueUrl(url).visibilityTimeout(600))
            .messages()
            .getFirst();

    List<PeekedMessage> seen = peek(PeekRequest.newBuilder().setQueueUrl(url)).getMessagesList();
    assertThat(bodies(seen)).containsExactly("first", "second", "later");
    assertThat(seen.get(2).getState()).isEqualTo(State.DELAYED);
    assertThat(seen.get(2).getHiddenMillis()).isBetween(1L, 600_000L);
    assertThat(seen)
        .filteredOn(each -> each.getState() == State.IN_FLIGHT)
        .extracting(each -> each.getMessage().getMessageId())
        .containsExactly(received.messageId());
    assertThat(seen).allMatch(each -> each.getMessage().getReceiptHandle().isEmpty());

    List<Message> other =
        service
            .sqs()
            .receiveMessage(r ->
                r.queueUrl(url)
                    .maxNumberOfMessages(10)
                    .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
            .messages();
    assertThat(other)
        .singleElement()
        .satisfies(message ->
            assertThat(message.attributes())
                .containsEntry(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT, "1"));

    service.sqs().deleteMessage(r -> r.queueUrl(url).receiptHandle(received.receiptHandle()));
    assertThat(peek(PeekRequest.newBuilder().setQueueUrl(url)).getMessagesCount()).isEqualTo(2);
  }

  @Test
  void aFifoQueueIsReadPageAfterPageFromEitherEnd() {
    String name = service.newName("peek") + ".fifo";
    Map<QueueAttributeName, String> fifo =
        Map.of(
            QueueAttributeName.FIFO_QUEUE,
            "true",
            QueueAttributeName.CONTENT_BASED_DEDUPLICATION,
            "true");
    String url = service.sqs().createQueue(r -> r.queueName(name).attributes(fifo)).queueUrl();
    List<String> sent = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      String body = "message " + i;
      service.sqs().sendMessage(r -> r.queueUrl(url).messageBody(body).messageGroupId("group"));
      sent.add(body);
    }
    assertThat(pages(url, false)).isEqualTo(sent);
    assertThat(pages(url, true)).isEqualTo(sent.reversed());
  }

  @Test
  void largeMessagesComeInSeveralAnswers() {
    String url = service.newQueue("peek-large");
    String large = "x".repeat(700_000);
    send(url, large, 0);
    send(url, large, 0);
    PeekRequest.Builder request = PeekRequest.newBuilder().setQueueUrl(url);
    PeekResult first = peek(request);
    assertThat(first.getMessagesCount()).isEqualTo(1);
    assertThat(peek(request.setBeyond(first.getMessages(0).getNumber())).getMessagesCount())
        .isEqualTo(1);
  }

  @Test
  void whatMakesNoSenseIsRefused() {
    String url = service.newQueue("peek-refused");
    refused(
        Status.Code.INVALID_ARGUMENT,
        "InvalidParameterValue",
        () -> peek(PeekRequest.newBuilder().setQueueUrl(url).setMaxMessages(101)));
    refused(
        Status.Code.NOT_FOUND,
        "AWS.SimpleQueueService.NonExistentQueue",
        () -> peek(PeekRequest.newBuilder().setQueueUrl(url + "-missing")));
  }

  private List<String> pages(String url, boolean newestFirst) {
    PeekRequest.Builder request =
        PeekRequest.newBuilder().setQueueUrl(url).setMaxMessages(3).setNewestFirst(newestFirst);
    List<String> seen = new ArrayList<>();
    PeekResult page = peek(request);
    while (page.getMessagesCount() > 0) {
      seen.addAll(bodies(page.getMessagesList()));
      page = peek(request.setBeyond(page.getMessages(page.getMessagesCount() - 1).getNumber()));
    }
    return seen;
  }

  private PeekResult peek(PeekRequest.Builder request) {
    return MessagingGrpc.newBlockingStub(service.grpc()).peek(request.build());
  }

  private static List<String> bodies(List<PeekedMessage> messages) {
    return messages.stream().map(each -> each.getMessage().getBody()).toList();
  }

  private void send(String url, String body, int delaySeconds) {
    service.sqs().sendMessage(r -> r.queueUrl(url).messageBody(body).delaySeconds(delaySeconds));
  }
}
