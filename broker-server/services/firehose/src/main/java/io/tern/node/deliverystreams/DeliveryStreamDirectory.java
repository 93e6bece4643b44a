package io.tern.node.deliverystreams;

import io.tern.disk.ServiceStorage;
import io.tern.node.positions.PositionMachine;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.proto.deliverystreams.DeliveryStreamDefinition;
import io.tern.proto.deliverystreams.Destination;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.ReaderPosition;
import io.tern.state.FeatureLevel;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The definitions of delivery streams. */
public final class DeliveryStreamDirectory extends Definitions<DeliveryStream> {
  /** Firehose is service 3. Its data partitions store only the positions of its readers. */
  public static final ServiceStorage<
          PositionCommand, PositionCommand, ReaderPosition, ReaderPosition>
      STORAGE = PositionMachine.storage(3, FeatureLevel.FIREHOSE);

  public DeliveryStreamDirectory(NodeContext node) {
    super(
        node,
        new Storage(
            ServiceDefinitions.prefix(STORAGE.number()),
            "this delivery stream",
            new Quota(
                FirehoseLimits.DELIVERY_STREAMS,
                false,
                FirehoseError.LIMIT_EXCEEDED,
                "You have already consumed your firehose quota of %d hoses.")),
        resource -> parse(resource, node.mirror().keyring()));
  }

  /** The destination is decrypted at its first use, so that a missing key fails nothing else. */
  static DeliveryStream parse(ResourceDefinition resource, Keyring keyring) {
    AtomicReference<@Nullable Destination> kept = new AtomicReference<>();
    return new DeliveryStream(
        DeliveryStreamName.of(resource.key()),
        Definition.parse(DeliveryStreamDefinition.parser(), resource),
        () -> {
          Destination destination = kept.get();
          if (destination == null) {
            destination =
                Definition.decode(
                    Destination.parser(), keyring.definitions().decryptSecret(resource));
            kept.set(destination);
          }
          return destination;
        });
  }
}
