package io.tern.node.streams;

import io.tern.proto.streams.ShardDefinition;
import io.tern.protocols.TernException;

/** What became of one record that a client wanted to write. */
public sealed interface PutOutcome {
  /** The record is durable. */
  record Written(ShardDefinition shard, long number, long arrivalMillis) implements PutOutcome {}

  /** The record was refused, or it is unknown whether it was written. */
  record Failed(TernException error) implements PutOutcome {}
}
