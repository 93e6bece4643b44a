package io.tern.node.raft;

import io.tern.disk.ServiceStorage;
import io.tern.state.CatalogueImage;
import io.tern.state.MachineImage;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.ReplicatedMachine;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.index.IndexCache;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.service.HostedService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the machine of a partition when its replica opens. */
@FunctionalInterface
public interface MachineFactory {

  /**
   * As the image has it, or at the beginning of its log.
   *
   * @param image null when there is no checkpoint
   */
  ReplicatedMachine make(PartitionId partition, @Nullable MachineImage image, IndexCache cache);

  /** The machines of the state-machine module, without services. */
  static ReplicatedMachine real(
      PartitionId partition, @Nullable MachineImage image, IndexCache cache) {
    return withServices(List.of()).make(partition, image, cache);
  }

  /** The same machines, with these services in every data partition. */
  static MachineFactory withServices(List<ServiceStorage<?, ?, ?, ?>> services) {
    List<ServiceStorage<?, ?, ?, ?>> all = List.copyOf(services);
    return (partition, image, cache) ->
        switch (image) {
          case null ->
              partition.isCatalogue()
                  ? CatalogueMachine.empty(cache.uncachedRows())
                  : PartitionMachine.of(PartitionImage.EMPTY, hosted(all, partition), cache);
          case CatalogueImage catalogue -> CatalogueMachine.of(catalogue, cache.uncachedRows());
          case PartitionImage data -> PartitionMachine.of(data, hosted(all, partition), cache);
        };
  }

  private static List<HostedService> hosted(
      List<ServiceStorage<?, ?, ?, ?>> services, PartitionId partition) {
    return services.stream().map(service -> service.hostedIn(partition)).toList();
  }
}
