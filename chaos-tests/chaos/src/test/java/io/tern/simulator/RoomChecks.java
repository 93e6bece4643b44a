package io.tern.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Bytes;
import io.tern.state.CatalogueImage;
import io.tern.state.Command;
import io.tern.state.MemoryPressure;
import io.tern.state.MessageId;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import io.tern.state.queue.Deduplication;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The last checks of a {@link ClusterSimulation}: once consumers emptied all queues, each node has
 * room again, however full it was.
 */
final class RoomChecks {
  private static final long MINUTE_MILLIS = 60_000;
  private static final long ANSWER_MILLIS = 1_000;

  private final SimulatedWorld world;
  private final SimulatedCluster cluster;

  RoomChecks(SimulatedWorld world, SimulatedCluster cluster) {
    this.world = world;
    this.cluster = cluster;
  }

  void run() {
    if (!isRoomEverywhere()) {
      pass(Limits.DEDUPLICATION_MILLIS + MINUTE_MILLIS);
    }
    for (Command deletion : deletions()) {
      if (!isRoomEverywhere()) {
        ask(PartitionId.CATALOGUE, deletion);
      }
    }
    for (SimulatedNode node : world.nodes()) {
      assertThat(node.memory().pressure())
          .as("room on node %s, which holds %s", node.number(), node.memory().heldBytes())
          .isEqualTo(MemoryPressure.NORMAL);
    }
    pass(ANSWER_MILLIS * world.pace());
    checkTaken();
  }

  private boolean isRoomEverywhere() {
    return world.nodes().stream()
        .allMatch(node -> node.memory().pressure() == MemoryPressure.NORMAL);
  }

  /** Definitions stay when messages are gone: whoever has too many deletes some. */
  private List<Command> deletions() {
    List<Command> deletions = new ArrayList<>();
    catalogue().queues().forEach(q -> deletions.add(new Command.DeleteQueue(q.queue())));
    catalogue()
        .topics()
        .forEach(topic -> deletions.add(new TopicDefinitionCommand.DeleteTopic(topic.topic())));
    return deletions;
  }

  /** A queue that is there gets a message; without any, one is made. */
  private void checkTaken() {
    List<QueueDefinition> queues = catalogue().queues();
    if (queues.isEmpty()) {
      Command create =
          new Command.CreateQueue(
              new QueueName(Client.ACCOUNT, "room"), new TreeMap<>(), new TreeMap<>(), 0);
      assertThat(ask(PartitionId.CATALOGUE, create))
          .as("a queue where there is room")
          .isInstanceOf(Reply.DefinitionTaken.class);
      queues = catalogue().queues();
    }
    QueueDefinition queue = queues.getFirst();
    boolean fifo = queue.name().name().endsWith(".fifo");
    Command send =
        new Command.SendMessage(
            queue.part(0).queue(),
            Command.QUEUE_DEFAULT,
            fifo ? "a" : "",
            fifo ? new Deduplication(7, -1, new MessageId(7, -1)) : null,
            Bytes.EMPTY);
    assertThat(ask(queue.part(0).partition(), send))
        .as("a send where there is room")
        .isInstanceOf(Reply.MessageAccepted.class);
  }

  private CatalogueImage catalogue() {
    return (CatalogueImage) cluster.group(PartitionId.CATALOGUE).replicas().getFirst().up().image();
  }

  private Reply ask(PartitionId partition, Command command) {
    List<Reply> replies = new ArrayList<>();
    cluster.group(partition).ask(command, replies::add);
    pass(ANSWER_MILLIS * world.pace());
    assertThat(replies).as("answers to %s", command).hasSize(1);
    return replies.getFirst();
  }

  private void pass(long millis) {
    world.agenda().runUntil(world.agenda().nowMillis() + millis);
  }
}
