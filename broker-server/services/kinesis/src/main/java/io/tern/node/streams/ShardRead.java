package io.tern.node.streams;

import io.tern.disk.MessageReader;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.ShardReader;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;

/** A read of a shard as a question to its leader, which may hold it until there are records. */
record ShardRead(ReadRequest request) implements LeaderCall.Waiting<ShardRead> {
  static final LeaderCall<ShardRead, ReadResult> CALL =
      LeaderCall.of(
          "kinesis.read",
          Codec.of(ReadRequest.parser()).map(ShardRead::new, ShardRead::request),
          Codec.of(ReadResult.parser()),
          (term, read, enough) -> term.leaderTask(ShardLeader.class).read(read.request(), enough));

  @Override
  public long waitMillis() {
    return request.getWaitMillis();
  }

  @Override
  public ShardRead waiting(long millis) {
    return millis == waitMillis()
        ? this
        : new ShardRead(request.toBuilder().setWaitMillis(millis).build());
  }

  /** Reads from a replica. It blocks. */
  ReadResult from(MessageReader replica) {
    return new ShardReader(
            ShardMachine.STORAGE.rows(replica),
            new ShardKey(request.getStream(), request.getShard()))
        .read(request);
  }
}
