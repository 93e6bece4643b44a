package io.tern.node.kinesis;

import io.tern.node.api.OperationHandlers;
import io.tern.proto.kinesis.ListChannelsRequest;
import io.tern.proto.kinesis.ListChannelsResult;
import io.tern.proto.kinesis.ListQueuesRequest;
import io.tern.proto.kinesis.ListQueuesResult;
import java.util.concurrent.CompletableFuture;

/** ListQueues and ListChannels, which tools call to take inventory. Tern has neither kind. */
final class EmptyLists {
  private EmptyLists() {}

  static void addTo(OperationHandlers handlers) {
    handlers.add(
        "ListQueues",
        ListQueuesRequest.class,
        (_, _) -> CompletableFuture.completedFuture(ListQueuesResult.getDefaultInstance()));
    handlers.add(
        "ListChannels",
        ListChannelsRequest.class,
        (_, _) -> CompletableFuture.completedFuture(ListChannelsResult.getDefaultInstance()));
  }
}
