package io.tern.node.processing;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One record on its way through the processors.
 *
 * @param id unique, and the same in every retry
 * @param source the place in the batch of the stream's record that it is, or is a part of
 * @param raw what the error output keeps if the record fails: its data before any processor
 * @param origin null unless it comes from a Kinesis stream
 * @param keys for dynamic partitioning, by {@code namespace:name}
 */
@SuppressWarnings("ArrayRecordComponent") // Records are never compared, and nobody changes them.
public record DataRecord(
    String id,
    int source,
    long arrivalMillis,
    byte[] data,
    byte[] raw,
    @Nullable Origin origin,
    Map<String, String> keys) {
  public static final String FROM_QUERY = "partitionKeyFromQuery";
  public static final String FROM_FUNCTION = "partitionKeyFromLambda";

  /** Where a record is in a Kinesis stream, as a function is told. */
  public record Origin(
      String shardId, String partitionKey, String sequenceNumber, long subsequenceNumber) {}

  public DataRecord(
      String id, int source, long arrivalMillis, byte[] data, @Nullable Origin origin) {
    this(id, source, arrivalMillis, data, data, origin, Map.of());
  }

  /** One of the records that this one consists of. */
  DataRecord part(int index, byte[] partData, @Nullable Origin partOrigin) {
    return new DataRecord(id + "." + index, source, arrivalMillis, partData, partOrigin);
  }

  DataRecord withData(byte[] processed) {
    return new DataRecord(id, source, arrivalMillis, processed, raw, origin, keys);
  }

  DataRecord withKeys(String namespace, Map<String, String> more) {
    Map<String, String> all = new HashMap<>(keys);
    more.forEach((name, value) -> all.put(namespace + ":" + name, value));
    return new DataRecord(id, source, arrivalMillis, data, raw, origin, all);
  }
}
