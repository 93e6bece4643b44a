package io.tern.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.LayoutCommand;
import io.tern.state.QueueId;
import io.tern.state.catalogue.PartState;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.crossing.Crossing;
import java.util.HashMap;
import java.util.Map;

/** Follows the parts of each queue through its definitions, for {@link History}. */
final class Layouts {

  /**
   * What happened, to see that a run was not idle.
   *
   * @param reopened idle parts that were reported to hold a message
   */
  record Counts(long moved, long widened, long narrowed, long reopened) {
    static final Counts NONE = new Counts(0, 0, 0, 0);

    Counts and(Counts other) {
      return new Counts(
          moved + other.moved,
          widened + other.widened,
          narrowed + other.narrowed,
          reopened + other.reopened);
    }

    @Override
    public String toString() {
      return "%d moved, %d widened, %d narrowed, %d idle parts reopened"
          .formatted(moved, widened, narrowed, reopened);
    }

    long rarest() {
      return Math.min(Math.min(moved, widened), Math.min(narrowed, reopened));
    }
  }

  private final History history;
  private final Map<QueueId, QueueDefinition> definitions = new HashMap<>();
  private final Map<QueueId, Long> versions = new HashMap<>();
  private Counts counts = Counts.NONE;

  Layouts(History history) {
    this.history = history;
  }

  Counts counts() {
    return counts;
  }

  /** The version that a part must hold in the end. Partitions do not hear of a new state. */
  long version(QueueId part) {
    return versions.getOrDefault(part, 0L);
  }

  void decided(Command command, Decision decision) {
    for (Change change : decision.changes()) {
      if (change instanceof Change.QueueDefined defined) {
        QueueDefinition queue = defined.definition();
        QueueDefinition before = definitions.put(queue.queue(), queue);
        if (before != null) {
          check(before, queue);
          count(command, before, queue);
        }
        if (!(command instanceof LayoutCommand)) {
          queue.allParts().forEach(part -> versions.put(part.queue(), queue.version()));
        }
      } else if (change instanceof Change.OutboxAppended appended
          && appended.crossing() instanceof Crossing.InstallQueue install) {
        versions.merge(install.queue(), install.version(), Math::max);
      }
    }
  }

  private void check(QueueDefinition before, QueueDefinition queue) {
    assertThat(queue.allParts())
        .as("the parts that receipts name")
        .startsWith(before.allParts().toArray(QueuePart[]::new));
    assertThat(queue.openParts())
        .as("open parts")
        .hasSizeGreaterThanOrEqualTo(queue.declaredParts());
    for (QueuePart part : queue.activeParts()) {
      assertThat(before.activeParts().contains(part) || history.isInstalled(part.queue()))
          .as("a part is used before its partition holds it: %s", part)
          .isTrue();
    }
    for (QueuePart part : before.openParts()) {
      assertThat(queue.state(part)).as("a part that was open").isNotEqualTo(PartState.IDLE);
    }
  }

  private void count(Command command, QueueDefinition before, QueueDefinition queue) {
    if (command instanceof LayoutCommand.ReportPart report && !report.isEmpty()) {
      counts = counts.and(new Counts(0, 0, 0, 1));
    } else if (command instanceof LayoutCommand && !queue.openParts().equals(before.openParts())) {
      int more = queue.openParts().size() - before.openParts().size();
      counts = counts.and(new Counts(more == 0 ? 1 : 0, more > 0 ? 1 : 0, more < 0 ? 1 : 0, 0));
    }
  }
}
