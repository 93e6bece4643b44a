package io.tern.node.mappings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.mappings.FailedRecords.Condition;
import io.tern.node.mappings.UserRecord.Place;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.readers.Batch;
import io.tern.node.readers.DeliveryFailure;
import io.tern.node.streams.StoredRecord;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.mappings.KeyGroupProgress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of one batch whose keys share a parallel call, and the rules for them. They go to the
 * function in order, and a record leaves the group only when it is processed or given up.
 */
final class KeyGroup implements Callable<Optional<String>> {
  private static final Logger LOG = LoggerFactory.getLogger(KeyGroup.class);

  /** Keeps the note of a batch small. */
  private static final int ERROR_CHARACTERS = 32;

  private final Mapping mapping;
  private final EventSourceMappingConfiguration settings;
  private final Batch batch;
  private final StreamMapping.Ports ports;
  private final Function<StoredRecord, List<UserRecord>> unpacking;
  private final Place start;

  /** Aggregates are unpacked only when their turn comes, because their parts take more heap. */
  private final Deque<StoredRecord> packed = new ArrayDeque<>();

  private final Deque<UserRecord> waiting = new ArrayDeque<>();
  private final Deque<Place> ends = new ArrayDeque<>();

  /** A part of the first waiting aggregate has been given up. */
  private boolean isPartGivenUp;

  /** Only the fields about failed calls are set. */
  private final KeyGroupProgress.Builder calls;

  KeyGroup(
      Mapping mapping,
      Batch batch,
      StreamMapping.Ports ports,
      KeyGroupProgress saved,
      Function<StoredRecord, List<UserRecord>> unpacking) {
    this.mapping = mapping;
    this.settings = mapping.configuration();
    this.batch = batch;
    this.ports = ports;
    this.unpacking = unpacking;
    this.start = new Place(saved.getNext(), saved.getNextPart());
    this.isPartGivenUp = saved.getPartGivenUp();
    for (int i = 0; i < saved.getEndsCount(); i++) {
      ends.add(
          new Place(saved.getEnds(i), i < saved.getEndPartsCount() ? saved.getEndParts(i) : 0));
    }
    this.calls =
        KeyGroupProgress.newBuilder()
            .setAttempts(saved.getAttempts())
            .setStatus(saved.getStatus())
            .setFunctionError(saved.getFunctionError());
  }

  void add(StoredRecord record) {
    if (record.number() >= start.number()) {
      packed.add(record);
    }
  }

  KeyGroupProgress progress() {
    if (!fill()) {
      return KeyGroupProgress.newBuilder().setNext(Long.MAX_VALUE).build();
    }
    Place next = waiting.getFirst().place();
    KeyGroupProgress.Builder progress =
        calls.clone().setNext(next.number()).setNextPart(next.part()).setPartGivenUp(isPartGivenUp);
    ends.forEach(end -> progress.addEnds(end.number()));
    if (ends.stream().anyMatch(end -> end.part() > 0)) {
      ends.forEach(end -> progress.addEndParts(end.part()));
    }
    return progress.build();
  }

  /** How many records of the stream are not done. */
  int waitingRecords() {
    return packed.size()
        + (int) waiting.stream().mapToLong(each -> each.record().number()).distinct().count();
  }

  /** Unpacks enough for a call, and returns whether anything is left. */
  private boolean fill() {
    while (waiting.size() < settings.getBatchSize() && !packed.isEmpty()) {
      unpacking.apply(packed.removeFirst()).stream()
          .filter(each -> !each.place().isBefore(start))
          .forEach(waiting::add);
    }
    return !waiting.isEmpty();
  }

  /** Goes on until no record is left, or until a failure, which it returns, needs a pause. */
  @Override
  public Optional<String> call() throws InterruptedException {
    try {
      while (fill()) {
        step();
      }
      return Optional.empty();
    } catch (DeliveryFailure failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  private void step() throws DeliveryFailure, InterruptedException {
    Optional<String> refusal = ports.refusal().apply(mapping);
    if (refusal.isPresent()) {
      throw new DeliveryFailure(refusal.get());
    }
    List<EventRecord> events = nextCall();
    int expired = expired(events.size());
    if (expired > 0) {
      giveUp(events.subList(0, expired), Condition.AGE);
    } else if (events.getFirst().bytes() > EventRecord.CALL_BYTES) {
      giveUp(events, Condition.SIZE);
    } else if (isOutOfRetries()) {
      giveUp(events, Condition.RETRIES);
    } else {
      invoke(events);
    }
  }

  /** At least one record. */
  private List<EventRecord> nextCall() {
    while (!ends.isEmpty() && ends.getLast().isBefore(waiting.getFirst().place())) {
      ends.removeLast();
    }
    Place end = ends.isEmpty() ? new Place(Long.MAX_VALUE, 0) : ends.getLast();
    List<EventRecord> events = new ArrayList<>();
    long bytes = 0;
    for (UserRecord each : waiting) {
      StoredRecord record = each.record();
      if (end.isBefore(each.place()) || events.size() == settings.getBatchSize()) {
        break;
      }
      EventRecord event =
          EventRecord.of(mapping, batch.shardId(), batch.sequenceNumber(record), record);
      bytes += event.bytes();
      if (bytes > EventRecord.CALL_BYTES && !events.isEmpty()) {
        break;
      }
      events.add(event);
    }
    return events;
  }

  private int expired(int among) {
    int seconds = settings.getMaximumRecordAgeInSeconds();

    return (int)
        waiting.stream()
            .limit(among)
            .takeWhile(each -> seconds >= 0 && batch.ageMillis(each.record()) > 1_000L * seconds)
            .count();
  }

  private boolean isOutOfRetries() {
    int retries = settings.getMaximumRetryAttempts();
    return retries >= 0 && calls.getAttempts() > retries;
  }

  private void invoke(List<EventRecord> events) throws DeliveryFailure, InterruptedException {
    long timeoutMillis = mapping.timeoutMillis(FunctionClient.MAX_TIMEOUT_MILLIS);
    CallOutcome outcome = ports.functions().call(mapping, events, requestId(events), timeoutMillis);
    int processed =
        (int) events.stream().takeWhile(event -> !outcome.failed().contains(event.id())).count();
    if (processed == events.size()) {
      remove(processed, false);
      return;
    }
    String problem = FunctionCalls.sentence(outcome.problem());
    if (!outcome.ran()) {
      throw new DeliveryFailure(problem);
    }
    endCallsAfter(events.size());
    if (processed > 0) {
      // As on AWS, the rest is a new batch with retries of its own.
      remove(processed, false);
    } else if (settings.getBisectBatchOnFunctionError() && events.size() > 1) {
      endCallsAfter(events.size() / 2);
    } else {
      countAttempt(outcome);
      if (!isOutOfRetries()) {
        throw new DeliveryFailure(problem);
      }
    }
    batch.report(problem);
  }

  private void countAttempt(CallOutcome outcome) {
    String error = outcome.functionError();
    calls
        .setAttempts(calls.getAttempts() + 1)
        .setStatus(outcome.status())
        .setFunctionError(error.substring(0, Math.min(error.length(), ERROR_CHARACTERS)));
  }

  /** Keeps later records out of the calls for the next ones. */
  private void endCallsAfter(int records) {
    Place end = first(records).getLast().place();
    if (ends.isEmpty() || end.isBefore(ends.getLast())) {
      ends.addLast(end);
    }
  }

  private void giveUp(List<EventRecord> events, Condition condition)
      throws DeliveryFailure, InterruptedException {
    boolean hasDestination = !mapping.failureDestination().isEmpty();
    if (hasDestination) {
      ports
          .destination()
          .send(
              new FailedRecords(
                  mapping,
                  condition,
                  requestId(events),
                  batch.shardId(),
                  first(events.size()).stream().map(UserRecord::record).toList(),
                  events,
                  calls.build(),
                  ports.clock().wallMillis()));
    } else {
      LOG.warn(
          "a mapping without a failure destination has skipped records mapping={} shard={} from={}"
              + " to={} condition={}",
          mapping.uuid(),
          batch.shardId(),
          events.getFirst().id(),
          events.getLast().id(),
          condition.text());
    }
    if (condition != Condition.RETRIES) {
      batch.report(
          "Skipped %d records of %s from sequence number %s: %s"
              .formatted(events.size(), batch.shardId(), events.getFirst().id(), condition.text()));
    }
    remove(events.size(), true);
  }

  private List<UserRecord> first(int records) {
    return waiting.stream().limit(records).toList();
  }

  /** An aggregate is counted once, with its last part: as given up if any part was. */
  private void remove(int records, boolean isGivenUp) {
    int processed = 0;
    int givenUp = 0;
    for (int i = 0; i < records; i++) {
      long number = waiting.removeFirst().record().number();
      isPartGivenUp |= isGivenUp;
      if (waiting.isEmpty() || waiting.getFirst().record().number() != number) {
        processed += isPartGivenUp ? 0 : 1;
        givenUp += isPartGivenUp ? 1 : 0;
        isPartGivenUp = false;
      }
    }
    calls.clear();
    batch.count(Batch.Outcome.DELIVERED, processed);
    batch.count(
        mapping.failureDestination().isEmpty() ? Batch.Outcome.ABANDONED : Batch.Outcome.FAILED,
        givenUp);
    MappingCounts counts = ports.functions().counts();
    counts.add(mapping, MappingMetric.PROCESSED, processed);
    counts.add(
        mapping,
        mapping.failureDestination().isEmpty() ? MappingMetric.DROPPED : MappingMetric.REPORTED,
        givenUp);
  }

  /** The same for each call with these records, on any node. */
  private String requestId(List<EventRecord> events) {
    String name = batch.id() + " " + events.getFirst().id() + " " + events.getLast().id();
    int firstPart = waiting.getFirst().part();
    int lastPart = first(events.size()).getLast().part();
    String parts = firstPart + lastPart == 0 ? "" : " " + firstPart + " " + lastPart;
    return UUID.nameUUIDFromBytes((name + parts).getBytes(UTF_8)).toString();
  }
}
