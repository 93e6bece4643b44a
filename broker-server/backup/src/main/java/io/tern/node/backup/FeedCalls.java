package io.tern.node.backup;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.tern.node.config.WallClock;
import io.tern.proto.cluster.FollowLogRequest;
import io.tern.proto.cluster.LogBatch;
import io.tern.state.limits.LogFeedLimits;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The FollowLog calls of all partitions, read by one thread. Each call has at most one batch
 * waiting, so a slow reader slows the feeds down. Used by {@link LogFollower}.
 */
final class FeedCalls implements AutoCloseable {
  /** A feed has ended, or has been silent for too long. */
  static final class Broken extends IOException {
    private static final long serialVersionUID = 1;

    final int partition;
    final String address;
    final Status.Code code;

    Broken(int partition, String address, Status status) {
      super(
          "partition %d at %s: %s"
              .formatted(
                  partition,
                  address,
                  Objects.requireNonNullElse(status.getDescription(), status.getCode().name())));
      this.partition = partition;
      this.address = address;
      this.code = status.getCode();
    }
  }

  private record Event(Call call, @Nullable LogBatch batch, Status status) {}

  private final Session session;
  private final WallClock clock;
  private final Map<String, Session> nodes = new HashMap<>();
  private final List<Call> calls = new ArrayList<>();
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

  FeedCalls(Session session, WallClock clock) {
    this.session = session;
    this.clock = clock;
  }

  void open(String address, FollowLogRequest request) {
    Call call = new Call(request.getPartition(), address);
    nodes.computeIfAbsent(address, session::with).clusterCalls().followLog(request, call);
    calls.add(call);
  }

  /** The next batch of any feed; empty if none comes within a moment. */
  Optional<LogBatch> next() throws IOException {
    Event event = poll();
    LogBatch batch = event == null ? null : event.batch();
    if (event != null) {
      if (batch == null) {
        throw event.call().broken(event.status());
      }
      event.call().askForMore();
    }
    long nowNanos = clock.monotonicNanos();
    for (Call call : calls) {
      if (TimeUnit.NANOSECONDS.toMillis(nowNanos - call.askedNanos) > LogFeedLimits.SILENCE_MILLIS
          && events.stream().noneMatch(waiting -> waiting.call().equals(call))) {
        throw call.broken(Status.UNAVAILABLE.withDescription("the node does not answer"));
      }
    }
    return Optional.ofNullable(batch);
  }

  private @Nullable Event poll() throws InterruptedIOException {
    try {
      return events.poll(LogFeedLimits.GATHER_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** Closing the connections ends their calls. */
  @Override
  public void close() {
    nodes.values().forEach(Session::close);
  }

  private final class Call implements ClientResponseObserver<FollowLogRequest, LogBatch> {
    private final int partition;
    private final String address;
    private long askedNanos = clock.monotonicNanos();
    private @Nullable ClientCallStreamObserver<FollowLogRequest> flow;

    Call(int partition, String address) {
      this.partition = partition;
      this.address = address;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<FollowLogRequest> requests) {
      flow = requests;
      requests.disableAutoRequestWithInitial(1);
    }

    void askForMore() {
      askedNanos = clock.monotonicNanos();
      Objects.requireNonNull(flow).request(1);
    }

    Broken broken(Status status) {
      return new Broken(partition, address, status);
    }

    @Override
    public void onNext(LogBatch batch) {
      events.add(new Event(this, batch, Status.OK));
    }

    @Override
    public void onError(Throwable failure) {
      events.add(new Event(this, null, Failures.status(failure)));
    }

    @Override
    public void onCompleted() {
      events.add(new Event(this, null, Status.UNAVAILABLE));
    }
  }
}
