package io.tern.node.streams;

import com.google.protobuf.ByteString;

/**
 * A record that a client wants to write.
 *
 * @param key in UTF-8; empty if it has none
 * @param hash decides its shard
 */
public record NewRecord(ByteString key, ByteString data, HashKey hash) {}
