package io.tern.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand.AddPartitions;
import io.tern.state.MembershipCommand.ChangeSettings;
import io.tern.state.MembershipCommand.SetNodeState;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.ClusterSettings;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.HealthLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller brings a cluster to rest, whatever fails on the way and whoever goes on. */
class ControllerTest {

  @Test
  void aFirstStartIsRecordedAndItsLeadersSpread() {
    World world = started(1, 6, "a1", "b1", "c1");
    assertThat(world.cluster().logic()).isEqualTo(FeatureLevel.newest());
    world.await("levels", () -> world.level(1) == FeatureLevel.newest() && world.level(6) > 0);
    rest(world);
  }

  @Test
  void aNodeThatWasRemovedWhileItWasSilentIsEmptiedLater() {
    World world = started(1, 2, "a1", "b1", "c1");
    world.replicas.set(peer("a1"), false);
    join(world, "a2", "a2");
    set(world, "a1", NodeState.REMOVED);
    rest(world);
    assertThat(world.replicas.held(peer("a1"))).contains(new PartitionId(1));

    world.replicas.set(peer("a1"), true);

    rest(world);
    assertThat(world.replicas.held(peer("a1"))).allMatch(PartitionId::isCatalogue);
  }

  @Test
  void aNodeThatFailsRightBeforeARemovalHoldsItUp() {
    randomHistory(342);
  }

  @Test
  void aNodeThatCameBackLeadsOnlyAfterAWhile() {
    World world = started(1, 6, "a1", "b1", "c1");
    rest(world);
    world.replicas.set(peer("c1"), false);
    world.pass(3 * ClusterLimits.LEADER_REST_MILLIS);
    world.replicas.set(peer("c1"), true);
    assertLeadsOnlyAfterAWhile(world, "c1");
  }

  @Test
  void aNodeThatRestartedTooQuicklyToBeAwayLeadsOnlyAfterAWhile() {
    World world = started(1, 6, "a1", "b1", "c1");
    rest(world);
    world.replicas.handOver(peer("c1"), peer("a1"));
    world.pass(ClusterLimits.CALM_MILLIS / 2);
    world.replicas.restart(peer("c1"), ClusterLimits.NODE_SILENCE_MILLIS);
    world.pass(ClusterLimits.NODE_SILENCE_MILLIS);
    assertLeadsOnlyAfterAWhile(world, "c1");
  }

  @Test
  void theGateStaysClosedWhileOneNodeKnowsLess() {
    World world = new World(2, 3, "a1", "b1", "c1");
    world.register("a1", "a1");
    world.register("b1", "b1");
    world.apply(World.registration("c1", "c1", 0));
    world.pass(60_000);
    assertThat(world.cluster().logic()).isZero();
    assertThat(world.cluster().membership().placements()).isEmpty();
    world.register("c1", "c1");
    rest(world);
  }

  @Test
  void aNodeThatWasNeverHeardOfCanBeRemoved() {
    World world = new World(3, 2, "a1", "b1", "c1");
    world.replicas.set(peer("c1"), false);
    world.register("a1", "a1");
    world.register("b1", "b1");
    world.await("c1", () -> world.cluster().named("c1").isPresent());
    assertThat(world.cluster().named("c1").orElseThrow().knownLogic()).isZero();
    set(world, "c1", NodeState.REMOVED);
    world.replicas.start(peer("c2"), "c");
    world.register("c2", "c2");
    // Its configured replicas count until it is no longer placed, so the gate needs its version.
    world.pass(60_000);
    assertThat(world.cluster().logic()).isEqualTo(FeatureLevel.newest());
    rest(world);
    assertThat(world.replicas.members(new PartitionId(1))).contains(peer("c2"));
  }

  @Test
  void aFounderThatLostItsDiskBeforeItWasHeardOfIsReplaced() {
    World world = new World(8, 2, "a1", "b1", "c1");
    world.replicas.wipe(peer("c1"));
    world.register("a1", "a1");
    world.register("b1", "b1");
    join(world, "c1-2", "c1");
    rest(world);
    assertThat(world.replicas.members(new PartitionId(0)))
        .containsExactly(peer("a1"), peer("b1"), peer("c1-2"));
  }

  @Test
  void threeNodesBecomeSixAndThreeAgain() {
    World world = started(4, 6, "a1", "b1", "c1");
    world.lostPercent = 10;
    world.crashPercent = 2;
    for (String name : List.of("a2", "b2", "c2")) {
      join(world, name, name);
    }
    rest(world);
    world
        .replicas
        .peers()
        .forEach(peer -> assertThat(world.replicas.held(peer)).hasSizeBetween(3, 4));
    for (String name : List.of("a1", "b1", "c1")) {
      set(world, name, NodeState.REMOVED);
    }
    rest(world);
    for (String name : List.of("a1", "b1", "c1")) {
      assertThat(world.replicas.held(peer(name))).isEmpty();
    }
  }

  @Test
  void newPartitionsAreCreatedAndFollowInLogic() {
    World world = started(5, 2, "a1", "b1", "c1", "a2");
    assertThat(world.apply(new AddPartitions(5))).isEqualTo(new Reply.Done());
    rest(world);
    assertThat(world.replicas.members(new PartitionId(5))).hasSize(3);
    world.await("level", () -> world.level(5) == FeatureLevel.newest());
  }

  @Test
  void leadersFollowTheirZoneAndLeaveADrainedNode() {
    World world = started(6, 6, "a1", "b1", "c1");
    world.apply(new ChangeSettings(new ClusterSettings(3, "b")));
    world.await("zone b leads", () -> led(world).getOrDefault(peer("b1"), 0) == 7);
    set(world, "b1", NodeState.DRAINING);
    world.await("b1 leads nothing", () -> led(world).getOrDefault(peer("b1"), 0) == 0);
  }

  /** Work that is planned for what no longer is must not begin in the first moments of a term. */
  @Test
  void aNodeThatIsBackBeforeTheGraceTimeKeepsItsReplicas() {
    World world = started(7, 4, "a1", "b1", "c1", "a2");
    rest(world);
    List<Placement> before = List.copyOf(world.cluster().membership().placements());
    world.replicas.set(peer("a1"), false);
    world.pass(ClusterLimits.NODE_GRACE_MILLIS / 2);
    world.replicas.set(peer("a1"), true);
    rest(world);
    assertThat(world.cluster().membership().placements()).containsExactlyElementsOf(before);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void whateverHappensTheClusterComesToRest(long group) {
    randomHistories(group);
  }

  @Tag("cluster")
  @ParameterizedTest
  @ValueSource(longs = {4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19})
  void andMoreOfThat(long group) {
    randomHistories(group);
  }

  private static void randomHistories(long group) {
    for (long seed = 20 * group; seed < 20 * group + 20; seed++) {
      try {
        randomHistory(seed);
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError("seed " + seed, failure);
      }
    }
  }

  private static void randomHistory(long seed) {
    World world = started(seed, seed % 7 == 0 ? 0 : 1 + (int) (seed % 5), "a1", "b1", "c1");
    world.lostPercent = 10;
    world.crashPercent = 3;
    int joined = 3;
    for (int event = 0; event < 12; event++) {
      List<NodeDefinition> there = present(world);
      NodeDefinition node = there.get(world.random.nextInt(there.size()));
      switch (world.random.nextInt(6)) {
        case 0 -> {
          String name = "abc".charAt(world.random.nextInt(3)) + Integer.toString(++joined);
          join(world, name, name);
        }
        case 1 -> {
          if (there.size() > 3) {
            set(world, node.name(), NodeState.REMOVED);
          }
        }
        case 2 -> {
          if (world.replicas.canMiss(node.peer())) {
            world.replicas.set(node.peer(), false);
          }
        }
        case 3 -> there.forEach(each -> world.replicas.set(each.peer(), true));
        case 4 -> {
          if (world.replicas.canMiss(node.peer())) {
            world.replicas.wipe(node.peer());
            join(world, node.name() + "-" + ++joined, node.name());
          }
        }
        default -> {
          int partitions = Math.min(8, world.cluster().dataPartitions() + 1);
          world.apply(new AddPartitions(partitions));
        }
      }
      world.pass(world.random.nextInt(60_000));
    }
    present(world).forEach(each -> world.replicas.set(each.peer(), true));
    world.lostPercent = 0;
    world.crashPercent = 0;
    rest(world);
  }

  @Test
  void anUnfitNodeIsGivenNoLeadership() {
    World world = started(1, 6, "a1", "b1", "c1");
    rest(world);
    world.unfit.add("c1");
    world.replicas.set(peer("c1"), false);
    world.pass(30_000);
    world.replicas.set(peer("c1"), true);
    world.pass(2 * ClusterLimits.LEADER_REST_MILLIS);
    assertThat(led(world)).doesNotContainKey(peer("c1"));

    world.unfit.clear();
    rest(world);
  }

  @Test
  void leadersAreNotBalancedWhileDisksAreSlow() {
    World world = started(1, 6, "a1", "b1", "c1");
    rest(world);
    world.diskMillis = HealthLimits.SLOW_MILLIS;
    world.replicas.set(peer("c1"), false);
    world.pass(30_000);
    world.replicas.set(peer("c1"), true);
    world.pass(2 * ClusterLimits.LEADER_REST_MILLIS);
    assertThat(led(world)).doesNotContainKey(peer("c1"));

    world.diskMillis = 0;
    rest(world);
  }

  private static void assertLeadsOnlyAfterAWhile(World world, String name) {
    long backMillis = world.wallMillis();
    world.await(name + " leads", () -> led(world).containsKey(peer(name)));
    assertThat(world.wallMillis() - backMillis)
        .isGreaterThanOrEqualTo(ClusterLimits.RESTART_MILLIS);
    rest(world);
  }

  private static World started(long seed, int partitions, String... names) {
    World world = new World(seed, partitions, names);
    for (String name : names) {
      world.register(name, name);
    }
    world.await("placements", () -> FirstMembers.areRecorded(world.cluster()));
    return world;
  }

  private static PeerId peer(String name) {
    return new PeerId(name);
  }

  private static void join(World world, String peer, String name) {
    world.replicas.start(peer(peer), name.substring(0, 1));
    world.register(peer, name);
  }

  private static void set(World world, String name, NodeState state) {
    PeerId peer = world.cluster().named(name).orElseThrow().peer();
    assertThat(world.apply(new SetNodeState(peer, state))).isEqualTo(new Reply.Done());
  }

  private static List<NodeDefinition> present(World world) {
    return world.cluster().membership().nodes().stream()
        .filter(node -> !node.state().isGone())
        .toList();
  }

  private static SortedMap<PeerId, Integer> led(World world) {
    TreeMap<PeerId, Integer> led = new TreeMap<>();
    for (PartitionId partition : world.cluster().partitions()) {
      PeerId leader = world.replicas.leader(partition);
      if (leader != null) {
        led.merge(leader, 1, Integer::sum);
      }
    }
    return led;
  }

  /** Waits until everything is as it should be and has stayed so for a while. */
  private static void rest(World world) {
    long[] since = {world.wallMillis()};
    world.await(
        "rest",
        () -> {
          if (!isAtRest(world)) {
            since[0] = world.wallMillis();
          }
          return world.wallMillis() - since[0] >= 2 * ClusterLimits.LEADER_REST_MILLIS;
        });
  }

  private static boolean isAtRest(World world) {
    for (PartitionId partition : world.cluster().partitions()) {
      Placement placement = world.cluster().membership().placement(partition);
      if (placement.move() != null
          || placement.version() == 0
          || !world.replicas.members(partition).equals(new TreeSet<>(placement.replicas()))) {
        return false;
      }
    }
    return nothingIsLeft(world) && leadersAreEven(world);
  }

  /** No node that can be asked holds what is not placed there; the catalogue may be anywhere. */
  private static boolean nothingIsLeft(World world) {
    List<PeerId> up = new ArrayList<>(world.replicas.peers());
    up.removeIf(peer -> !world.replicas.isUp(peer));
    return up.stream()
        .allMatch(peer ->
            world.replicas.held(peer).stream()
                .allMatch(partition ->
                    partition.isCatalogue()
                        || world.cluster().membership().placement(partition).holds(peer)));
  }

  private static boolean leadersAreEven(World world) {
    SortedMap<PeerId, Integer> led = led(world);
    int most = led.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    // Where replicas are spread over more nodes than lead, some may lead none.
    return present(world).size() > 3
        || present(world).stream().allMatch(node -> led.getOrDefault(node.peer(), 0) >= most - 1);
  }
}
