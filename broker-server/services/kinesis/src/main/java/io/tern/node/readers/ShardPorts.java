package io.tern.node.readers;

import io.tern.node.api.Failures;
import io.tern.node.api.Replies;
import io.tern.node.config.WallClock;
import io.tern.node.memory.MemoryShare;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.ShardReader;
import io.tern.node.shards.Shards;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.RecordReader;
import io.tern.node.streams.ShardLeader;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.PositionKey;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.StreamState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;

/** Connects the lane of one reader and shard to the cluster, during one term. */
record ShardPorts(StreamReaders readers, LeaderTerm term, Reader reader, PositionKey key)
    implements LanePorts {
  /** Records are decrypted and unpacked there, away from the threads of Raft and of clients. */
  private static final Executor HOME = Thread::startVirtualThread;

  @Override
  public WallClock clock() {
    return readers.streams().node().clock();
  }

  @Override
  public MemoryShare memory() {
    return readers.streams().node().memory().connectors();
  }

  @Override
  public RecordPage read(Position from, RecordReader.Amount amount) throws InterruptedException {
    KinesisStream stream = stream();
    RecordPage page =
        await(readers.streams().reader().read(stream, shard(stream), from, amount, HOME));
    // A later leader may have answered, which has delivered and deleted a part of the batch.
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return page;
  }

  @Override
  public long horizonMillis() {
    return term.leaderTask(ShardLeader.class).horizonMillis(key.getStream());
  }

  @Override
  public long retentionMillis() {
    StreamState state = term.leaderTask(ShardLeader.class).streams().get(key.getStream());
    return state == null ? Long.MAX_VALUE : Shards.retentionMillis(state);
  }

  @Override
  public long clockMillis() {
    return term.leaderTask(ShardLeader.class).clockMillis();
  }

  @Override
  public long recordsBetween(long from, long to) throws InterruptedException {
    ShardKey shard = new ShardKey(key.getStream(), key.getShard());
    return await(
        readers
            .streams()
            .node()
            .scans()
            .read(() ->
                new ShardReader(ShardMachine.STORAGE.rows(term.rows()), shard)
                    .recordsBetween(from, to)));
  }

  /** A parent that is no longer listed has expired. */
  @Override
  public boolean areParentsFinished() throws InterruptedException {
    KinesisStream stream = stream();
    for (int index : shard(stream).getParentsList()) {
      Optional<ShardDefinition> parent = stream.shard(index);
      if (parent.isPresent()
          && Starts.in(reader, stream, index).isPresent()
          && !await(readers.position(parent.get(), key.toBuilder().setShard(index).build()))
              .getFinished()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public ReaderPosition save(ReaderPosition position) throws InterruptedException {
    PositionCommand command = PositionCommand.newBuilder().setSave(position).build();
    return readers
        .storage()
        .reply(await(term.submit(readers.storage().command(command))), Replies::unexpected);
  }

  @Override
  public void count(ReaderStats counts) {
    readers.count(key.getReader(), counts);
  }

  private KinesisStream stream() {
    return readers
        .streams()
        .directory()
        .known(reader.stream())
        .filter(stream -> stream.id() == key.getStream())
        .orElseThrow(reader.stream()::notFound);
  }

  private ShardDefinition shard(KinesisStream stream) {
    return stream.shard(key.getShard()).orElseThrow(reader.stream()::notFound);
  }

  private static <T> T await(CompletableFuture<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException failed) {
      throw Failures.told(failed.getCause() == null ? failed : failed.getCause());
    }
  }
}
