package io.tern.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.CommandCodec;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.BusyPartitions;
import io.tern.state.catalogue.CatalogueMachine;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The catalogue's list of busy partitions: its bytes, its level, and its effect on new queues. */
class BusyPartitionsTest {
  /** The command as logs hold it. Every later version must read it alike. */
  private static final String GOLDEN = "kgcPCgIIEhoJCgExEgRidXN5";

  private static final Command FIRST_IS_BUSY =
      new PutResource(
          BusyPartitions.KEY, 0, BusyPartitions.attributes(List.of(new PartitionId(1))));

  private CatalogueMachine catalogue = CatalogueMachine.empty();

  @Test
  void itsBytesDoNotChange() {
    assertThat(Base64.getEncoder().encodeToString(CommandCodec.encode(FIRST_IS_BUSY)))
        .isEqualTo(GOLDEN);
    assertThat(CommandCodec.decodeCommand(Base64.getDecoder().decode(GOLDEN)))
        .isEqualTo(FIRST_IS_BUSY);
  }

  @Test
  void newQueuesAvoidABusyPartitionAlsoAfterARestart() {
    apply(new Command.InitializeCluster(Bytes.of(new byte[32]), 3));
    assertThat(apply(FIRST_IS_BUSY)).isInstanceOf(Reply.Rejected.class);
    catalogue.evolve(new Change.LogicAdvanced(FeatureLevel.PLACEMENT_BY_LOAD.level()));
    apply(FIRST_IS_BUSY);
    catalogue = CatalogueMachine.of(catalogue.image());
    assertThat(Stream.of("a", "b", "c", "d").map(this::partitionOfNew)).containsExactly(2, 3, 2, 3);

    apply(new PutResource(BusyPartitions.KEY, 1, BusyPartitions.attributes(List.of())));
    assertThat(partitionOfNew("e")).isEqualTo(1);
  }

  private int partitionOfNew(String queue) {
    QueueName name = new QueueName("000000000000", queue);
    apply(new Command.CreateQueue(name, new TreeMap<>(), new TreeMap<>(), 0));
    return Objects.requireNonNull(catalogue.queue(name)).partition().number();
  }

  private Reply apply(Command command) {
    Decision decision = catalogue.decide(command, EntryTime.ZERO);
    decision.changes().forEach(catalogue::evolve);
    return decision.reply();
  }
}
