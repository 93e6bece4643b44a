package io.tern.node.mappings;

import com.google.protobuf.ByteString;
import io.tern.node.streams.KplAggregate;
import io.tern.node.streams.StoredRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a function gets as one record: a record of a stream, or a part of a KPL aggregate.
 *
 * @param record a part has the number and arrival of its aggregate, and its own key and data
 * @param part its index in the aggregate, or 0
 */
record UserRecord(StoredRecord record, int part) {
  /** Orders the user records of a shard. */
  record Place(long number, int part) {
    boolean isBefore(Place other) {
      return number == other.number ? part < other.part : number < other.number;
    }
  }

  /** The parts of an aggregate; empty for any other record. */
  static List<UserRecord> unpack(StoredRecord aggregate) {
    Map<String, ByteString> keys = new HashMap<>();
    List<UserRecord> parts = new ArrayList<>();
    for (KplAggregate.Part part : KplAggregate.parts(aggregate.data())) {
      ByteString key = keys.computeIfAbsent(part.key(), ByteString::copyFromUtf8);
      parts.add(
          new UserRecord(
              new StoredRecord(
                  aggregate.number(),
                  aggregate.arrivalMillis(),
                  aggregate.clockMillis(),
                  key,
                  part.data()),
              parts.size()));
    }
    return parts;
  }

  Place place() {
    return new Place(record.number(), part);
  }
}
