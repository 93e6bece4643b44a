package io.tern.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.tern.node.config.WallClock;
import io.tern.node.identity.OlderPeers;
import io.tern.node.identity.PeerGate;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.peer.PeerAnswer;
import io.tern.proto.peer.PeerCall;
import io.tern.proto.peer.PeerGrpc;
import io.tern.proto.peer.PeerIdentity;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What a call comes to when the node it is for is gone. */
class PeerConnectionTest {
  private static final long PATIENCE_MILLIS = 10_000;

  /** Else every request that comes during an election would be answered with 503. */
  @Test
  void aCallToADeadNodeNeverLeftAndMayBeTriedElsewhere() throws Exception {
    String address = "127.0.0.1:" + portOfNobody();
    ManagedChannel channel = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    PeerConnection connection =
        new PeerConnection(address, channel, PeerLoops.current(), WallClock.system());
    try {
      CompletableFuture<PeerAnswer> answer =
          connection.call(new PartitionId(1), PATIENCE_MILLIS, call -> {});
      assertThat(answer.handle((told, failure) -> failure).get(30, TimeUnit.SECONDS))
          .isInstanceOfSatisfying(
              RaftFailure.class,
              failure -> assertThat(failure.kind()).isEqualTo(RaftFailure.Kind.NOT_LEADER));
    } finally {
      connection.close();
    }
  }

  /** A machine that is gone refuses nothing. Calls waited for it while another node led. */
  @Test
  void aCallToAnAddressThatAnswersNothingMaySoonBeTriedElsewhere() throws Exception {
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket first = new Socket();
        Socket second = new Socket()) {
      // With its queue of connections full, the kernel drops who comes next.
      first.connect(full.getLocalSocketAddress());
      second.connect(full.getLocalSocketAddress());
      PeerClient peers = new PeerClient(WallClock.system());
      peers.know("n2", "127.0.0.1:" + full.getLocalPort());
      try {
        CompletableFuture<?> answer = peers.call("n2", new PartitionId(1), _ -> {});
        assertThat(answer.handle((told, failure) -> failure).get(10, TimeUnit.SECONDS))
            .extracting(RaftFailure::causeOf)
            .isInstanceOfSatisfying(
                RaftFailure.class,
                failure -> assertThat(failure.kind()).isEqualTo(RaftFailure.Kind.NOT_LEADER));
      } finally {
        peers.close();
      }
    }
  }

  /** A paused node keeps its connections and answers nothing. */
  @Test
  void callsToAFormerLeaderEndAsUnknownAndOthersWaitOn() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      PeerClient peers = new PeerClient(WallClock.system());
      peers.know("n2", "127.0.0.1:" + silent.getLocalPort());
      peers.know("n3", "127.0.0.1:" + silent.getLocalPort());
      try {
        CompletableFuture<?> former = peers.call("n2", new PartitionId(1), _ -> {});
        CompletableFuture<?> elsewhere = peers.call("n2", new PartitionId(2), _ -> {});
        CompletableFuture<?> present = peers.call("n3", new PartitionId(1), _ -> {});
        List<Runnable> endings = new ArrayList<>();
        peers.endCallsToOthers(new PartitionId(1), "n3", (end, _) -> endings.add(end));
        CompletableFuture<?> later = peers.call("n2", new PartitionId(1), _ -> {});
        endings.forEach(Runnable::run);
        assertThat(former.handle((told, failure) -> failure).get(10, TimeUnit.SECONDS))
            .extracting(RaftFailure::causeOf)
            .isInstanceOfSatisfying(
                RaftFailure.class,
                failure -> assertThat(failure.kind()).isEqualTo(RaftFailure.Kind.UNKNOWN));
        assertThat(List.of(elsewhere, present, later)).noneMatch(CompletableFuture::isDone);
      } finally {
        peers.close();
      }
    }
  }

  @Test
  void theSilenceOfAFormerLeaderCountsTowardsTheWaitForIt() throws Exception {
    AtomicLong millis = new AtomicLong();
    WallClock clock = clockOf(millis);
    try (ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
        PeerClient peers = new PeerClient(clock)) {
      peers.know("n2", "127.0.0.1:" + silent.getLocalPort());
      var _ = peers.call("n2", new PartitionId(1), _ -> {});
      List<Long> waits = new ArrayList<>();
      for (long silence : List.of(0L, 300L, 5_000L)) {
        millis.set(silence);
        peers.endCallsToOthers(new PartitionId(1), "n3", (_, wait) -> waits.add(wait));
      }
      assertThat(waits).containsExactly(1_000L, 700L, 500L);
    }
  }

  @Test
  void aFormerLeaderIsAwaitedForAsLongAsItIsHealthy() throws Exception {
    try (ServerSocket busy = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
        PeerClient peers = new PeerClient(WallClock.system())) {
      peers.know("n2", "127.0.0.1:" + busy.getLocalPort());
      CompletableFuture<?> call = peers.call("n2", new PartitionId(1), _ -> {});
      List<Runnable> timers = new ArrayList<>();
      peers.checkHealthWith(_ -> CompletableFuture.completedFuture(true));
      peers.endCallsToOthers(new PartitionId(1), "n3", (task, _) -> timers.add(task));

      peers.checkHealthWith(_ -> new CompletableFuture<>());
      timers.removeFirst().run();
      assertThat(call).isNotDone();

      timers.removeFirst().run();
      assertThat(call).isCompletedExceptionally();
      assertThat(timers).isEmpty();
    }
  }

  @Test
  void theStreamOutlivesTheClientCallThatOpenedIt() throws Exception {
    Server other =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new AnswersEveryCall())
            .build()
            .start();
    try (PeerClient peers = new PeerClient(WallClock.system());
        Context.CancellableContext client = Context.ROOT.withCancellation()) {
      peers.know("n2", "127.0.0.1:" + other.getPort());
      client.cancel(null);
      CompletableFuture<PeerAnswer> answer =
          client.call(() -> peers.call("n2", new PartitionId(1), _ -> {}));
      assertThat(answer.get(60, TimeUnit.SECONDS).getId()).isEqualTo(1);
    } finally {
      other.shutdownNow();
    }
  }

  @Test
  void aHandshakeThatNeverEndsIsGivenUp() throws Exception {
    AtomicLong millis = new AtomicLong();
    try (ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
        PeerClient peers = new PeerClient(clockOf(millis))) {
      silent.setSoTimeout(60_000);
      peers.know("n2", "127.0.0.1:" + silent.getLocalPort());
      var _ = peers.call("n2", new PartitionId(1), _ -> {});
      try (Socket first = silent.accept()) {
        millis.set(60_000);
        peers.endOverdue();

        try (Socket second = silent.accept()) {
          assertThat(second.getPort()).isNotEqualTo(first.getPort());
        }
      }
    }
  }

  @Test
  void aNodeIgnoresAnswersThatStateNoIdentity() throws Exception {
    PeerGate gate =
        new PeerGate(PeerIdentity.newBuilder().setPeer("n1").build(), Map.of(), WallClock.system());
    Server older =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new AnswersEveryCall())
            .build()
            .start();
    PeerConnection connection =
        new PeerConnection(
            "",
            NettyChannelBuilder.forAddress("127.0.0.1", older.getPort())
                .usePlaintext()
                .intercept(new GrpcIdentity.Calls(gate.callee("n2")))
                .build(),
            PeerLoops.ALL.next(),
            WallClock.system());
    try {
      assertThat(connection.call(new PartitionId(1), 60_000, _ -> {}))
          .failsWithin(60, TimeUnit.SECONDS);
      assertThat(gate.recentRefusal().orElseThrow()).contains(OlderPeers.REFUSAL);
    } finally {
      connection.close();
      older.shutdownNow();
    }
  }

  private static WallClock clockOf(AtomicLong millis) {
    return new WallClock() {
      @Override
      public long wallMillis() {
        return millis.get();
      }

      @Override
      public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis.get());
      }
    };
  }

  private static final class AnswersEveryCall extends PeerGrpc.PeerImplBase {
    @Override
    public StreamObserver<PeerCall> exchange(StreamObserver<PeerAnswer> answers) {
      return new StreamObserver<>() {
        @Override
        public void onNext(PeerCall call) {
          answers.onNext(PeerAnswer.newBuilder().setId(call.getId()).build());
        }

        @Override
        public void onError(Throwable reason) {}

        @Override
        public void onCompleted() {}
      };
    }
  }

  private static int portOfNobody() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
