package io.tern.node.mappings;

import io.tern.node.api.Failures;
import io.tern.node.config.RandomIds;
import io.tern.node.memory.Reservation;
import io.tern.node.metrics.Metric;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.queues.HeldMessage;
import io.tern.node.queues.ReceivedMessages;
import io.tern.proto.sqs.Message;
import io.tern.state.Arn;
import io.tern.state.Command;
import io.tern.state.Command.QueueCommand;
import io.tern.state.Delivery;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Received messages on their way through a function. Only those that certainly succeeded are
 * deleted. The others are left alone, because the function may have set their visibility itself.
 */
final class QueueBatch {
  private static final long LEAST_TIMEOUT_MILLIS = 1_000;

  /** Copies of a message in the heap during a call: its event, the payload and the request. */
  private static final int COPIES = 3;

  /** What an event has beside the message's content. */
  private static final int METADATA_BYTES = 512;

  private record Item(HeldMessage message) {
    QueueCommand delete() {
      Delivery delivery = message.delivery();
      return new Command.DeleteMessage(message.part(), delivery.number(), delivery.receiveCount());
    }

    QueueCommand hide(long millis) {
      Delivery delivery = message.delivery();
      return new Command.ChangeVisibility(
          message.part(), delivery.number(), delivery.receiveCount(), millis);
    }

    long heapBytes() {
      return (long) COPIES * (message.contentBytes() + METADATA_BYTES);
    }
  }

  private final Mapping mapping;
  private final EventFilter filter;
  private final BatchTrace trace;
  private final Reservation memory;
  private final QueueDefinition queue;
  private final QueuePoller.Ports ports;
  private final QueuePoller.Shared shared;
  private final long visibilityMillis;
  private final long timeoutMillis;
  private final List<Item> waiting = new ArrayList<>();

  /** The FIFO groups of which a message stays in the queue, so that later ones must stay too. */
  private final Set<String> blocked = new HashSet<>();

  /** The events of the first waiting messages. Memory is reserved for exactly these. */
  private final Map<Item, EventRecord> events = new HashMap<>();

  private long renewalNanos;
  private boolean hasWaited;

  QueueBatch(
      Mapping mapping,
      QueueDefinition queue,
      EventFilter filter,
      QueuePoller.Ports ports,
      QueuePoller.Shared shared) {
    this.mapping = mapping;
    this.queue = queue;
    this.ports = ports;
    this.shared = shared;
    this.filter = filter;
    this.trace = new BatchTrace(ports.queues().recorder(), mapping, queue);
    this.memory = ports.memory().reservation(mapping.uuid(), mapping.function(), shared.health());
    this.visibilityMillis =
        1_000 * QueueAttributes.number(queue.attributes(), QueueAttributes.VISIBILITY_TIMEOUT);
    this.timeoutMillis =
        mapping.timeoutMillis(
            Math.clamp(visibilityMillis, LEAST_TIMEOUT_MILLIS, FunctionClient.MAX_TIMEOUT_MILLIS));
  }

  /** For how long a call needs its messages hidden, so that no other call gets them meanwhile. */
  long hiddenMillis() {
    return Math.max(visibilityMillis, timeoutMillis + MappingLimits.DELETE_MILLIS);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** How many more messages it takes. */
  int room() {
    return waiting.stream().mapToLong(this::callBytes).sum() >= EventRecord.CALL_BYTES
        ? 0
        : mapping.configuration().getBatchSize() - waiting.size();
  }

  /**
   * Takes the messages of a receive, and reads them if there is room. It is also called without
   * any, so that a batch gives way to others while it waits for the end of its window.
   */
  void add(List<HeldMessage> messages) {
    messages.forEach(message -> waiting.add(new Item(message)));
    long bytes = heapBytes(waiting);
    if (bytes > 0 && isAllowed() && bytes <= memory.mostBytes() && memory.tryReserve(bytes)) {
      load(waiting.stream().filter(item -> !events.containsKey(item)).toList());
    } else {
      unload();
    }
    if (events.isEmpty()) {
      memory.close();
    }
  }

  /** Makes the events, and deletes the messages that match no filter. */
  private void load(List<Item> items) {
    List<Item> filtered = new ArrayList<>();
    Set<Item> gone = new HashSet<>();
    for (Item item : items) {
      Message message = read(item.message()).orElse(null);
      if (message == null) {
        gone.add(item);
      } else if (filter.accepts(() -> EventRecord.forFilters(mapping, message))) {
        events.put(item, EventRecord.of(mapping, message));
      } else {
        filtered.add(item);
      }
    }
    gone.addAll(filtered);
    waiting.removeIf(gone::contains);
    trace.filteredOut(filtered.stream().map(Item::message));
    var _ = execute(filtered, Item::delete);
    count(MappingMetric.FILTERED, filtered.size());
  }

  private Optional<Message> read(HeldMessage held) {
    return held.read()
        .map(whole -> new ReceivedMessages.Messages(held.part(), List.of(whole)))
        .map(found ->
            ports.consuming().renderAll(queue, mapping.region(), found).getFirst().message());
  }

  private void unload() {
    events.clear();
    waiting.forEach(item -> item.message().unload());
  }

  /** Waits for the memory of the next call, and reads its messages. */
  private void loadNextCall() throws InterruptedException {
    unload();
    memory.close();
    Set<Item> next = Set.copyOf(nextCall());
    hasWaited = false;
    shared.concurrency().waitsForMemory(true);
    try {
      if (!memory.reserve(heapBytes(next), this::keepWaiting)) {
        return;
      }
    } finally {
      shared.concurrency().waitsForMemory(false);
    }
    if (hasWaited) {
      hideAgain(hiddenMillis());
    }
    load(waiting.stream().filter(next::contains).toList());
  }

  /** Keeps the messages hidden, so that a wait for memory uses up none of their receives. */
  private boolean keepWaiting() {
    long nowNanos = ports.clock().monotonicNanos();
    if (!hasWaited || nowNanos - renewalNanos >= 0) {
      hasWaited = true;
      renewalNanos =
          nowNanos + TimeUnit.MILLISECONDS.toNanos(MappingLimits.WAITING_HIDDEN_MILLIS / 3);
      hideAgain(MappingLimits.WAITING_HIDDEN_MILLIS);
    }
    return hasWork();
  }

  private boolean isAllowed() {
    return ports.refusal(mapping).isEmpty();
  }

  private boolean hasWork() {
    return !waiting.isEmpty() && mapping.function().equals(shared.function().get()) && isAllowed();
  }

  private static long heapBytes(Collection<Item> items) {
    return items.stream().mapToLong(Item::heapBytes).sum();
  }

  /** A lower bound until the message has been read. */
  private long callBytes(Item item) {
    EventRecord event = events.get(item);
    return event == null ? item.message().contentBytes() : event.bytes();
  }

  private EventRecord event(Item item) {
    return Objects.requireNonNull(events.get(item));
  }

  /** Goes on in a thread of its own, and ends the call that its poller has begun. */
  void start() {
    shared.concurrency().started();
    Thread.ofVirtual()
        .name("mapping-call")
        .start(() -> {
          try {
            run();
          } catch (InterruptedException | RuntimeException failure) {
            shared.status().failed("Updating the queue: " + Failures.told(failure).getMessage());
          } finally {
            memory.close();
            shared.concurrency().end();
          }
        });
  }

  /**
   * Usually makes one call. Messages that exceed its payload get further calls, and a function that
   * cannot be reached is tried again for one timeout.
   */
  private void run() throws InterruptedException {
    long pausedMillis = 0;
    int failures = 0;
    while (hasWork()) {
      if (!events.containsKey(waiting.getFirst())) {
        loadNextCall();
        continue;
      }
      CallOutcome outcome = call(nextCall());
      if (outcome.lackedRoom()) {
        // Giving the messages back would use up one of their receives.
        hideAgain(MappingLimits.WAITING_HIDDEN_MILLIS);
        Thread.sleep(MappingLimits.NO_ROOM_PAUSE_MILLIS);
      } else if (!outcome.ran()) {
        if (pausedMillis >= timeoutMillis) {
          return;
        }
        long pauseMillis =
            Math.min(MappingLimits.BACKOFF.millis(++failures), timeoutMillis - pausedMillis);
        Thread.sleep(pauseMillis);
        pausedMillis += pauseMillis;
      }
      hideAgain(hiddenMillis());
    }
    var _ = execute(waiting, item -> item.hide(0));
  }

  /**
   * A view of the first messages that fit one payload and one reservation; of those that are read,
   * if any are.
   */
  private List<Item> nextCall() {
    int size = 0;
    long callBytes = 0;
    long heapBytes = 0;
    for (Item item : waiting) {
      callBytes += callBytes(item);
      heapBytes += item.heapBytes();
      boolean fitsMemory =
          events.isEmpty() ? heapBytes <= memory.mostBytes() : events.containsKey(item);
      if (size > 0 && (callBytes > EventRecord.CALL_BYTES || !fitsMemory)) {
        break;
      }
      size++;
    }
    return waiting.subList(0, size);
  }

  private CallOutcome call(List<Item> items) throws InterruptedException {
    List<EventRecord> records = items.stream().map(this::event).toList();
    CallOutcome outcome =
        ports.functions().call(mapping, records, RandomIds.next().toString(), timeoutMillis);
    trace.called(records, index -> items.get(index).message(), outcome);
    boolean failedEntirely =
        records.stream().allMatch(each -> outcome.failed().contains(each.id()));
    shared.concurrency().learn(outcome, failedEntirely);
    if (failedEntirely) {
      shared.status().failed(FunctionCalls.sentence(outcome.problem()));
    } else if (!outcome.failed().isEmpty()) {
      shared.status().report(FunctionCalls.sentence(outcome.problem()));
    }
    if (outcome.ran()) {
      settle(items, outcome);
    }
    if (failedEntirely) {
      unload();
      memory.failed();
    } else {
      shared.health().succeeded();
    }
    return outcome;
  }

  /** Deletes what has succeeded, and removes all these items from the batch. */
  private void settle(List<Item> items, CallOutcome outcome) {
    List<Item> processed = new ArrayList<>();
    for (Item item : items) {
      if (!stays(item, outcome.failed().contains(event(item).id()))) {
        processed.add(item);
      }
    }
    items.clear();
    if (!processed.isEmpty()) {
      var _ = execute(processed, Item::delete);
      shared.status().processed(processed.size());
      count(MappingMetric.PROCESSED, processed.size());
    }
  }

  /**
   * Hides the messages for so long from now. A message that has become visible meanwhile is left
   * out.
   */
  private void hideAgain(long millis) {
    List<Item> items = waiting.stream().filter(item -> !stays(item, false)).toList();
    List<Reply> replies = execute(items, item -> item.hide(millis));
    waiting.clear();
    for (int i = 0; i < items.size(); i++) {
      if (!stays(items.get(i), !(replies.get(i) instanceof Reply.Done))) {
        waiting.add(items.get(i));
      }
    }
  }

  /** Whether the message stays in the queue. Called in the order of the messages. */
  private boolean stays(Item item, boolean hasFailed) {
    String group = item.message().group();
    if (hasFailed && Arn.isFifo(queue.name().name())) {
      blocked.add(group);
    }
    return hasFailed || blocked.contains(group);
  }

  private <T> List<Reply> execute(List<T> messages, Function<T, QueueCommand> command) {
    List<Reply> replies = new ArrayList<>();
    for (int from = 0; from < messages.size(); from += Limits.ENTRY_COMMANDS) {
      List<QueueCommand> commands =
          messages.stream().skip(from).limit(Limits.ENTRY_COMMANDS).map(command).toList();
      replies.addAll(ports.queues().execute(queue, commands).join());
    }
    return replies;
  }

  private void count(Metric metric, int messages) {
    ports.functions().counts().add(mapping, metric, messages);
  }
}
