package io.tern.node.processing;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.node.jq.Json;
import io.tern.node.processing.DataRecord.Origin;
import io.tern.node.streams.KplAggregate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Splits a record that consists of several: those of the KPL, of JSON, or with a delimiter. */
public final class Aggregates {

  private Aggregates() {}

  /** The user records of a KPL aggregate. Anything else, also a damaged one, stays one record. */
  public static List<DataRecord> ofKpl(DataRecord record) {
    Origin origin = record.origin();
    if (origin == null) {
      return List.of(record);
    }
    List<DataRecord> parts = new ArrayList<>();
    for (KplAggregate.Part part :
        KplAggregate.parts(UnsafeByteOperations.unsafeWrap(record.data()))) {
      Origin own = new Origin(origin.shardId(), part.key(), origin.sequenceNumber(), parts.size());
      parts.add(record.part(parts.size(), part.data().toByteArray(), own));
    }
    return parts.isEmpty() ? List.of(record) : parts;
  }

  /** JSON objects that follow each other, each with its original bytes. */
  static List<byte[]> ofJson(byte[] data) throws IOException {
    List<byte[]> parts = new ArrayList<>();
    try (JsonParser parser = Json.parser(data)) {
      while (parser.nextToken() != null) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
          throw new IOException("The record is not a sequence of JSON objects.");
        }
        int start = (int) parser.currentTokenLocation().getByteOffset();
        int end = (int) parser.skipChildren().currentLocation().getByteOffset();
        parts.add(Arrays.copyOfRange(data, start, end));
        requireFew(parts.size());
      }
    }
    return parts;
  }

  /** What stands between the delimiters, unless it is empty. */
  static List<byte[]> delimited(byte[] data, byte[] delimiter) throws IOException {
    List<byte[]> parts = new ArrayList<>();
    int start = 0;
    int at = 0;
    while (at <= data.length) {
      int after = Math.min(data.length, at + delimiter.length);
      if (at < data.length && !Arrays.equals(data, at, after, delimiter, 0, delimiter.length)) {
        at++;
        continue;
      }
      if (at > start) {
        parts.add(Arrays.copyOfRange(data, start, at));
        requireFew(parts.size());
      }
      at += delimiter.length;
      start = at;
    }
    return parts;
  }

  private static void requireFew(int parts) throws IOException {
    if (parts > KplAggregate.MOST_PARTS) {
      throw new IOException(
          "The record consists of more than " + KplAggregate.MOST_PARTS + " records.");
    }
  }
}
