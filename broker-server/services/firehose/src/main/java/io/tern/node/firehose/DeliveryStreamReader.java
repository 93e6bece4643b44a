package io.tern.node.firehose;

import io.tern.node.api.ConnectorAccess;
import io.tern.node.api.Permission;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.destinations.Destinations;
import io.tern.node.metrics.Connector;
import io.tern.node.readers.Batch;
import io.tern.node.readers.Buffering;
import io.tern.node.readers.DeliveryFailure;
import io.tern.node.readers.Reader;
import io.tern.node.streams.StreamName;
import io.tern.proto.readers.ReaderStart;
import java.util.List;
import java.util.Optional;

/**
 * A delivery stream as a reader of its source or its buffer.
 *
 * @param isTest in test mode, records do not wait for a batch to fill
 */
record DeliveryStreamReader(
    DeliveryStream deliveryStream,
    Destinations destinations,
    ConnectorAccess access,
    boolean isTest)
    implements Reader {
  @Override
  public long id() {
    return deliveryStream.id();
  }

  @Override
  public long version() {
    return deliveryStream.version();
  }

  @Override
  public Connector connector() {
    DeliveryStreamName name = deliveryStream.name();
    return new Connector("firehose", name.region(), name.account(), name.name());
  }

  @Override
  public StreamName stream() {
    return deliveryStream.stream();
  }

  @Override
  public ReaderStart start() {
    return deliveryStream.definition().getStart();
  }

  @Override
  public boolean followsName() {
    return true;
  }

  @Override
  public boolean deletesDelivered() {
    return deliveryStream.sourceArn().isEmpty();
  }

  /** All buckets are in one store, and all paths of a server are taken to fail together. */
  @Override
  public String destination() {
    String server =
        deliveryStream.destination().hasS3()
            ? "store"
            : deliveryStream.destinationName().replaceFirst("(//[^/]*)/.*", "$1");
    return server + " " + deliveryStream.functionArn().orElse("");
  }

  @Override
  public Buffering buffering() {
    Buffering hints = deliveryStream.buffering();
    return isTest ? new Buffering(hints.records(), hints.bytes(), 0) : hints;
  }

  @Override
  public long heapBytes(long batchBytes) {
    return destinations.heapBytes(deliveryStream, batchBytes);
  }

  @Override
  public void deliver(Batch batch) throws DeliveryFailure, InterruptedException {
    destinations.deliver(deliveryStream, batch, this::refusal);
  }

  @Override
  public Optional<String> refusal() {
    return refusal(List.of());
  }

  private Optional<String> refusal(List<Permission> writes) {
    try {
      return access.refusal(() -> DeliveryStreamPermissions.of(deliveryStream, null).and(writes));
    } catch (RuntimeException unreadable) {
      // A missing data key must not fail the statistics of other delivery streams.
      return Optional.of("The destination cannot be read: " + unreadable.getMessage());
    }
  }
}
