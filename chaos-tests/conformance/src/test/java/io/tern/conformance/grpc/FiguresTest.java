package io.tern.conformance.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import io.grpc.ManagedChannel;
import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.GetClusterMapRequest;
import io.tern.proto.console.GetOverviewRequest;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetSeriesRequest;
import io.tern.proto.console.GetSeriesResult;
import io.tern.proto.console.ListQueueFiguresRequest;
import io.tern.proto.console.ListQueueFiguresRequest.Kind;
import io.tern.proto.console.ListQueueFiguresRequest.Sort;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.Severity;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.SqsGrpc;
import io.tern.state.limits.QueueAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** The figures of queues and of the cluster, as the console and the command get them. */
@OnEachDeployment
class FiguresTest {
  private static final Duration WITHIN = Duration.ofSeconds(60);

  private final Deployment service;

  FiguresTest(Deployment service) {
    this.service = service;
  }

  @Test
  void aNewQueueIsListedAndItsCountsAreOfNow() {
    String url = service.newQueue("Now");
    assertThat(list(named(name(url).toLowerCase(Locale.ROOT)))).hasSize(1);
    send(url, 2);
    soon(() -> assertThat(series(url).getQueue().getVisible()).isEqualTo(2));
    soon(() -> assertThat(series(url).getSeries().getVisibleList()).endsWith(2L));
    soon(() -> assertThat(series(url).getQueue().getOldestSeconds()).isPositive());
    service.sqs().purgeQueue(r -> r.queueUrl(url));
    GetSeriesResult purged = series(url);
    assertThat(purged.getQueue().getVisible() + purged.getQueue().getOldestSeconds()).isZero();
    soon(() -> assertThat(series(url).getLeaders(0)).startsWith("n"));
  }

  @Test
  void pagesAreSortedOverAllPartitionsAndPartsAreAddedUp() {
    String prefix = service.newName("paged") + "-";
    List<String> urls =
        IntStream.range(100, 203)
            .mapToObj(number ->
                SqsGrpc.newFutureStub(service.grpc())
                    .createQueue(
                        CreateQueueRequest.newBuilder()
                            .setQueueName(prefix + number)
                            .putAllAttributes(
                                number == 150 ? Map.of(QueueAttributes.PARTITIONS, "2") : Map.of())
                            .build()))
            .toList()
            .stream()
            .map(made -> Futures.getUnchecked(made).getQueueUrl())
            .toList();
    send(urls.get(50), 8);
    send(urls.get(102), 3);
    soon(() ->
        assertThat(list(named(prefix).setSort(Sort.WAITING)))
            .hasSize(100)
            .extracting(
                QueueFigures::getName,
                QueueFigures::getVisible,
                QueueFigures::getSent,
                QueueFigures::getPartitionsCount)
            .startsWith(
                tuple(prefix + 150, 8L, 8L, 2),
                tuple(prefix + 202, 3L, 3L, 1),
                tuple(prefix + 100, 0L, 0L, 1)));
    soon(() ->
        assertThat(list(named(prefix).setSort(Sort.WAITING).setPage(1)))
            .extracting(QueueFigures::getName)
            .containsExactly(prefix + 199, prefix + 200, prefix + 201));
    soon(() ->
        assertThat(list(named(prefix).setSort(Sort.WAITING).setReversed(true).setPage(1)))
            .extracting(QueueFigures::getName)
            .containsExactly(prefix + 100, prefix + 202, prefix + 150));
    assertThat(console().listQueueFigures(named(prefix).build()).getMatching()).isEqualTo(103);
    soon(() -> assertThat(list(named(prefix).setKind(Kind.WITH_MESSAGES))).hasSize(2));
    assertThat(list(named(prefix).setKind(Kind.FIFO))).isEmpty();
    assertThat(list(named(prefix).setPage(-1))).isEmpty();
    assertThat(list(named("x".repeat(1_000)))).isEmpty();
    urls.parallelStream().forEach(url -> service.sqs().deleteQueue(r -> r.queueUrl(url)));
  }

  @Test
  void deadLettersAreToldWithTheirSourceAndCause() {
    String dead = service.newQueue("dead");
    String arn =
        service
            .sqs()
            .getQueueAttributes(r -> r.queueUrl(dead).attributeNames(QueueAttributeName.QUEUE_ARN))
            .attributes()
            .get(QueueAttributeName.QUEUE_ARN);
    String source =
        service.newQueue(
            "source",
            Map.of(
                QueueAttributeName.REDRIVE_POLICY,
                "{\"deadLetterTargetArn\":\"" + arn + "\",\"maxReceiveCount\":2}"));
    send(source, 1);
    soon(() -> {
      service.sqs().receiveMessage(r -> r.queueUrl(source).visibilityTimeout(0));
      assertThat(list(named(name(dead)).setKind(Kind.DEAD_LETTERS)).getFirst().getReasonsList())
          .singleElement()
          .extracting(CareReason::getText)
          .asString()
          .matches(
              "has 1 dead letter; it arrived \\d+ s ago from "
                  + name(source)
                  + " after 2 receives");
    });
    soon(() -> assertThat(series(source).getQueue().getDeadLetters()).isEqualTo(1));
    // Each node answers from a survey of its own, which may be a second older than another's.
    ListQueueFiguresRequest withLetters = named(name(dead)).setKind(Kind.DEAD_LETTERS).build();
    soon(() ->
        assertThat(service.grpcOfEach())
            .flatMap(node -> console(node).listQueueFigures(withLetters).getQueuesList())
            .extracting(QueueFigures::getSeverity)
            .hasSameSizeAs(service.grpcOfEach())
            .containsOnly(Severity.BAD));
    GetOverviewResult overview = console().getOverview(GetOverviewRequest.getDefaultInstance());
    assertThat(overview.getSeverity()).isEqualTo(Severity.BAD);
    assertThat(overview.getCareList()).isNotEmpty();

    service.sqs().deleteQueue(r -> r.queueUrl(dead));
    soon(() ->
        assertThat(series(source).getQueue().getReasonsList())
            .extracting(CareReason::getRule)
            .containsExactly("dead-letter-queue-gone"));
  }

  @Test
  void everyNodeTellsOfItself() {
    soon(() ->
        assertThat(
                console().getClusterMap(GetClusterMapRequest.getDefaultInstance()).getNodesList())
            .hasSameSizeAs(service.endpoints())
            .allMatch(node -> node.getReady() && node.getDrainRefusal().isEmpty())
            .allMatch(node -> node.getDiskSizeBytes() > 0 && !node.getVersion().isEmpty()));
  }

  private static void soon(Runnable assertion) {
    await().atMost(WITHIN).pollInterval(Duration.ofMillis(250)).untilAsserted(assertion::run);
  }

  private ConsoleGrpc.ConsoleBlockingStub console() {
    return console(service.grpc());
  }

  private static ConsoleGrpc.ConsoleBlockingStub console(ManagedChannel node) {
    return ConsoleGrpc.newBlockingStub(node).withDeadlineAfter(WITHIN);
  }

  private GetSeriesResult series(String url) {
    return console().getSeries(GetSeriesRequest.newBuilder().setQueueUrl(url).build());
  }

  private List<QueueFigures> list(ListQueueFiguresRequest.Builder request) {
    return console().listQueueFigures(request.build()).getQueuesList();
  }

  private static ListQueueFiguresRequest.Builder named(String part) {
    return ListQueueFiguresRequest.newBuilder().setContains(part);
  }

  private static String name(String url) {
    return url.substring(url.lastIndexOf('/') + 1);
  }

  private void send(String url, int messages) {
    for (int i = 0; i < messages; i++) {
      service.sqs().sendMessage(r -> r.queueUrl(url).messageBody("tea"));
    }
  }
}
