package io.tern.node.destinations;

import io.tern.node.api.Permission;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.jq.JqQuery;
import io.tern.node.metrics.Metric;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.parquet.ParquetWriter;
import io.tern.node.processing.Processors;
import io.tern.node.processing.Spool;
import io.tern.node.readers.Batch;
import io.tern.node.readers.DeliveryFailure;
import io.tern.node.service.NodeContext;
import io.tern.proto.deliverystreams.Destination;
import io.tern.state.Arn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Checks the destinations of delivery streams, and delivers their batches. */
public final class Destinations implements AutoCloseable {
  private static final Metric ERROR_RECORDS =
      new Metric("firehose_error_records", "Records that this node wrote to an error output");

  private static final int LEAST_HEAP_BYTES = 256 << 10;

  /** Data is in the heap several times: as records, encoded, and in a growing buffer. */
  private static final int COPIES = 3;

  /** The best ratio that Deflate can reach. */
  private static final int GZIP_RATIO = 1_032;

  private final Configurations configurations;
  private final Clients clients;
  private final Path folder;
  private final LongAdder errorRecords = new LongAdder();

  /**
   * Connects to nothing yet.
   *
   * @throws IllegalArgumentException if the operator's schemas cannot be used
   */
  public Destinations(NodeContext node) {
    this(
        node.config().delivery(),
        new Clients(
            node.vertx(), node.config().delivery(), node.clock(), node.metrics().resourceSamples()),
        node.config().dataDirectory());
    node.metrics().counter(ERROR_RECORDS, errorRecords, LongAdder::doubleValue);
  }

  /** The folder takes the temporary files. */
  Destinations(DeliveryConfig config, Clients clients, Path folder) {
    this.configurations = new Configurations(config);
    this.clients = clients;
    this.folder = folder;
  }

  /**
   * Checks a destination before it is stored. It may block.
   *
   * @throws IllegalArgumentException with the text for the caller
   */
  public void check(DeliveryStream stream) {
    Processors processors = configurations.plan(stream).processors();
    Optional<String> mistake = Optional.ofNullable(processors.query()).flatMap(JqQuery::problem);
    Configurations.require(
        mistake.isEmpty(), "MetadataExtractionQuery is invalid: " + mistake.orElse(""));
    Processors.Function function = processors.function();
    // Like a store, --lambda-url may be configured later.
    if (function != null && !Arn.begins(function.arn())) {
      try {
        Optional<String> problem = clients.functions().problem(function.arn());
        Configurations.require(problem.isEmpty(), "LambdaArn is invalid: " + problem.orElse(""));
      } catch (IOException unusable) {
        throw new UncheckedIOException(unusable);
      }
    }
  }

  /** Samples of the objects that a valid destination writes. It may block. */
  public List<Permission> writes(DeliveryStream stream) {
    Plan plan = configurations.plan(stream);
    ZonedDateTime now = Instant.ofEpochMilli(clients.clock().wallMillis()).atZone(plan.zone());
    return Stream.concat(
            plan.location().sampleWrites(now, plan.extension()),
            Stream.ofNullable(plan.backup())
                .flatMap(backup -> backup.sampleWrites(now, backup.compression.extension).limit(1)))
        .toList();
  }

  /** An estimate for {@link io.tern.node.readers.Reader#heapBytes}; the rest goes to disk. */
  public long heapBytes(DeliveryStream stream, long storedBytes) {
    Destination to = stream.destination();
    long batchBytes = Configurations.decompresses(to) ? GZIP_RATIO * storedBytes : storedBytes;
    long bytes = Math.min(batchBytes, Spool.HEAP_BYTES);
    if (!to.hasS3()) {
      bytes += Math.min(batchBytes, DestinationLimits.REQUEST_BYTES);
    } else if (Configurations.converts(to.getS3())) {
      bytes += Math.min(batchBytes, ParquetWriter.ROW_GROUP_BYTES);
    }
    if (stream.functionArn().isPresent()) {
      bytes += Math.min(batchBytes, FunctionClient.PAYLOAD_BYTES / 2);
    }
    return LEAST_HEAP_BYTES + COPIES * bytes;
  }

  /** See {@link io.tern.node.readers.Reader#deliver}. */
  public void deliver(DeliveryStream stream, Batch batch, ObjectAccess access)
      throws DeliveryFailure, InterruptedException {
    Plan plan;
    try {
      plan = configurations.plan(stream);
    } catch (IllegalArgumentException refused) {
      // This node's options differ from those of the node that checked the destination.
      throw new DeliveryFailure(Egress.reason(refused));
    }
    try (Spool spool = new Spool(folder)) {
      errorRecords.add(new BatchDelivery(stream, batch, plan, clients, spool, access).run());
    } catch (IOException failed) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw new DeliveryFailure("The batch cannot be prepared: " + Egress.reason(failed));
    }
  }

  @Override
  public void close() {
    clients.close();
  }
}
