package io.tern.node.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.node.raft.ratis.RatisNames;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom the port of replication answers, and what becomes of a leader whose successor is gone. */
class PeersOnlyTest {
  private static final int TRANSFERS = 3;

  @TempDir Path folder;

  /** It forgot how it voted, so it must not vote in the name of the one before it. */
  @Test
  void a_node_with_another_disk_does_not_answer_for_the_one_before_it() {
    try (TestCluster cluster = TestCluster.of(folder, 1).startAll()) {
      cluster.leader();
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", cluster.peers().getFirst().raftPort())
              .usePlaintext()
              .build();
      try {
        assertThatThrownBy(() ->
                RaftServerProtocolServiceGrpc.newBlockingStub(channel).requestVote(vote("before")))
            .hasMessageContaining("This node is n0, not before");
        assertThat(
                RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                    .requestVote(vote("n0"))
                    .getServerReply()
                    .getSuccess())
            .isFalse();
      } finally {
        channel.shutdownNow();
      }
    }
  }

  @Test
  void a_founder_that_never_had_an_entry_helps_to_elect() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3)) {
      cluster.start("n0");
      cluster.start("n1");
      cluster.write(TestNode::installQueue);
      cluster.untilEqual();
      cluster.stop(cluster.leader());

      cluster.start("n2");

      cluster.write(node -> node.send(new byte[100]));
      cluster.untilEqual();
    }
  }

  private static RequestVoteRequestProto vote(String asked) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8("n9"))
                .setReplyId(ByteString.copyFromUtf8(asked))
                .setRaftGroupId(
                    ProtoUtils.toRaftGroupIdProtoBuilder(RatisNames.group(TestNode.PARTITION))))
        .setCandidateTerm(1)
        .build();
  }

  /** Ratis went on refusing entries until somebody was elected, which nobody had reason to be. */
  @Test
  void a_leader_whose_successor_is_gone_takes_entries_again() throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
      cluster.write(TestNode::installQueue);
      TestNode gone = cluster.followers(cluster.leader()).getFirst();
      cluster.stop(gone);
      for (int i = 0; i < TRANSFERS; i++) {
        RaftNode leader = cluster.leader().raft();
        assertThat(
                leader
                    .handovers()
                    .transfer(TestNode.PARTITION, gone.id)
                    .handle((_, failure) -> RaftFailure.causeOf(failure))
                    .get(20, TimeUnit.SECONDS))
            .isInstanceOf(RaftFailure.class);
        cluster.write(node -> node.send(new byte[100]));
      }
    }
  }
}
