package io.tern.node.destinations;

import io.tern.node.config.WallClock;
import io.tern.node.destinations.Endpoint.Refusal;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.Quotes;
import io.tern.node.outbound.WebExchange.Answer;
import io.tern.node.outbound.WebExchange.Unanswered;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.RecordFailure;
import io.tern.node.processing.RecordOutput;
import io.tern.node.processing.Requests;
import io.tern.node.processing.Spool;
import io.tern.node.processing.SpooledRecords;
import io.tern.node.readers.DeliveryFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the records of one batch to an endpoint, one request at a time. What the endpoint refuses
 * for good, or for longer than the retry duration, goes to the error output.
 */
final class EndpointDelivery {
  private final Endpoint endpoint;
  private final Egress egress;
  private final WallClock clock;
  private final Spool spool;
  private final RecordOutput output;
  private final Requests requests;

  /** When the retry duration of the current request ends. */
  private long deadlineMillis;

  /**
   * The records that failed in a way that may pass.
   *
   * @param failure that of the first record
   * @param isGivenUp the retry duration is over, and the records are in the error output
   */
  private record Undelivered(SpooledRecords records, RecordFailure failure, boolean isGivenUp) {}

  EndpointDelivery(Endpoint endpoint, Clients clients, Spool spool, RecordOutput output)
      throws IOException {
    this.endpoint = endpoint;
    this.egress = clients.egress();
    this.clock = clients.clock();
    this.spool = spool;
    this.output = output;
    this.requests = new Requests(spool, DestinationLimits.REQUEST_BYTES);
  }

  /** From here on, the error output keeps the record as it is after processing. */
  void add(DataRecord processed) throws IOException {
    DataRecord record =
        new DataRecord(
            processed.id(), processed.source(), processed.arrivalMillis(), processed.data(), null);
    Optional<Refusal> unfit = endpoint.screen(record);
    if (unfit.isPresent()) {
      output.fail(record, failure(unfit.get(), 1));
    } else {
      requests.add(record, record.data().length);
    }
  }

  /** Once a whole request has failed for the retry duration, the rest is not sent. */
  void send() throws IOException, DeliveryFailure, InterruptedException {
    RecordFailure outage = null;
    for (SpooledRecords request : requests.all()) {
      if (outage == null) {
        outage = deliver(request);
        continue;
      }
      for (Refusal unsent : Refusal.ofAll(request.load(), outage.code(), outage.message(), true)) {
        output.fail(unsent.record(), failure(unsent, 0));
      }
    }
  }

  /** Returns the failure if it has lasted for the retry duration and concerns every record. */
  private @Nullable RecordFailure deliver(SpooledRecords request)
      throws IOException, DeliveryFailure, InterruptedException {
    deadlineMillis = nowMillis() + TimeUnit.SECONDS.toMillis(endpoint.retrySeconds());
    SpooledRecords open = request;
    for (int attempts = 1; ; attempts++) {
      Undelivered left = attempt(open, attempts);
      if (left == null) {
        return null;
      } else if (left.isGivenUp()) {
        return left.records().size() == request.size() ? left.failure() : null;
      }
      open = left.records();
      output.backOff(
          Quotes.added(left.failure().code(), left.failure().message()),
          attempts,
          Math.max(0, deadlineMillis - nowMillis()));
    }
  }

  private @Nullable Undelivered attempt(SpooledRecords open, int attempts)
      throws IOException, DeliveryFailure, InterruptedException {
    long beganMillis = nowMillis();
    List<Refusal> refusals = exchange(open.load());
    while (refusals == null) {
      output.backOff("This node has too many outgoing requests.", 1, Long.MAX_VALUE);
      deadlineMillis += nowMillis() - beganMillis;
      beganMillis = nowMillis();
      refusals = exchange(open.load());
    }
    deadlineMillis += endpoint.countsWaits() ? 0 : nowMillis() - beganMillis;
    boolean isLast = nowMillis() >= deadlineMillis;
    List<Refusal> again = new ArrayList<>();
    for (Refusal refusal : refusals) {
      if (refusal.isFinal() || isLast) {
        output.fail(refusal.record(), failure(refusal, attempts));
      }
      if (!refusal.isFinal()) {
        again.add(refusal);
      }
    }
    if (again.isEmpty()) {
      return null;
    }
    SpooledRecords left = open;
    if (again.size() < open.size()) {
      left = new SpooledRecords(spool, true);
      for (Refusal refusal : again) {
        left.add(refusal.record());
      }
    }
    return new Undelivered(left, failure(again.getFirst(), attempts), isLast);
  }

  /** Null if this node had no room for the request, which is not the endpoint's failure. */
  private @Nullable List<Refusal> exchange(List<DataRecord> records) throws InterruptedException {
    String requestId = StableIds.of(records.getFirst().id() + " to " + records.getLast().id());
    CompletableFuture<Answer> answer =
        egress.fetch(
            endpoint.request(records, requestId, clock.real().wallMillis()),
            DestinationLimits.REQUEST_TIMEOUT_MILLIS,
            endpoint.responseBytes());
    try {
      return answer.get() instanceof Unanswered none && none.kind() == Unanswered.Kind.NO_ROOM
          ? null
          : endpoint.judge(records, requestId, answer.get());
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    } finally {
      answer.cancel(false);
    }
  }

  private RecordFailure failure(Refusal refusal, int attempts) {
    return new RecordFailure(
        endpoint.errorType(),
        refusal.code(),
        refusal.message(),
        attempts,
        endpoint.errorDetails(refusal.record()));
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
  }
}
