package io.tern.node.destinations;

import io.tern.node.metrics.AwsMetric;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.outbound.FunctionResult;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.RecordFailure;
import io.tern.proto.metrics.SeriesKind;
import java.util.List;

/** Counts for CloudWatch how the records of one delivery stream are processed. */
public record ProcessingMetrics(ResourceSamples samples, long id) {
  private static final SeriesKind KIND = SeriesKind.DELIVERY_STREAM;
  private static final AwsMetric CALL_SUCCESS =
      AwsMetric.failure(KIND, 7, "ExecuteProcessing.Success");
  private static final AwsMetric CALL_DURATION =
      AwsMetric.of(KIND, 8, "ExecuteProcessing.Duration", "Milliseconds");
  private static final AwsMetric PROCESSED = AwsMetric.count(KIND, 9, "SucceedProcessing.Records");
  private static final AwsMetric PROCESSED_BYTES =
      AwsMetric.of(KIND, 10, "SucceedProcessing.Bytes", "Bytes");
  private static final AwsMetric CONVERTED = AwsMetric.count(KIND, 11, "SucceedConversion.Records");
  private static final AwsMetric NOT_CONVERTED =
      AwsMetric.failure(KIND, 12, "FailedConversion.Records");
  private static final AwsMetric NOT_DECOMPRESSED =
      AwsMetric.failure(KIND, 13, "OutputDecompressedRecords.Failed");

  public static final List<AwsMetric> ALL =
      List.of(
          CALL_SUCCESS,
          CALL_DURATION,
          PROCESSED,
          PROCESSED_BYTES,
          CONVERTED,
          NOT_CONVERTED,
          NOT_DECOMPRESSED);

  void called(FunctionResult result, long nanos) {
    if (!(result instanceof FunctionResult.Failed failed
        && failed.cause() == FunctionResult.Cause.NO_ROOM)) {
      samples.add(CALL_SUCCESS, id, result instanceof FunctionResult.Returned ? 1 : 0);
      samples.add(CALL_DURATION, id, nanos / 1e6);
    }
  }

  void transformed(List<DataRecord> records) {
    samples.add(PROCESSED, id, records.size());
    samples.add(
        PROCESSED_BYTES, id, records.stream().mapToDouble(each -> each.data().length).sum());
  }

  /** Counts a batch whose objects are ready, and were made of so many records. */
  void formatted(Plan plan, long records, ErrorOutput errors) {
    if (plan.format() instanceof ParquetFormat) {
      long failed = errors.count(RecordFailure.Type.FORMAT_CONVERSION);
      samples.add(CONVERTED, id, (double) (records - failed));
      samples.add(NOT_CONVERTED, id, (double) failed);
    }
    if (plan.processors().decompresses()) {
      samples.add(NOT_DECOMPRESSED, id, (double) errors.count(RecordFailure.Type.DECOMPRESSION));
    }
  }
}
