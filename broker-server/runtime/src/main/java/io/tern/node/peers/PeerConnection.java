package io.tern.node.peers;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.peer.CancelCall;
import io.tern.proto.peer.EndWaitCall;
import io.tern.proto.peer.PeerAnswer;
import io.tern.proto.peer.PeerCall;
import io.tern.proto.peer.PeerGrpc;
import io.tern.state.PartitionId;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The way to one other node: a stream for all calls, opened when needed and again after it broke.
 * Answers come on its event loop. Calls that get none end at their deadline.
 */
final class PeerConnection {
  private static final long ANSWERING = Long.MIN_VALUE;
  private static final long CONNECT_NANOS =
      TimeUnit.SECONDS.toNanos(
          ClusterLimits.PEER_SILENCE_SECONDS + ClusterLimits.PEER_ANSWER_SECONDS);

  private record Pending(
      PartitionId partition,
      CompletableFuture<PeerAnswer> answer,
      long deadlineNanos,
      Exchange exchange) {}

  private final String address;
  private final ManagedChannel channel;
  private final Executor loop;
  private final WallClock clock;
  private final AtomicLong lastId = new AtomicLong();
  private final ConcurrentHashMap<Long, Pending> pending = new ConcurrentHashMap<>();
  private @Nullable Exchange exchange;
  private volatile long connectingSinceNanos;

  /** When the first call that should be answered at once was sent after the last answer. */
  private volatile long silentSinceNanos = ANSWERING;

  PeerConnection(String address, ManagedChannel channel, Executor loop, WallClock clock) {
    this.loop = loop;
    this.address = address;
    this.channel = channel;
    this.clock = clock;
    this.connectingSinceNanos = clock.monotonicNanos();
  }

  /** Where the node is reached: host:port. */
  String address() {
    return address;
  }

  ManagedChannel channel() {
    return channel;
  }

  /** Sends a call; cancelling the future tells the other side. */
  CompletableFuture<PeerAnswer> call(
      PartitionId partition, long patienceMillis, Consumer<PeerCall.Builder> fill) {
    if (silentSinceNanos == ANSWERING) {
      silentSinceNanos = clock.monotonicNanos();
    }
    return receive(partition, patienceMillis, fill, null);
  }

  /** For how long the node has owed an answer and given none at all. */
  long silentMillis() {
    long since = silentSinceNanos;
    return since == ANSWERING ? 0 : TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - since);
  }

  /** The same for a call that waits over there, until {@code enough} is done at the latest. */
  CompletableFuture<PeerAnswer> receive(
      PartitionId partition,
      long patienceMillis,
      Consumer<PeerCall.Builder> fill,
      @Nullable CompletableFuture<Void> enough) {
    if (pending.size() >= Limits.PEER_CALLS) {
      return CompletableFuture.failedFuture(RaftFailure.unavailable("Too many calls to that node"));
    }
    long id = lastId.incrementAndGet();
    CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
    long deadline = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
    PeerCall.Builder call = PeerCall.newBuilder().setId(id).setPartition(partition.number());
    fill.accept(call);
    synchronized (this) {
      Exchange open = open();
      pending.put(id, new Pending(partition, answer, deadline, open));
      open.calls.add(call.setTakesBundles(true)::build);
    }
    var _ =
        answer.whenComplete((told, failure) -> {
          // An answer has removed its call already.
          if (failure != null && pending.remove(id) != null && answer.isCancelled()) {
            tell(PeerCall.newBuilder().setId(id).setCancel(CancelCall.getDefaultInstance()));
          }
        });
    if (enough != null) {
      var _ =
          enough.thenRun(() -> {
            if (pending.containsKey(id)) {
              tell(PeerCall.newBuilder().setId(id).setEndWait(EndWaitCall.getDefaultInstance()));
            }
          });
    }
    return answer;
  }

  /**
   * Ends calls whose time is over; called about once a second. A node that was away is looked for
   * as often: left alone, gRPC would wait up to two minutes between tries.
   */
  void endOverdue() {
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    long now = clock.monotonicNanos();
    endAsUnknown(calls(call -> call.deadlineNanos() - now <= 0));
    limitHandshake(now);
  }

  /** gRPC has no deadline between the TCP handshake and the first frame, and sends no pings yet. */
  private void limitHandshake(long nowNanos) {
    ConnectivityState state = channel.getState(false);
    if (state == ConnectivityState.READY || state == ConnectivityState.IDLE) {
      connectingSinceNanos = nowNanos;
    } else if (nowNanos - connectingSinceNanos >= CONNECT_NANOS) {
      connectingSinceNanos = nowNanos;
      // The next call resolves the name again, and opens another connection.
      channel.enterIdle();
    }
  }

  /** The calls about a partition that have no answer yet. */
  List<CompletableFuture<PeerAnswer>> callsOf(PartitionId partition) {
    return calls(call -> call.partition().equals(partition));
  }

  private List<CompletableFuture<PeerAnswer>> calls(Predicate<Pending> which) {
    return pending.values().stream().filter(which).map(Pending::answer).toList();
  }

  static void endAsUnknown(List<CompletableFuture<PeerAnswer>> calls) {
    calls.forEach(call -> call.completeExceptionally(unknown()));
  }

  void close() {
    channel.shutdownNow();
    pending.values().forEach(call -> call.answer().completeExceptionally(unknown()));
  }

  /** Of a call that is under way; with its stream it has ended. */
  private synchronized void tell(PeerCall.Builder word) {
    Exchange open = exchange;
    if (open != null) {
      open.calls.add(word::build);
    }
  }

  private synchronized Exchange open() {
    Exchange open = exchange;
    if (open == null) {
      open = new Exchange();
      exchange = open;
    }
    return open;
  }

  private synchronized void forget(Exchange broken) {
    if (exchange == broken) {
      exchange = null;
    }
  }

  private static RaftFailure unknown() {
    return RaftFailure.unknown("The other node gave no answer");
  }

  /** One stream and the other node's side of it. */
  private final class Exchange implements ClientResponseObserver<PeerCall, PeerAnswer> {
    private final Bundler<PeerCall> calls;

    /** Whether the other node may have read a call: it was connected, and did not refuse. */
    private volatile boolean connected;

    Exchange() {
      StreamObserver<PeerCall> stream =
          PeerGrpc.newStub(channel).withExecutor(Runnable::run).exchange(this);
      calls =
          new Bundler<>(
              loop,
              all -> PeerCall.newBuilder().addAllBundle(all).setTakesBundles(true).build(),
              stream::onNext);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<PeerCall> stream) {
      stream.setOnReadyHandler(() -> connected = true);
    }

    @Override
    public void onNext(PeerAnswer message) {
      silentSinceNanos = ANSWERING;
      if (message.getBundleCount() == 0) {
        answered(message);
      } else {
        Burst.of(() -> message.getBundleList().forEach(this::answered));
      }
    }

    private void answered(PeerAnswer told) {
      Pending call = pending.remove(told.getId());
      if (call == null) {
        return;
      }
      if (told.hasFailure()) {
        call.answer().completeExceptionally(PeerCodec.failure(told.getFailure()));
      } else {
        call.answer().complete(told);
      }
    }

    @Override
    public void onError(Throwable reason) {
      if (GrpcIdentity.isRefusal(reason)) {
        connected = false;
      }
      // Not at once: a stream may fail while it is opened, before its first call is noted.
      loop.execute(this::broken);
    }

    @Override
    public void onCompleted() {
      loop.execute(this::broken);
    }

    /** A call that never left may be tried elsewhere; of the others nobody knows. */
    private void broken() {
      forget(this);
      silentSinceNanos = ANSWERING;
      List<Pending> lost =
          pending.values().stream().filter(call -> call.exchange() == this).toList();
      lost.forEach(call ->
          call.answer().completeExceptionally(connected ? unknown() : RaftFailure.notLeader(null)));
    }
  }
}
