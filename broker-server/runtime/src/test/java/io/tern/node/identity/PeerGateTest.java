package io.tern.node.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import io.tern.proto.peer.ClusterIdentity;
import io.tern.proto.peer.PeerIdentity;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Which nodes work together, and which refuse each other. */
class PeerGateTest {
  @Test
  void aNodeThatHasNotLearnedTheIdIsAccepted() {
    assertAccepted(node("n1", "d1", "", ""), node("n2", "d2", "", ""));
    assertAccepted(node("n1", "d1", "", "a"), node("n2", "d2", "", ""));
    assertAccepted(node("n1", "d1", "monday", "a"), node("n2", "d2", "monday", ""));
    assertAccepted(node("n1", "d1", "monday", "a"), PeerGate.open());
  }

  @Test
  void anotherIdOrBackupIsAnotherCluster() {
    assertStrangers(node("n1", "d1", "", "a"), node("n2", "d2", "", "b"));
    assertStrangers(node("n1", "d1", "monday", ""), node("n2", "d2", "", "a"));
    assertStrangers(node("n1", "d1", "monday", ""), node("n2", "d2", "tuesday", ""));
  }

  @Test
  void aSecondRestoreOfOneBackupIsKnownByItsDisks() {
    PeerGate old = node("n2", "d2", "monday", "a");
    assertAccepted(node("n1", "d1", "monday", ""), old);

    PeerGate again = node("n1", "d3", "monday", "");
    assertStrangers(again, old);
    assertAccepted(again, node("n2", "d4", "monday", ""));
  }

  @Test
  void aNodeThatStatesNoIdentityIsRefused() {
    PeerGate gate = node("n1", "d1", "", "a");

    assertThat(gate.checkCall(null)).contains(OlderPeers.REFUSAL);
    assertThat(gate.checkAnswer("n2", null)).contains(OlderPeers.REFUSAL);
    assertThat(gate.older().refused()).isDone();
  }

  @Test
  void anEarlierReleaseIsRefusedOnlyWhileTheDataIsOld() {
    PeerGate gate = node("n1", "d1", "", "a");
    PeerGate current = node("n2", "d2", "", "a");
    byte[] earlier = current.identity().toBuilder().clearKnownLevel().build().toByteArray();
    gate.older().hasOldData(true);
    assertAccepted(gate, current);
    assertThat(gate.older().met()).isNotDone();

    gate.older().hasOldData(false);
    assertThat(gate.checkCall(earlier)).isEmpty();
    assertThat(gate.older().met()).isDone();
    assertThat(gate.older().refused()).isNotDone();

    gate.older().hasOldData(true);
    assertThat(gate.checkCall(earlier)).contains(OlderPeers.REFUSAL);
    assertThat(gate.checkAnswer("n2", earlier)).contains(OlderPeers.REFUSAL);
  }

  @Test
  void aCopyAtAnotherAddressIsRefusedButARestartIsNot() {
    PeerGate first = node("n1", "d1", "", "a");
    PeerGate second = node("n2", "d2", "", "a");
    assertAccepted(first, second);

    PeerGate copy = at("elsewhere:1", second);
    assertThat(call(copy, first)).isPresent();
    assertThat(copy.recentRefusal().orElseThrow()).contains("elsewhere:1", "n2:1");
    assertAccepted(node("n2", "d2", "", "a"), first);
  }

  @Test
  void anotherSpellingIsAcceptedOnceTheNodeHasAnswered() {
    PeerGate first = at("0.0.0.0:1", node("n1", "d1", "", "a"));
    PeerGate second = at("0.0.0.0:1", node("n2", "d2", "", "a"));

    assertThat(call(first, second)).isPresent();
    assertAccepted(second, first);
  }

  @Test
  void aCallForAnotherNodeIsRefusedAtBothEndsAndEndsItsConnection() {
    Callee callee = node("n1", "d1", "", "a").callee("n2");
    AtomicInteger reconnections = new AtomicInteger();
    callee.reconnectWith(reconnections::incrementAndGet);
    PeerGate replaced = node("n2-d9", "d9", "", "a");
    assertThat(callee.checkAnswer(replaced.identity().toByteArray())).isEmpty();
    assertThat(reconnections).hasValue(0);

    PeerGate other = node("n22", "d3", "", "a");
    assertThat(other.checkCall(callee.header()).orElseThrow())
        .contains("called n2, but reached n22");
    assertThat(callee.checkAnswer(other.identity().toByteArray())).isPresent();
    assertThat(reconnections).hasValue(1);
  }

  private static void assertAccepted(PeerGate one, PeerGate other) {
    assertThat(call(one, other)).isEmpty();
    assertThat(call(other, one)).isEmpty();
  }

  private static void assertStrangers(PeerGate one, PeerGate other) {
    assertThat(call(one, other).orElseThrow()).contains("different clusters");
    assertThat(call(other, one).orElseThrow()).contains("different clusters");
  }

  private static Optional<String> call(PeerGate from, PeerGate to) {
    Callee callee = from.callee(to.identity().getPeer());
    Optional<String> refusal = to.checkCall(callee.header());
    refusal.ifPresent(reason -> callee.refusedBy(to.identity().toByteArray(), reason));
    return refusal.or(() -> callee.checkAnswer(to.identity().toByteArray()));
  }

  private static PeerGate node(String peer, String disk, String origin, String id) {
    return gate(
        PeerIdentity.newBuilder()
            .setPeer(peer)
            .setDisk(disk)
            .setRaftAddress(peer + ":1")
            .setCluster(ClusterIdentity.newBuilder().setOrigin(origin).setId(id)));
  }

  private static PeerGate at(String address, PeerGate node) {
    return gate(node.identity().toBuilder().setRaftAddress(address));
  }

  private static PeerGate gate(PeerIdentity.Builder identity) {
    return new PeerGate(identity.build(), Map.of("n1", "n1:1", "n2", "n2:1"), WallClock.system());
  }
}
