package io.tern.state.catalogue;

import io.tern.state.CatalogueImage;
import io.tern.state.PartitionId;
import io.tern.state.crossing.Crossing;
import io.tern.state.index.MemoryRows;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the crossings that give a partition all its definitions, for a rescue that finds the
 * partition missing or behind. A partition ignores a version that it already has.
 */
public final class Reinstallation {
  private Reinstallation() {}

  public static List<Crossing> of(CatalogueImage image, PartitionId partition) {
    CatalogueView state = new CatalogueState(image, new MemoryRows());
    List<Crossing> crossings = new ArrayList<>();
    for (QueueDefinition queue : image.queues()) {
      for (int part = 0; part < queue.partitions().size(); part++) {
        if (queue.partitions().get(part).equals(partition)) {
          crossings.add(
              DefinitionChanges.installation(
                  state, queue, part, RedriveRules.target(state, queue)));
        }
      }
    }
    for (TopicDefinition topic : image.topics()) {
      if (topic.partition().equals(partition)) {
        crossings.addAll(HandOver.installation(state, topic));
      }
    }
    for (ResourceDefinition resource : image.resources()) {
      if (ServiceDefinitions.partition(resource).filter(partition::equals).isPresent()) {
        crossings.add(ServiceDefinitionRules.crossing(resource));
      }
    }
    return crossings;
  }
}
