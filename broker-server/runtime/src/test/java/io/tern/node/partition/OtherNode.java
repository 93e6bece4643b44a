package io.tern.node.partition;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.tern.node.config.WallClock;
import io.tern.node.peers.PeerClient;
import io.tern.proto.peer.PeerAnswer;
import io.tern.proto.peer.PeerCall;
import io.tern.proto.peer.PeerGrpc;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.Placement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** A node that leads nothing, and reaches a term of the test over a real stream between nodes. */
public final class OtherNode implements AutoCloseable {
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final PeerClient peers = new PeerClient(WallClock.system());
  private final Server server;

  /**
   * @param calls those that the leader knows
   */
  public OtherNode(LeaderTerm term, List<LeaderCall<?, ?>> calls) throws IOException {
    PartitionRouter leader = routerOf("leader");
    leader.lead(term.partition(), term);
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(
                new PeerGrpc.PeerImplBase() {
                  @Override
                  public StreamObserver<PeerCall> exchange(StreamObserver<PeerAnswer> answers) {
                    return new ServedStream(leader, new LeaderCalls(calls), answers);
                  }
                })
            .build()
            .start();
    peers.know("leader", "127.0.0.1:" + server.getPort());
  }

  public PartitionRouter router() {
    return routerOf("other");
  }

  /** A call as it stands on the wire. */
  public PeerAnswer call(PartitionId partition, Consumer<PeerCall.Builder> fill) {
    return peers.call("leader", partition, fill).join();
  }

  private PartitionRouter routerOf(String self) {
    LeaderCache leaders =
        new LeaderCache(
            self,
            _ -> Optional.of("leader"),
            partition -> new Placement(partition, 1, List.of(), null),
            peers);
    return new PartitionRouter(self, leaders, peers, timer, WallClock.system());
  }

  @Override
  public void close() {
    peers.close();
    server.shutdownNow();
    timer.shutdownNow();
  }
}
