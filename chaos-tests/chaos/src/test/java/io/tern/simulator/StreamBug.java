package io.tern.simulator;

import io.tern.node.shards.ShardMachine;
import io.tern.node.streams.HashKey;
import io.tern.node.streams.Lineage;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamDefinition;
import io.tern.proto.streams.StreamReply;
import io.tern.state.Command;
import io.tern.state.Reply;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/** Mistakes in the handling of streams, planted to prove that the checkers find them. */
enum StreamBug {
  NONE,

  /** Records that a closed shard has refused are acknowledged. */
  REFUSAL_ACKNOWLEDGED,

  /** A resharding does not close the parents in their partitions. */
  PARENTS_STAY_OPEN,

  /** A command without an answer is sent again. */
  COMMAND_RESENT,

  /** A partition that is behind is taken to have deleted the stream. */
  BEHIND_AS_DELETED,

  /** The upper child of a split begins one hash key too late. */
  SPLIT_LEAVES_GAP,

  /**
   * A follower decides that a shard has ended, by the catalogue and its own copy of the records.
   */
  END_READ_FROM_FOLLOWER;

  /** Higher than any number that a simulation reaches. */
  private static final long INVENTED_NUMBER = 1_000_000;

  Command alter(Command command) {
    if (this != PARENTS_STAY_OPEN || !(command instanceof Command.ServiceCommand own)) {
      return command;
    }
    StreamCommand.Builder altered =
        ShardMachine.STORAGE.codec().decodeCommand(own.command()).toBuilder();
    if (altered.hasSync()) {
      List<Integer> all = IntStream.range(0, altered.getSync().getNextShard()).boxed().toList();
      altered.getSyncBuilder().clearOpenShards().addAllOpenShards(all);
    }
    return ShardMachine.STORAGE.command(altered.build());
  }

  Reply alter(Reply reply) {
    if (!(reply instanceof Reply.ServiceReply own)) {
      return reply;
    }
    StreamReply.Builder altered = ShardMachine.STORAGE.codec().decodeReply(own.reply()).toBuilder();
    if (this == BEHIND_AS_DELETED && altered.getStatus() == StreamReply.Status.BEHIND) {
      altered.setStatus(StreamReply.Status.DELETED);
    }
    int refused = altered.getFirstNumbersList().indexOf(0L);
    if (this == REFUSAL_ACKNOWLEDGED && refused >= 0) {
      altered.setFirstNumbers(refused, INVENTED_NUMBER);
    }
    return new Reply.ServiceReply(
        own.service(), ShardMachine.STORAGE.codec().encodeReply(altered.build()));
  }

  void alter(StreamDefinition.Builder plan) {
    if (this == SPLIT_LEAVES_GAP && plan.getPlannedShardsCount() > 1) {
      ShardDefinition.Builder upper = plan.getPlannedShardsBuilder(1);
      upper.setFirstHash(HashKey.of(Lineage.first(upper.build()).add(BigInteger.ONE)).bytes());
    }
  }
}
