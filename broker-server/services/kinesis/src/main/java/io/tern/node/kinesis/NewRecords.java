package io.tern.node.kinesis;

import com.google.protobuf.ByteString;
import io.tern.node.config.RandomIds;
import io.tern.node.config.WallClock;
import io.tern.node.streams.HashKey;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.NewRecord;
import io.tern.node.streams.StreamLimits;
import io.tern.proto.kinesis.PutRecordsRequestEntry;
import io.tern.protocols.TernException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The records of PutRecord or PutRecords, before they are checked against their stream.
 *
 * @param isBatch whether the request is PutRecords
 * @param after its SequenceNumberForOrdering; empty if it has none
 */
record NewRecords(
    List<PutRecordsRequestEntry> entries, boolean isBatch, String after, boolean isDryRun) {

  /** Whether the stream's settings allow every record. */
  boolean suits(KinesisStream stream) {
    for (PutRecordsRequestEntry entry : entries) {
      if (isTooLarge(entry, stream) || lacksKey(entry, stream)) {
        return false;
      }
    }
    return true;
  }

  /**
   * The records with their hash keys.
   *
   * @throws TernException if one of them is invalid, or after a successful dry run
   */
  List<NewRecord> checked(KinesisStream stream, WallClock clock) {
    // Any earlier record of this client is committed, so this one gets a higher number anyway.
    if (!after.isEmpty() && !SequenceNumber.canPrecede(after, stream, clock.wallMillis())) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "ExclusiveMinimumSequenceNumber %s used in PutRecord on stream %s is invalid."
              .formatted(after, stream.name().underAccount()));
    }
    long bytes = 0;
    for (PutRecordsRequestEntry entry : entries) {
      bytes += bytes(entry);
    }
    if (bytes > StreamLimits.CALL_BYTES) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "Records size exceeds " + (StreamLimits.CALL_BYTES >> 20) + " MB limit");
    }
    HashKey forAll = stream.definition().getAutoDistribution() ? randomHash() : null;
    MessageDigest md5 = md5();
    List<NewRecord> records = new ArrayList<>(entries.size());
    for (PutRecordsRequestEntry entry : entries) {
      check(entry, records.size(), stream);
      ByteString key = entry.getPartitionKeyBytes();
      records.add(new NewRecord(key, entry.getData(), forAll != null ? forAll : hash(entry, md5)));
    }
    if (isDryRun) {
      throw new TernException(KinesisError.DRY_RUN);
    }
    return records;
  }

  private void check(PutRecordsRequestEntry entry, int place, KinesisStream stream) {
    if (lacksKey(entry, stream)) {
      throw invalid("Value null", place, "partitionKey", "not be null");
    }
    if (isTooLarge(entry, stream)) {
      int size = entry.getData().size();
      throw invalid(
          isBatch
              ? "Value"
              : "Value 'java.nio.HeapByteBuffer[pos=0 lim=" + size + " cap=" + size + "]'",
          place,
          "data",
          "have length less than or equal to " + maxBytes(stream));
    }
  }

  private TernException invalid(String value, int place, String member, String constraint) {
    return KinesisError.VALIDATION.with(
        "1 validation error detected: %s at '%s' failed to satisfy constraint: Member must %s"
            .formatted(
                value,
                isBatch ? "records." + (place + 1) + ".member." + member : member,
                constraint));
  }

  private static boolean lacksKey(PutRecordsRequestEntry entry, KinesisStream stream) {
    return entry.getPartitionKeyBytes().isEmpty() && !stream.definition().getAutoDistribution();
  }

  private boolean isTooLarge(PutRecordsRequestEntry entry, KinesisStream stream) {
    return bytes(entry) > maxBytes(stream);
  }

  private static int maxBytes(KinesisStream stream) {
    return stream.definition().getMaxRecordKib() * 1_024;
  }

  /** A single record may have the largest data and a key beside it. */
  private long bytes(PutRecordsRequestEntry entry) {
    return (long) entry.getData().size() + (isBatch ? entry.getPartitionKeyBytes().size() : 0);
  }

  private static HashKey hash(PutRecordsRequestEntry entry, MessageDigest md5) {
    String explicit = entry.getExplicitHashKey();
    if (explicit.isEmpty()) {
      return HashKey.of(ByteBuffer.wrap(md5.digest(entry.getPartitionKeyBytes().toByteArray())));
    }
    BigInteger number = new BigInteger(explicit);
    if (number.compareTo(HashKey.COUNT) >= 0) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "Invalid ExplicitHashKey. ExplicitHashKey must be in the range: [0, 2^128-1]. Specified"
              + " value was "
              + explicit);
    }
    return HashKey.of(number);
  }

  /** With automatic distribution a whole request goes to one shard, which costs least. */
  private static HashKey randomHash() {
    UUID random = RandomIds.next();
    return new HashKey(random.getMostSignificantBits(), random.getLeastSignificantBits());
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("MD5 is not available in this JVM", impossible);
    }
  }
}
