package io.tern.node.readers;

import io.tern.node.config.WallClock;
import io.tern.node.memory.MemoryShare;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.RecordReader;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.streams.Position;

/**
 * What a {@link Lane} needs of the cluster. Each method may fail with an unchecked exception, and
 * the lane then tries again.
 */
interface LanePorts {
  WallClock clock();

  MemoryShare memory();

  /** The unexpired records from a position on. */
  RecordPage read(Position from, RecordReader.Amount amount) throws InterruptedException;

  /** The retention period of the stream. */
  long retentionMillis();

  /** The retention clock. */
  long clockMillis();

  /** Records before this time of the retention clock have expired. */
  long horizonMillis();

  /** How many records the shard has or had from one number up to another. */
  long recordsBetween(long from, long to) throws InterruptedException;

  /** Whether the reader has finished the parents of the shard. */
  boolean areParentsFinished() throws InterruptedException;

  /** Tries to replace the position, and returns the one that is stored afterwards. */
  ReaderPosition save(ReaderPosition position) throws InterruptedException;

  /** Adds to the reader's counters on this node. */
  void count(ReaderStats counts);
}
