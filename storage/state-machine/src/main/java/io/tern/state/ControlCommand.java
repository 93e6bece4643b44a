package io.tern.state;

/**
 * What stops a queue, or undoes its deletion. To be proposed only when the catalogue has reached
 * {@link FeatureLevel#QUEUE_CONTROLS}.
 */
public sealed interface ControlCommand extends Command.CatalogueCommand {
  /** The duration of a pause that only somebody's command ends. */
  long INDEFINITELY = Long.MAX_VALUE;

  QueueId queue();

  /** Lets receives find nothing for so long. 0 ends a pause. */
  record PauseQueue(QueueId queue, long millis) implements ControlCommand {}

  /**
   * Deletes a queue for its clients, and keeps it for a while.
   *
   * @param messages how many it held, for people
   */
  record DeleteAndKeep(QueueId queue, long messages) implements ControlCommand {}

  /** Brings a kept queue back, under this name in its account. */
  record UndeleteQueue(QueueId queue, String name) implements ControlCommand {}

  /** Removes a kept queue for good. It does nothing to one that has been undeleted. */
  record EraseQueue(QueueId queue) implements ControlCommand {}
}
