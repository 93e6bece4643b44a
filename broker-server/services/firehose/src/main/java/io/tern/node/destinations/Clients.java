package io.tern.node.destinations;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.FunctionMetrics;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.outbound.Bucket;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.outbound.TrustedCertificates;
import io.tern.state.limits.DeliveryLimits;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The HTTP clients that all delivery streams of a node share. Each is made when first needed. */
final class Clients implements AutoCloseable {
  private final Vertx vertx;
  private final DeliveryConfig config;
  private final WallClock clock;
  private final ResourceSamples samples;
  private @Nullable Bucket store;
  private @Nullable Egress egress;
  private @Nullable FunctionClient functions;

  Clients(Vertx vertx, DeliveryConfig config, WallClock clock, ResourceSamples samples) {
    this.samples = samples;
    this.vertx = vertx;
    this.config = config;
    this.clock = clock;
  }

  WallClock clock() {
    return clock;
  }

  ResourceSamples samples() {
    return samples;
  }

  /** The whole store: a name in it begins with its bucket. The operator chose its address. */
  synchronized Bucket store() throws IOException {
    DeliveryConfig.Store given = config.firehose().store();
    if (given == null) {
      throw new IOException(
          "This node has no object store: start it with --firehose-store, --firehose-store-buckets,"
              + " --delivery-access-key and --delivery-secret-key.");
    } else if (store == null) {
      Path authorities = config.authorities();
      store =
          new Bucket(
              given.url(),
              given.credentials(),
              DestinationLimits.UPLOAD_TIMEOUT,
              authorities == null ? null : TrustedCertificates.context(authorities));
    }
    return store;
  }

  /** Streams may share a host, so it gets a connection for each request: none waits for another. */
  synchronized Egress egress() throws IOException {
    if (egress == null) {
      egress = Egress.open(vertx, config, DeliveryLimits.EGRESS_EXCHANGES);
    }
    return egress;
  }

  synchronized FunctionClient functions() throws IOException {
    if (functions == null) {
      functions = new FunctionClient(vertx, config, clock.real(), new FunctionMetrics(samples));
    }
    return functions;
  }

  @Override
  public synchronized void close() {
    if (egress != null) {
      egress.close();
    }
    if (functions != null) {
      functions.close();
    }
  }
}
