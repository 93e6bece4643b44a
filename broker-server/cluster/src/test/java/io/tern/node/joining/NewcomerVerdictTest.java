package io.tern.node.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.Member;
import io.tern.node.joining.NewcomerVerdict.Free;
import io.tern.node.joining.NewcomerVerdict.Taken;
import io.tern.node.joining.NewcomerVerdict.Waiting;
import io.tern.proto.peer.ClusterIdentity;
import io.tern.proto.peer.GreetAnswer;
import io.tern.proto.peer.KnownPeer;
import io.tern.proto.peer.PeerReplica;
import io.tern.proto.peer.ReplicasDescribed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a node with an empty disk may take a name, and which cluster it joins. */
class NewcomerVerdictTest {
  private static final String N3 = "n3-0123abcd";
  private static final Map<String, String> ADDRESSES = Map.of("n1", "a:1", "n2", "b:1", N3, "c:1");

  @Test
  void theNameOfARunningNodeIsTaken() {
    assertThat(ask("n2", "c", "n1", "n2")).isInstanceOf(Taken.class);
    assertThat(ask("n3", "d", "n1", "n2", N3)).isInstanceOf(Taken.class);
  }

  @Test
  void aNodeThatOnlyTheMembersCanReachKeepsItsName() {
    GreetAnswer member =
        GreetAnswer.newBuilder()
            .addPeers(KnownPeer.newBuilder().setPeer("n2").setAnswers(true))
            .build();
    assertThat(
            NewcomerVerdict.of(
                new Member("n2", "zone", "d", 1, 2),
                ADDRESSES,
                Map.of(),
                NewcomerVerdict.answering(List.of(member))))
        .isInstanceOfSatisfying(
            Waiting.class,
            waiting -> assertThat(waiting.reason()).startsWith("another node is called n2"));
  }

  @Test
  void aSilentNodeIsReplacedOnlyIfAMajorityRemains() {
    assertThat(ask("n2", "d", "n1", N3)).isInstanceOf(Free.class);
    assertThat(ask("n2", "c", "n1")).isInstanceOf(Waiting.class);
    assertThat(ask("n2", "c")).isInstanceOf(Waiting.class);
  }

  @Test
  void aNewNameOrTheOldAddressNeedsNoMajority() {
    assertThat(ask("n4", "d", "n1")).isInstanceOf(Free.class);
    assertThat(ask("n2", "b", "n1")).isInstanceOf(Free.class);
  }

  @Test
  void theClusterOfMostMembersIsJoined() {
    assertThat(NewcomerVerdict.cluster(List.of(of("b"), of("a"), of("a"))))
        .contains(of("a").getCluster());
    assertThat(NewcomerVerdict.cluster(List.of(of(""), of("a"), of(""))))
        .contains(of("a").getCluster());
    assertThat(NewcomerVerdict.cluster(List.of(of("b"), of("a")))).isEmpty();
  }

  private static GreetAnswer of(String id) {
    return GreetAnswer.newBuilder().setCluster(ClusterIdentity.newBuilder().setId(id)).build();
  }

  private static NewcomerVerdict ask(String name, String host, String... running) {
    Map<String, ReplicasDescribed> replicas = new HashMap<>();
    for (String peer : running) {
      replicas.put(
          peer,
          ReplicasDescribed.newBuilder()
              .addReplicas(PeerReplica.newBuilder().addAllVoters(ADDRESSES.keySet()))
              .build());
    }
    return NewcomerVerdict.of(
        new Member(name, "zone", host, 1, 2), ADDRESSES, replicas, Set.of(running));
  }
}
