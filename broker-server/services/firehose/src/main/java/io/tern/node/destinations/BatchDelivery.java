package io.tern.node.destinations;

import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.FunctionResult;
import io.tern.node.processing.Aggregates;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.Pipeline;
import io.tern.node.processing.Processors;
import io.tern.node.processing.RecordFailure;
import io.tern.node.processing.RecordOutput;
import io.tern.node.processing.Spool;
import io.tern.node.processing.Transformation;
import io.tern.node.readers.Batch;
import io.tern.node.readers.DeliveryFailure;
import io.tern.node.streams.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes one batch to its destination. It is processed once, into the spool; only what fails after
 * that is repeated. The error output is written last, because every step may add to it.
 */
final class BatchDelivery implements RecordOutput {

  private final DeliveryStream stream;
  private final Batch batch;
  private final Plan plan;
  private final Clients clients;
  private final Spool spool;
  private final ObjectAccess access;
  private final ObjectNames names;
  private final ErrorOutput errors;
  private final SourceOutcomes outcomes = new SourceOutcomes();
  private final Partitions objects;
  private final @Nullable EndpointDelivery toEndpoint;
  private final ProcessingMetrics metrics;
  private long objectRecords;

  BatchDelivery(
      DeliveryStream stream,
      Batch batch,
      Plan plan,
      Clients clients,
      Spool spool,
      ObjectAccess access)
      throws IOException {
    this.stream = stream;
    this.batch = batch;
    this.plan = plan;
    this.clients = clients;
    this.spool = spool;
    this.access = access;
    this.metrics = new ProcessingMetrics(clients.samples(), stream.id());
    this.names = new ObjectNames(stream.name().name(), batch, plan.zone());
    this.errors = new ErrorOutput(spool, clients.clock(), outcomes);
    this.objects = new Partitions("records", plan.location(), names, spool, errors);
    Endpoint endpoint = plan.endpoint();
    this.toEndpoint =
        endpoint == null ? null : new EndpointDelivery(endpoint, clients, spool, this);
  }

  /** Returns how many records went to the error output. */
  long run() throws IOException, DeliveryFailure, InterruptedException {
    S3Location backupTo = plan.backup();
    Partitions backup =
        backupTo == null ? null : new Partitions("backup", backupTo, names, spool, errors);
    process(backup);
    if (toEndpoint != null) {
      toEndpoint.send();
    }
    List<Upload> uploads = new ArrayList<>(objects.uploads(plan.format(), plan.extension()));
    metrics.formatted(plan, objectRecords, errors);
    if (backup != null && backupTo != null) {
      uploads.addAll(backup.uploads(ObjectFormat.joined(false), backupTo.compression.extension));
    }
    upload(uploads);
    objects.rejectRefused();
    upload(errors.uploads(plan.location(), names));
    if (errors.count() > 0) {
      batch.report(
          "%s: %d of a batch's records went to the error output in the bucket %s."
              .formatted(errors.lastCode(), errors.count(), plan.location().bucket));
    }
    outcomes.countIn(batch);
    return errors.count();
  }

  private void process(@Nullable Partitions backup)
      throws IOException, DeliveryFailure, InterruptedException {
    Pipeline pipeline = new Pipeline(plan.processors(), transformation(), this);
    boolean isFromKinesis = stream.sourceArn().isPresent();
    boolean needsNumbers = plan.processors().function() != null;
    String idStart = batch.id() + "-";
    String shardId = isFromKinesis ? batch.shardId() : "";
    for (StoredRecord stored : batch.records()) {
      DataRecord.Origin origin =
          isFromKinesis
              ? new DataRecord.Origin(
                  shardId,
                  stored.key().toStringUtf8(),
                  needsNumbers ? batch.sequenceNumber(stored) : "",
                  0)
              : null;
      DataRecord whole =
          new DataRecord(
              idStart + stored.number(),
              outcomes.next(),
              stored.arrivalMillis(),
              stored.data().toByteArray(),
              origin);
      for (DataRecord record : Aggregates.ofKpl(whole)) {
        if (backup != null) {
          backup.add(record);
        }
        pipeline.add(record);
      }
    }
    pipeline.finish();
  }

  private @Nullable Transformation transformation() throws IOException {
    Processors.Function function = plan.processors().function();
    if (function == null) {
      return null;
    }
    Map<String, String> context = new LinkedHashMap<>();
    stream.sourceArn().ifPresent(arn -> context.put("sourceKinesisStreamArn", arn));
    context.put("deliveryStreamArn", stream.name().arn());
    context.put("region", stream.name().region());
    return new Transformation(clients.functions(), function, context, spool);
  }

  private void upload(List<Upload> uploads)
      throws IOException, DeliveryFailure, InterruptedException {
    for (int failures = 1; !uploads.isEmpty(); failures++) {
      Optional<String> refusal = access.refusal(uploads.stream().map(Upload::permission).toList());
      Optional<String> failure =
          refusal.isPresent() ? refusal : Upload.attempt(uploads, clients).map(Egress::reason);
      if (failure.isEmpty()) {
        return;
      }
      backOff(failure.get(), failures, DestinationLimits.LONGEST_STORE_PAUSE_MILLIS);
    }
  }

  @Override
  public void accept(DataRecord record) throws IOException {
    outcomes.accepted(record);
    if (toEndpoint == null) {
      long failedBefore = errors.count();
      objects.add(record);
      objectRecords += errors.count() == failedBefore ? 1 : 0;
    } else {
      toEndpoint.add(record);
    }
  }

  @Override
  public void fail(DataRecord record, RecordFailure failure) throws IOException {
    errors.add(record, failure);
  }

  @Override
  public Consumer<FunctionResult> calling() {
    long beganNanos = clients.clock().real().monotonicNanos();
    return result -> metrics.called(result, clients.clock().real().monotonicNanos() - beganNanos);
  }

  @Override
  public void transformed(List<DataRecord> records) {
    metrics.transformed(records);
  }

  @Override
  public void backOff(String problem, int failures, long longestMillis)
      throws IOException, DeliveryFailure, InterruptedException {
    spool.spill();
    batch.failed(problem, Math.min(longestMillis, DestinationLimits.BACKOFF.millis(failures)));
  }
}
