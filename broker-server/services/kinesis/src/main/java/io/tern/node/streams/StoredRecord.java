package io.tern.node.streams;

import com.google.protobuf.ByteString;

/**
 * A record as it is read from a shard.
 *
 * @param number its place in the shard
 * @param clockMillis its arrival by the retention clock of its partition, which decides its age
 * @param key in UTF-8; empty if it has none
 */
public record StoredRecord(
    long number, long arrivalMillis, long clockMillis, ByteString key, ByteString data) {}
