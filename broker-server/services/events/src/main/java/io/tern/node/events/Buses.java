package io.tern.node.events;

import io.tern.node.api.Caller;
import io.tern.node.peers.PeerClient;
import io.tern.node.service.NodeContext;
import io.tern.proto.buses.StoredBus;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The definitions of buses. The default bus always exists, and is stored when it is first changed.
 */
final class Buses extends LeasedDefinitions<Bus> {
  Buses(NodeContext node, PeerClient peers) {
    super(
        node,
        peers,
        new Storage(
            ServiceDefinitions.prefix(EventsService.NUMBER) + BusName.KEY_PREFIX,
            "this event bus",
            new Quota(
                EventsLimits.BUSES,
                false,
                EventsError.LIMIT,
                "An account can have at most %d event buses in a region.")),
        Bus::parse);
  }

  /** By the mirror. */
  Bus require(BusName name) {
    return known(name)
        .or(() ->
            Optional.of(name)
                .filter(BusName::isDefault)
                .map(_ -> new Bus(Bus.create(name, 0).build())))
        .orElseThrow(name::notFound);
  }

  CompletableFuture<Bus> change(Caller caller, BusName name, Consumer<StoredBus.Builder> change) {
    return decide(
        caller,
        () -> {
          Optional<Stored<Bus>> current = stored(name.key());
          StoredBus.Builder next =
              current.map(Stored::definition).orElseGet(() -> require(name)).stored().toBuilder();
          change.accept(next);
          return current.isPresent()
              ? update(current.get(), new Bus(next.build()))
              : creation(name.key(), new Bus(next.build()));
        });
  }
}
