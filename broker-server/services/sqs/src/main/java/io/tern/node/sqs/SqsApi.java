package io.tern.node.sqs;

import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.queues.QueueRouter;
import io.tern.node.service.TargetRedrive;
import io.tern.protocols.MessageDigests;
import io.tern.protocols.OperationTable;
import io.tern.state.Bytes;

/**
 * All of SQS that this node answers, put together.
 *
 * @param table the operations
 * @param producing what streams of producers need
 * @param consuming what streams of consumers need
 * @param peeking what those need who only look
 * @param polls the receives that wait
 */
public record SqsApi(
    OperationHandlers table,
    Producing producing,
    Consuming consuming,
    Peeking peeking,
    GuardedPolls polls) {

  /** Makes everything over routing and directory. */
  public static SqsApi of(
      PartitionRouter router,
      QueueRouter queues,
      QueueDirectory directory,
      RequestAuthorizer authorizer,
      ResourceSamples samples,
      MemoryShare memory,
      Bytes sealingKey,
      boolean relaxed,
      boolean isTestMode) {
    MessageDigests digests = new MessageDigests();
    ReceiptHandles receipts = new ReceiptHandles(sealingKey);
    NewMessages outgoing = new NewMessages(digests, directory.keyring(), samples);
    Settling settling = new Settling(receipts);
    CatalogueEdits catalogue =
        new CatalogueEdits(router, directory.mirror(), _ -> {}, "the policy of the queue");
    MessageContents contents = new MessageContents(digests, receipts, directory.keyring());
    OperationHandlers table = new OperationHandlers(OperationTable.SQS);
    new QueueApi(queues, directory, catalogue, authorizer.policyChecks(), relaxed, isTestMode)
        .addTo(table);
    new QueueListApi(directory).addTo(table);
    new TagApi(directory, catalogue).addTo(table);
    new PermissionApi(directory, catalogue, authorizer.policyChecks()).addTo(table);
    new MoveTaskApi(queues, directory).addTo(table);
    GuardedPolls polls = new GuardedPolls(queues, directory, authorizer);
    new MessageApi(
            queues,
            polls,
            new LargeReceives(queues, memory),
            directory,
            contents,
            outgoing,
            settling)
        .addTo(table);
    new BatchApi(queues, directory, outgoing, settling).addTo(table);
    return new SqsApi(
        table,
        new Producing(queues, directory, outgoing, authorizer),
        new Consuming(queues, directory, contents, authorizer),
        new Peeking(queues, directory, contents),
        polls);
  }

  /** Adds the console's operations on messages to its table. */
  public void addBrowsingTo(
      OperationHandlers console,
      QueueRouter queues,
      QueueDirectory directory,
      RequestAuthorizer authorizer,
      TargetRedrive targets) {
    BrowseApi browsing = new BrowseApi(queues, directory, peeking);
    browsing.addTo(console);
    TakeOutApi takeOuts = new TakeOutApi(queues, directory, authorizer, browsing, targets);
    takeOuts.addTo(console);
    new MoveMatchesApi(new MoveTasks(queues), directory, authorizer, takeOuts).addTo(console);
  }
}
