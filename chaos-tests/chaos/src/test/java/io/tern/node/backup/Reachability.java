package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Change;
import io.tern.state.EntryTime;
import io.tern.state.LayoutCommand.ReportPart;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.queue.QueueGauge;
import io.tern.state.queue.QueueImage;
import java.util.List;

/** Checks that a cluster which starts from a cut can use every part and reach every message. */
final class Reachability {
  private Reachability() {}

  /** Returns the number of idle parts with messages, which only their leader's report can save. */
  static int check(CatalogueMachine catalogue, PartitionId id, PartitionMachine machine) {
    List<Crossing> waiting =
        catalogue.waiting(id, 0, Integer.MAX_VALUE).stream().map(OutboxEntry::crossing).toList();
    for (QueueDefinition queue : catalogue.image().queues()) {
      for (QueuePart part : queue.activeParts()) {
        if (part.partition().equals(id) && machine.gauge(part.queue()) == null) {
          assertThat(part.queue().partIndex())
              .as("a part of a move is used before its partition holds it: %s", part)
              .isLessThan(queue.declaredParts());
          assertThat(waiting)
              .anyMatch(each ->
                  each instanceof Crossing.InstallQueue install
                      && install.queue().equals(part.queue()));
        }
      }
    }
    int late = 0;
    PartitionImage image = machine.currentImage();
    for (QueueImage held : image.queues()) {
      QueueDefinition queue = catalogue.queue(held.queue().whole());
      if (queue == null) {
        assertThat(waiting).contains(new Crossing.RemoveQueue(held.queue()));
        continue;
      }
      QueuePart part = new QueuePart(held.queue(), id);
      assertThat(queue.allParts()).as("the parts that the catalogue knows").contains(part);
      QueueGauge gauge = machine.gauge(held.queue());
      boolean isHidden = queue.state(part) == PartState.IDLE && gauge != null && !gauge.isEmpty();
      if (isHidden) {
        assertThat(afterReport(catalogue, held.queue(), image.clock()).activeParts())
            .contains(part);
        late++;
      }
    }
    return late;
  }

  private static QueueDefinition afterReport(
      CatalogueMachine catalogue, QueueId part, EntryTime time) {
    List<Change> changes =
        catalogue.decide(new ReportPart(part, /* isEmpty= */ false), time).changes();
    assertThat(changes).as("what the report of a late message changes").hasSize(1);
    return ((Change.QueueDefined) changes.getFirst()).definition();
  }
}
