package io.tern.state.crossing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.crossing.CausalOrder.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The wait for the catalogue. CausalReplayTest has the others, on the logs of the simulator. */
class CausalOrderTest {
  private record Steps(Deque<Step> left) implements CausalOrder.Log {
    @Override
    public @Nullable Step next() {
      return left.peek();
    }

    @Override
    public List<Change> applyNext() {
      left.remove();
      return List.of();
    }
  }

  @Test
  void anEntryWaitsForAllThatItsLeaderKnewOfTheCatalogue() {
    PartitionId data = new PartitionId(1);
    Deque<Step> definitions = new ArrayDeque<>();
    Deque<Step> messages =
        new ArrayDeque<>(List.of(new Step(1, List.of(), 7), new Step(2, List.of(), 8)));
    CausalOrder order = new CausalOrder();
    order.add(PartitionId.CATALOGUE, new Steps(definitions), 7, CrossingMarks.NONE);
    order.add(data, new Steps(messages), 0, CrossingMarks.NONE);

    order.advance();
    assertThat(messages).extracting(Step::index).containsExactly(2L);
    assertThat(order.waitOf(data))
        .contains(new CausalOrder.Wait(CausalOrder.Kind.CATALOGUE, PartitionId.CATALOGUE, 8));

    definitions.add(new Step(8, List.of(), 0));
    order.advance();
    assertThat(messages).isEmpty();
  }
}
