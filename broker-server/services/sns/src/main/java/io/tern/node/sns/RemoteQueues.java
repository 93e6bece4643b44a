package io.tern.node.sns;

import io.tern.node.api.Caller;
import io.tern.state.TopicName;
import java.util.concurrent.CompletableFuture;

/** Tells links that a queue is being subscribed, which may be the queue of a remote. */
@FunctionalInterface
public interface RemoteQueues {
  /** For a node without links. */
  RemoteQueues NONE = (_, _, _) -> CompletableFuture.allOf();

  /**
   * If a remote has the queue, completes when this node's mirror has the link to it. Otherwise
   * completes at once.
   */
  CompletableFuture<Void> link(Caller caller, TopicName topic, String queueArn);
}
