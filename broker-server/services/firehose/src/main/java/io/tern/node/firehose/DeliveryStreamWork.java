package io.tern.node.firehose;

import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.Routes;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Delivery streams as connectors. */
record DeliveryStreamWork(DeliveryStreams parts) implements BackgroundWork<DeliveryStream> {
  @Override
  public List<DeliveryStream> all() {
    return parts.directory().all();
  }

  @Override
  public List<ResourceRoute> routes(DeliveryStream stream) {
    return List.of(
        Routes.between(stream.sourceArn().orElse("Direct put"), stream.destinationName()).build());
  }

  @Override
  public void describe(DeliveryStream stream, ResourceSummary.Builder summary) {
    summary.putDetails("Destination type", stream.destinationType());
    stream.functionArn().ifPresent(arn -> summary.putDetails("Transformation", arn));
  }

  @Override
  public CompletableFuture<Function<DeliveryStream, ConnectorStatus>> status(
      List<DeliveryStream> streams) {
    return parts
        .stats(streams, Runnable::run)
        .thenApply(stats ->
            each -> ConnectorHealth.status(Objects.requireNonNull(stats.get(each.id()))).build());
  }

  /** Directly put records can be read only by whoever may choose their destination. */
  @Override
  public boolean mayRead(DeliveryStream stream, BiPredicate<String, String> allows) {
    return stream
        .sourceArn()
        .map(arn -> allows.test(DeliveryStreamPermissions.READ, arn))
        .orElseGet(() -> allows.test("firehose:UpdateDestination", stream.name().arn()));
  }
}
