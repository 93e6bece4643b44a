package io.tern.node.accounts;

import io.tern.node.api.AnsweredCalls;
import io.tern.node.config.RandomIds;
import io.tern.node.service.NodeContext;
import io.tern.proto.accounts.BatchId;
import io.tern.proto.accounts.CallBatch;
import io.tern.proto.accounts.CallCounts;
import io.tern.state.FeatureLevel;
import io.tern.state.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Adds the calls that this node has answered to the cluster's counters, one batch at a time. */
final class CallReporter {
  private final NodeContext node;
  private final AnsweredCalls answered;
  private final BatchId.Builder id;
  private @Nullable CallBatch unconfirmed;
  private CompletableFuture<?> sending = CompletableFuture.completedFuture(null);

  CallReporter(NodeContext node, AnsweredCalls answered) {
    this.node = node;
    this.answered = answered;
    this.id =
        BatchId.newBuilder()
            .setNode(node.config().nodeId())
            .setRun(RandomIds.next().getLeastSignificantBits());
  }

  /** Ends when the batch that is under way, or else a new one, is stored or has failed. */
  synchronized CompletableFuture<?> send() {
    if (sending.isDone() && FeatureLevel.ACCOUNTS.in(node.mirror().cluster().logic())) {
      CallBatch batch = unconfirmed == null ? next() : unconfirmed;
      unconfirmed = batch;
      if (batch != null) {
        sending =
            node.router()
                .send(CallsMachine.HOME, CallsMachine.STORAGE.command(batch))
                .handleAsync((reply, _) -> answered(reply), Thread::startVirtualThread);
      }
    }
    return sending;
  }

  /** Also sends what was counted while an earlier batch was under way. */
  CompletableFuture<?> flush() {
    return send().thenCompose(_ -> send());
  }

  private @Nullable CallBatch next() {
    List<CallCounts> counts = answered.drain();
    return counts.isEmpty()
        ? null
        : CallBatch.newBuilder()
            .setId(id.setNumber(id.getNumber() + 1))
            .addAllCounts(counts)
            .build();
  }

  private synchronized boolean answered(@Nullable Reply reply) {
    boolean isStored = reply instanceof Reply.ServiceReply;
    if (isStored) {
      unconfirmed = null;
    }
    return isStored;
  }
}
