package io.tern.node.processing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tern.node.jq.Json;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.outbound.FunctionResult;
import io.tern.node.outbound.FunctionResult.Cause;
import io.tern.node.outbound.FunctionResult.Failed;
import io.tern.node.outbound.FunctionResult.Returned;
import io.tern.node.processing.DataRecord.Origin;
import io.tern.node.readers.DeliveryFailure;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Gathers the records of one batch into calls of a function, one call at a time. */
public final class Transformation {
  private static final long TIMEOUT_MILLIS = 300_000;
  private static final long LONGEST_PAUSE_MILLIS = 30_000;

  /** What a request has for each record beside its data and key. */
  private static final int OVERHEAD_BYTES = 300;

  private static final int NOT_FOUND = 404;

  private final FunctionClient client;
  private final Processors.Function function;
  private final Map<String, String> context;
  private final Requests requests;

  /** The context is what each event has beside its id and its records. */
  public Transformation(
      FunctionClient client,
      Processors.Function function,
      Map<String, String> context,
      Spool spool) {
    this.client = client;
    this.function = function;
    this.context = context;
    this.requests = new Requests(spool, function.bufferBytes());
  }

  void add(DataRecord record) throws IOException {
    Origin origin = record.origin();
    requests.add(
        record,
        OVERHEAD_BYTES
            + Math.max(record.data().length, record.raw().length)
            + (origin == null ? 0 : 6L * origin.partitionKey().length()));
  }

  /** The records of each call. */
  List<SpooledRecords> requests() {
    return requests.all();
  }

  /** Calls the function, and returns the records that it has transformed. */
  List<DataRecord> transform(SpooledRecords request, RecordOutput output)
      throws IOException, DeliveryFailure, InterruptedException {
    int attempts = 1;
    while (true) {
      FunctionResponse response = new FunctionResponse(function.arn(), attempts, output);
      switch (call(request.load(), output)) {
        case Returned(Bytes payload) -> {
          return response.apply(payload.array(), request.load());
        }
        // The node's configuration is at fault, so the records wait.
        case Failed failed when failed.cause() == Cause.FORBIDDEN ->
            throw new DeliveryFailure("The function cannot be called: " + failed.reason());
        case Failed failed when failed.cause() == Cause.NO_ROOM ->
            output.backOff(failed.reason(), 1, LONGEST_PAUSE_MILLIS);
        case Failed failed -> {
          if (attempts > function.retries()) {
            return response.failAll(request.load(), code(failed), failed.reason());
          }
          output.backOff(code(failed) + ": " + failed.reason(), attempts++, LONGEST_PAUSE_MILLIS);
        }
      }
    }
  }

  private static String code(Failed failed) {
    return switch (failed.cause()) {
      case FUNCTION_ERROR, TIMEOUT, RESPONSE_TOO_LARGE -> "Lambda.FunctionError";
      case THROTTLED, NO_ROOM -> "Lambda.InvokeLimitExceeded";
      case UNAVAILABLE, FORBIDDEN ->
          failed.status() == NOT_FOUND ? "Lambda.ResourceNotFound" : "Lambda.InvocationFailure";
    };
  }

  private FunctionResult call(List<DataRecord> records, RecordOutput output)
      throws InterruptedException {
    String id = UUID.nameUUIDFromBytes(records.getFirst().id().getBytes(UTF_8)).toString();
    byte[] event = event(id, records);
    if (event.length > FunctionClient.PAYLOAD_BYTES) {
      return new Failed(
          Cause.FUNCTION_ERROR, 0, "", "the record is too large for a function's 6 MiB of input");
    }
    Consumer<FunctionResult> ended = output.calling();
    CompletableFuture<FunctionResult> result =
        client.invoke(function.arn(), Bytes.of(event), id, TIMEOUT_MILLIS);
    try {
      FunctionResult answer = result.get();
      ended.accept(answer);
      return answer;
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    } finally {
      result.cancel(false);
    }
  }

  private byte[] event(String id, List<DataRecord> records) {
    ObjectNode event = Json.object().put("invocationId", id);
    context.forEach(event::put);
    ArrayNode entries = event.putArray("records");
    for (DataRecord record : records) {
      ObjectNode entry =
          entries
              .addObject()
              .put("recordId", record.id())
              .put("approximateArrivalTimestamp", record.arrivalMillis())
              .put("data", record.data());
      Origin origin = record.origin();
      if (origin != null) {
        entry
            .putObject("kinesisRecordMetadata")
            .put("sequenceNumber", origin.sequenceNumber())
            .put("subsequenceNumber", origin.subsequenceNumber())
            .put("partitionKey", origin.partitionKey())
            .put("shardId", origin.shardId())
            .put("approximateArrivalTimestamp", record.arrivalMillis());
      }
    }
    return Json.write(event);
  }
}
