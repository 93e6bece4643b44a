package io.tern.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.CommandCodec;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand.AddPartitions;
import io.tern.state.MembershipCommand.ChangeSettings;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.ClusterSettings;
import io.tern.state.catalogue.PartitionChoice;
import io.tern.state.catalogue.PeerId;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The controller adds partitions for new nodes until an operator chooses a number. */
class PartitionGrowthTest {
  /** The command as logs hold it. Every later version must read it alike. */
  private static final String GOLDEN = "ugcECAYQAQ==";

  @Test
  void theCommandsBytesDoNotChange() {
    Command command = new AddPartitions(6, true);

    assertThat(Base64.getEncoder().encodeToString(CommandCodec.encode(command))).isEqualTo(GOLDEN);
    assertThat(CommandCodec.decodeCommand(Base64.getDecoder().decode(GOLDEN))).isEqualTo(command);
  }

  @Test
  void partitionsAreAddedOnceEveryZoneHasGrown() {
    World world = started(0);
    assertThat(partitionsWith(world, "a2", "b2")).isEqualTo(3);
    assertThat(partitionsWith(world, "c2")).isEqualTo(6);
    world.apply(new ChangeSettings(new ClusterSettings(3, "a")));
    assertThat(partitionsWith(world, "a3", "b3", "c3")).isEqualTo(9);
    assertThat(world.replicas.members(new PartitionId(9))).hasSize(3);
  }

  @Test
  void aNumberFromTheFirstStartStays() {
    assertThat(partitionsWith(started(3), "a2", "b2", "c2")).isEqualTo(3);
  }

  @Test
  void aNumberFromTheCommandStays() {
    World world = started(0);
    world.apply(new AddPartitions(3));

    assertThat(world.apply(new AddPartitions(6, true))).isEqualTo(new Reply.Outdated());
    assertThat(partitionsWith(world, "a2", "b2", "c2")).isEqualTo(3);
  }

  @Test
  void anUpgradeKeepsANumberThatWasChosenBefore() {
    World world = new World(1, 0, "a1", "b1", "c1");
    int older = FeatureLevel.AUTOMATIC_PARTITIONS.level() - 1;
    List.of("a1", "b1", "c1").forEach(node -> world.apply(World.registration(node, node, older)));
    world.pass(60_000);
    assertThat(world.apply(new AddPartitions(5, true))).isInstanceOf(Reply.Rejected.class);
    world.apply(new AddPartitions(4));
    assertThat(world.cluster().membership().settings()).isEqualTo(ClusterSettings.DEFAULT);

    List.of("a1", "b1", "c1").forEach(node -> world.register(node, node));

    assertThat(partitionsWith(world, "a2", "b2", "c2")).isEqualTo(4);
    assertThat(world.cluster().membership().settings().partitions())
        .isEqualTo(PartitionChoice.FIXED);
  }

  /** A restored cluster has its backup's choice, and its operator gives the option afterwards. */
  @Test
  void theOptionStopsTheGrowthOfAClusterThatBeganWithoutIt() {
    World world = started(0);

    world.restartWithPartitionsOption();

    assertThat(partitionsWith(world, "a2", "b2", "c2")).isEqualTo(3);
  }

  private static World started(int partitions) {
    World world = new World(1, partitions, "a1", "b1", "c1");
    List.of("a1", "b1", "c1").forEach(node -> world.register(node, node));
    world.pass(60_000);
    return world;
  }

  private static int partitionsWith(World world, String... nodes) {
    for (String node : nodes) {
      world.replicas.start(new PeerId(node), node.substring(0, 1));
      world.register(node, node);
    }
    world.pass(600_000);
    return world.cluster().dataPartitions();
  }
}
