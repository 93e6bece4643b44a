package io.tern.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tern.node.access.TestAccess;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.partition.LeaderCache;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.peers.PeerClient;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.Recorder;
import io.tern.node.sqs.SqsApi;
import io.tern.proto.sns.CreateTopicRequest;
import io.tern.proto.sns.CreateTopicResult;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.state.Bytes;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

/** The API promises no more and no less than what there is a handler for. */
class OperationHandlersTest {

  @Test
  void everyOperationHasAHandler() {
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      WallClock clock = WallClock.system();
      PeerClient peers = new PeerClient(clock);
      CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
      LeaderCache leaders =
          new LeaderCache("n1", partition -> Optional.empty(), mirror::placement, peers);
      PartitionRouter router = new PartitionRouter("n1", leaders, peers, timer, clock);
      QueueDirectory directory =
          new QueueDirectory(
              mirror,
              () -> CompletableFuture.completedFuture(null),
              new TernConfig.Identity("000000000000", "us-east-1", "", false));

      QueueRouter queues =
          new QueueRouter(
              router, mirror, () -> CompletableFuture.completedFuture(null), timer, Recorder.OFF);
      RequestAuthorizer authorizer =
          TestAccess.open(new TernConfig.Identity("000000000000", "us-east-1", "", false))
              .authorizer(directory);
      OperationHandlers table =
          SqsApi.of(
                  router,
                  queues,
                  directory,
                  authorizer,
                  new ResourceSamples(),
                  new MemoryShare(1 << 20),
                  Bytes.of(new byte[32]),
                  false,
                  false)
              .table();

      assertThat(table.operations())
          .containsExactlyInAnyOrderElementsOf(
              OperationTable.sqs().operations().stream().map(Operation::key).toList())
          .hasSize(23);
    }
  }

  @Test
  void onlyLongRequestsAreHandledByThePool() {
    try (ExecutorService pool =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name("pool").factory())) {
      OperationHandlers table = new OperationHandlers(OperationTable.SNS);
      table.add(
          "CreateTopic",
          CreateTopicRequest.class,
          (_, _) ->
              CompletableFuture.completedFuture(
                  CreateTopicResult.newBuilder()
                      .setTopicArn(Thread.currentThread().getName())
                      .build()));
      OperationHandlers beside = table.aside(100, pool);

      assertThat(madeBy(beside, "x".repeat(90))).isEqualTo(Thread.currentThread().getName());
      assertThat(madeBy(beside, "x".repeat(101))).isEqualTo("pool");
    }
  }

  private static String madeBy(OperationHandlers table, String name) {
    Caller caller = TestCaller.signed();
    Operation create = Objects.requireNonNull(OperationTable.sns().byAction("CreateTopic"));
    Message request = CreateTopicRequest.newBuilder().setName(name).build();
    return ((CreateTopicResult) table.handle(create, caller, request).join()).getTopicArn();
  }
}
