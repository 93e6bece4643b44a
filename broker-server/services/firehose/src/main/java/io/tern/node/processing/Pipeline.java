package io.tern.node.processing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.node.jq.JqError;
import io.tern.node.jq.JqQuery;
import io.tern.node.jq.Json;
import io.tern.node.outbound.Egress;
import io.tern.node.readers.DeliveryFailure;
import io.tern.state.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the records of one batch through the processors, in AWS's order: decompression, CloudWatch
 * Logs, de-aggregation, the function, metadata extraction. Records keep their order.
 */
public final class Pipeline {
  public static final String EXTRACTION_FAILED = "DynamicPartitioning.MetadataExtractionFailed";

  private static final int DECOMPRESSED_RECORD_BYTES = 6 << 20;

  /** An object can have at most 5 GiB. */
  private static final long DECOMPRESSED_BATCH_BYTES = 4L << 30;

  /** The work between two yields. A record counts with its size, or with the least size. */
  private static final int TURN_BYTES = 64 << 10;

  private static final int LEAST_RECORD_BYTES = 1 << 10;

  private final Processors processors;
  private final @Nullable Transformation transformation;
  private final RecordOutput output;
  private long decompressedBytes;
  private long turnBytes;

  /** The transformation is that of the processors' function, if they have one. */
  public Pipeline(
      Processors processors, @Nullable Transformation transformation, RecordOutput output) {
    this.processors = processors;
    this.transformation = transformation;
    this.output = output;
  }

  public void add(DataRecord record) throws IOException, InterruptedException {
    DataRecord plain;
    try {
      plain = processors.decompresses() ? record.withData(decompressed(record.data())) : record;
    } catch (IOException invalid) {
      fail(
          record,
          RecordFailure.Type.DECOMPRESSION,
          "Decompression failed.",
          Egress.reason(invalid));
      return;
    }
    for (DataRecord part : split(plain)) {
      if (transformation == null) {
        extractKeys(part);
      } else {
        transformation.add(part);
      }
    }
  }

  /** Calls the function, if there is one, after the last record has been added. */
  public void finish() throws IOException, DeliveryFailure, InterruptedException {
    if (transformation != null) {
      for (SpooledRecords request : transformation.requests()) {
        List<DataRecord> records = transformation.transform(request, output);
        output.transformed(records);
        for (DataRecord transformed : records) {
          extractKeys(transformed);
        }
      }
    }
  }

  private byte[] decompressed(byte[] data) throws IOException, InterruptedException {
    if (decompressedBytes > DECOMPRESSED_BATCH_BYTES) {
      throw new IOException("The batch is larger than 4 GiB when decompressed.");
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(data))) {
      byte[] plain = in.readNBytes(DECOMPRESSED_RECORD_BYTES + 1);
      decompressedBytes += plain.length;
      takeTurn(plain.length);
      if (plain.length > DECOMPRESSED_RECORD_BYTES) {
        throw new IOException("The record is larger than 6 MiB when decompressed.");
      }
      return processors.extractsMessages() ? logMessages(Json.read(plain)) : plain;
    }
  }

  /** The messages of a CloudWatch Logs subscription, one a line. */
  private static byte[] logMessages(JsonNode envelope) throws IOException {
    JsonNode events = envelope.path("logEvents");
    if (!events.isArray() || !events.valueStream().allMatch(e -> e.path("message").isTextual())) {
      throw new IOException("The record is not from a CloudWatch Logs subscription.");
    }
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    if (!envelope.path("messageType").asText().equals("CONTROL_MESSAGE")) {
      for (JsonNode event : events) {
        lines.writeBytes((event.path("message").asText() + "\n").getBytes(UTF_8));
      }
    }
    return lines.toByteArray();
  }

  private List<DataRecord> split(DataRecord record) throws IOException {
    Bytes delimiter = processors.splitsAt();
    if (delimiter == null) {
      return List.of(record);
    }
    List<byte[]> parts;
    try {
      parts =
          delimiter.size() == 0
              ? Aggregates.ofJson(record.data())
              : Aggregates.delimited(record.data(), delimiter.array());
    } catch (IOException invalid) {
      fail(
          record,
          RecordFailure.Type.PROCESSING,
          "RecordDeAggregation.MalformedData",
          Egress.reason(invalid));
      return List.of();
    }
    return IntStream.range(0, parts.size())
        .mapToObj(index -> record.part(index, parts.get(index), record.origin()))
        .toList();
  }

  private void extractKeys(DataRecord record) throws IOException, InterruptedException {
    takeTurn(record.data().length);
    JqQuery query = processors.query();
    DataRecord keyed = record;
    if (query != null) {
      try {
        JsonNode document = Json.read(record.data());
        keyed =
            record.withKeys(
                DataRecord.FROM_QUERY,
                query.keys(document, record.data().length, record.arrivalMillis()));
      } catch (IOException notJson) {
        fail(
            record,
            RecordFailure.Type.METADATA_EXTRACTION,
            EXTRACTION_FAILED,
            "Non JSON record provided");
        return;
      } catch (JqError error) {
        fail(
            record,
            RecordFailure.Type.METADATA_EXTRACTION,
            EXTRACTION_FAILED,
            "jq: " + error.getMessage());
        return;
      }
    }
    output.accept(keyed);
  }

  private void fail(DataRecord record, RecordFailure.Type type, String code, String message)
      throws IOException {
    output.fail(record, new RecordFailure(type, code, message));
  }

  /** Nothing preempts a virtual thread, and the end of a term must stop it. */
  @SuppressWarnings("ThreadPriorityCheck") // A virtual thread's yield does let others run.
  private void takeTurn(int bytes) throws InterruptedException {
    turnBytes += Math.max(bytes, LEAST_RECORD_BYTES);
    if (turnBytes >= TURN_BYTES) {
      turnBytes = 0;
      Thread.yield();
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }
}
