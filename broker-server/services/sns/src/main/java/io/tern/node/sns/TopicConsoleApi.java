package io.tern.node.sns;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.delivery.Deliveries;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.topics.TopicMatcher;
import io.tern.proto.console.QueueFigures;
import io.tern.protocols.OperationTable;
import io.tern.state.Bytes;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.TopologyLimits;
import io.tern.topics.envelope.SubscriptionArns;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The operations of the service Console that are about topics, put together. */
public final class TopicConsoleApi {

  /** Gives the figures of queues as far as the caller may know them; waits for no silent node. */
  @FunctionalInterface
  public interface QueueCounting {
    CompletableFuture<Map<QueueName, QueueFigures>> of(
        Caller caller, Collection<QueueDefinition> queues);
  }

  /**
   * What the operations need of the node.
   *
   * @param barrier ends when the mirror has all that was acknowledged before
   * @param pool does all their work, so that neither event loops nor publishers wait for it
   */
  public record Ports(
      PartitionRouter router,
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      RequestAuthorizer authorizer,
      TopicMatcher matcher,
      Deliveries deliveries,
      QueueCounting queues,
      Executor pool,
      WallClock clock) {

    /** Ends when the mirror is up to date, or soon: people look most when there is no leader. */
    CompletableFuture<?> nearlyUpToDate() {
      return barrier
          .get()
          .handle((_, _) -> true)
          .completeOnTimeout(false, TopologyLimits.PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private TopicConsoleApi() {}

  /** The table of operations. */
  public static OperationHandlers table(Ports ports, Bytes sealingKey) {
    TopicDirectory directory =
        new TopicDirectory(ports.mirror(), ports.barrier(), new SubscriptionArns(sealingKey));
    StoredFilters filters = new StoredFilters();
    Function<Caller, VisibleTopics> sights =
        caller -> new VisibleTopics(caller, ports.authorizer(), directory, filters, ports.clock());
    OperationHandlers table = new OperationHandlers(OperationTable.TERN);
    new TopicStatsApi(ports, directory, sights).addTo(table);
    new TestPublishApi(ports, directory, sights).addTo(table);
    new TopologyApi(ports, directory, sights).addTo(table);
    new RecipientApi(ports, directory).addTo(table);
    new TopicControlApi(ports, directory).addTo(table);
    return table;
  }
}
