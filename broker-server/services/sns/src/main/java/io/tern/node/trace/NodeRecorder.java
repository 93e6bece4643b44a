package io.tern.node.trace;

import io.tern.node.access.Identity;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.queues.Recorder;
import io.tern.node.service.NodeContext;
import io.tern.proto.peer.EventsAnswer;
import io.tern.proto.peer.EventsQuestion;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.MessageEvents;
import io.tern.proto.trace.TraceState;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.TopicId;
import io.tern.state.catalogue.QueueDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what a node records, and keeps the events of the partitions that it leads. One thread
 * decrypts, stores and looks them up. When it falls behind, events are discarded and traces say so.
 */
final class NodeRecorder implements Recorder, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRecorder.class);
  private static final int TASK_BYTES = 256;

  /**
   * What is recorded, as of these counts of changes in the catalogue.
   *
   * @param coverage null while nothing is
   */
  private record Snapshot(
      long switchChanges,
      long routeChanges,
      long takenMillis,
      long endMillis,
      @Nullable Coverage coverage) {}

  private final NodeContext node;
  private final CatalogueMirror mirror;
  private final boolean recordsEverything;
  private final long mostBytes = TraceLimits.eventBytes();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final Semaphore reports = new Semaphore(TraceLimits.REPORTED_EVENTS);

  /** {@link #waitingBytes} and {@link TraceLimits#TRACES} bound its queue. */
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("recorder").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private volatile Snapshot snapshot = new Snapshot(-1, -1, 0, 0, null);
  private volatile long skippedMillis;
  private EventBuffer buffer = new EventBuffer(mostBytes);

  NodeRecorder(NodeContext node) {
    this.node = node;
    this.mirror = node.mirror();
    this.recordsEverything = node.config().testMode();
  }

  boolean isOn() {
    return recordsEverything || coverage() != null;
  }

  @Override
  public boolean records(QueueId queue) {
    return startMillis(queue) != Long.MAX_VALUE;
  }

  @Override
  public boolean records(TopicId topic) {
    Coverage coverage = coverage();
    return recordsEverything || (coverage != null && coverage.has(topic));
  }

  /** Since when no event of a recorded queue was missed, apart from changes of the leader. */
  long watchedSinceMillis(QueueId queue) {
    return Math.max(startMillis(queue), skippedMillis);
  }

  private long startMillis(QueueId queue) {
    if (recordsEverything) {
      return 0;
    }
    Coverage coverage = coverage();
    return coverage == null ? Long.MAX_VALUE : coverage.startMillis(queue);
  }

  /** Without a recording, this only compares one counter. */
  private @Nullable Coverage coverage() {
    Snapshot known = snapshot;
    if (known.switchChanges() == mirror.resources().serviceChanges()
        && (known.coverage() == null
            || (known.routeChanges() == routeChanges()
                && node.clock().wallMillis() < known.endMillis()))) {
      return known.coverage();
    }
    refresh();
    return snapshot.coverage();
  }

  /** Reads the switches again. */
  void refresh() {
    long previousMillis = snapshot.takenMillis();
    long switchChanges = mirror.resources().serviceChanges();
    long routeChanges = routeChanges();
    long nowMillis = node.clock().wallMillis();
    List<RecordingSwitch> running =
        RecordingSwitch.all(mirror).stream().filter(each -> each.isOn(mirror, nowMillis)).toList();
    // A clock that was ahead may have ended a recording, which now resumes with a gap.
    if (nowMillis < previousMillis && !running.isEmpty() && !recordsEverything) {
      skippedMillis = nowMillis;
    }
    snapshot =
        new Snapshot(
            switchChanges,
            routeChanges,
            nowMillis,
            running.stream().mapToLong(RecordingSwitch::endMillis).min().orElse(0),
            running.isEmpty() ? null : new Coverage(mirror, running));
  }

  private long routeChanges() {
    return mirror.queueChanges() + mirror.topics().changes();
  }

  @Override
  public void record(PartitionId partition, long heldBytes, Supplier<List<MessageEvent>> events) {
    long nowMillis = node.clock().wallMillis();
    if (waitingBytes.get() > mostBytes) {
      skippedMillis = nowMillis;
      return;
    }
    waitingBytes.addAndGet(TASK_BYTES + heldBytes);
    thread.execute(() -> {
      try {
        events
            .get()
            .forEach(each -> buffer.add(partition, shortened(each).setMillis(nowMillis).build()));
      } catch (RuntimeException failure) {
        skippedMillis = nowMillis;
        LOG.debug("events could not be recorded partition={}", partition.number(), failure);
      } finally {
        waitingBytes.addAndGet(-TASK_BYTES - heldBytes);
      }
    });
  }

  private static MessageEvent.Builder shortened(MessageEvent event) {
    String detail = event.getDetail();
    return detail.codePointCount(0, detail.length()) <= TraceLimits.REASON_CHARACTERS
        ? event.toBuilder()
        : event.toBuilder()
            .setDetail(
                detail.substring(0, detail.offsetByCodePoints(0, TraceLimits.REASON_CHARACTERS))
                    + "...");
  }

  @Override
  public void report(QueueDefinition queue, List<MessageEvent> events) {
    events.stream()
        .map(each -> shortened(each).build())
        .collect(
            Collectors.groupingBy(each ->
                mirror.newest(queue).part(new QueueId(each.getQueue()).partIndex()).partition()))
        .forEach((partition, own) ->
            own.stream()
                .gather(Gatherers.windowFixed(TraceLimits.CALL_EVENTS))
                .forEach(some -> send(partition, some)));
  }

  @Override
  public void report(PartitionId partition, MessageEvent event) {
    send(partition, List.of(event));
  }

  private void send(PartitionId partition, List<MessageEvent> events) {
    if (!reports.tryAcquire(events.size())) {
      skippedMillis = node.clock().wallMillis();
      return;
    }
    var _ =
        node.router()
            .ask(
                partition,
                TraceTask.REPORT,
                MessageEvents.newBuilder().addAllEvents(events).build())
            .whenComplete((_, _) -> reports.release(events.size()));
  }

  @Override
  public void received(QueueDefinition queue, ReceivedMessages messages, Identity client) {
    if (records(queue.queue())) {
      String who =
          client.isAuthenticated()
              ? client.principal().arn()
              : client.signed() ? "access key " + client.accessKey() : "an anonymous client";
      reportReceive(
          queue, messages, "by a client", "by " + who + " at " + client.origin().address());
    }
  }

  @Override
  public void received(
      QueueDefinition queue, ReceivedMessages messages, Supplier<String> consumer) {
    if (records(queue.queue())) {
      reportReceive(queue, messages, "by " + consumer.get(), "");
    }
  }

  private void reportReceive(
      QueueDefinition queue, ReceivedMessages received, String summary, String detail) {
    if (received instanceof ReceivedMessages.Messages found) {
      List<MessageEvent> events = new ArrayList<>();
      for (ReceivedMessages.Message each : found.messages()) {
        // The ID finds a message that was already waiting when the recording began.
        MessageEvent.Builder event =
            each.omittedBytes() > 0
                ? MessageEvent.newBuilder()
                : Copies.about(mirror.keyring().messages().ofQueue(each.stored().plainContent()));
        events.add(
            event
                .setState(TraceState.RECEIVED)
                .setQueue(found.part().number())
                .setNumber(each.delivery().number())
                .setSummary(summary)
                .setDetail(detail)
                .build());
      }
      report(queue, events);
    }
  }

  /** The events of a message, including all that were handed over before this call. */
  CompletableFuture<EventsAnswer.Builder> find(PartitionId partition, EventsQuestion question) {
    return CompletableFuture.supplyAsync(
        () -> {
          EventsAnswer.Builder answer = buffer.find(partition, question);
          return answer.setDiscardedMillis(Math.max(answer.getDiscardedMillis(), skippedMillis));
        },
        thread);
  }

  void clear() {
    thread.execute(() -> {
      buffer = new EventBuffer(mostBytes);
      skippedMillis = 0;
    });
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
