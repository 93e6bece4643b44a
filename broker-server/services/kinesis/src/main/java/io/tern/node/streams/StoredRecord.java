package io.tern.node.streams;

import com.google.protobuf.ByteString;

/**
 * A record as it is read from a shard.
 *
 * @param number its place in the shard
 * @param key in UTF-8; empty if it has none
 */
public record StoredRecord(long number, long arrivalMillis, ByteString key, ByteString data) {}
