package io.tern.node.delivery;

import io.tern.node.outbound.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Writes notifications into the delivery streams that were created through the Firehose API. */
@FunctionalInterface
public interface DeliveryStreamWriter {
  /**
   * Empty if there is no delivery stream with that ARN. The future never fails.
   *
   * @param account that of the subscription
   */
  CompletableFuture<Optional<Outcome>> write(String arn, String account, String record);

  /** A sender that leaves all else to the other, also the streams that do not exist. */
  default Sender before(Sender other) {
    return delivery ->
        delivery instanceof RenderedDelivery.StreamRecord line
            ? write(line.stream(), line.account(), line.record())
                .thenCompose(written ->
                    written
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> other.send(line)))
            : other.send(delivery);
  }
}
