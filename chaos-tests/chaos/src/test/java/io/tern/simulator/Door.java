package io.tern.simulator;

import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.CatalogueMachine;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The way into a simulated cluster, as clients have it: calls and answers may be lost. */
interface Door {
  void ask(PartitionId partition, Command command, Consumer<Reply> answer);

  /** What some replica of the catalogue knows, which may be old; null when that is down. */
  @Nullable CatalogueMachine mirror();

  int dataPartitions();

  /** While it is, clients go on. */
  boolean isTroubled();

  /** A client was told this; whoever wants may look whether it is true everywhere. */
  default void told(Command command, Reply reply) {}
}
