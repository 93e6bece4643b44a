package io.tern.node.streams;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.TierConfig;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.Metric;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.outbound.AwsAccess;
import io.tern.node.outbound.Bucket;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.node.shards.Shards;
import io.tern.proto.streams.ShardState;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's parts of tiered storage, wired together. Without a bucket it starts no thread. */
public final class Tiering implements LeaderComponent {
  private static final Logger LOG = LoggerFactory.getLogger(Tiering.class);

  private final NodeContext node;
  private final @Nullable TierConfig config;
  private final @Nullable TierStore store;
  private final TierReader reader;

  /** Each led partition has at most one round waiting here. */
  private final Executor rounds =
      Executors.newFixedThreadPool(
          TierLimits.ROUNDS, Thread.ofPlatform().daemon().name("tier-", 0).factory());

  private boolean warnedOfNoBucket;
  private boolean warnedOfInherited;

  /**
   * Sends nothing yet, so a node starts while its bucket is down.
   *
   * @throws IllegalArgumentException if the credentials or certificates cannot be read
   */
  Tiering(NodeContext node) {
    this.node = node;
    this.config = node.config().streams().tier();
    this.store = config == null ? null : new TierStore(bucket(config));
    this.reader = new TierReader(store, node.clock(), HeapBudget.ofThisNode().heapBytes());
  }

  private static Bucket bucket(TierConfig config) {
    try {
      AwsAccess access =
          new AwsAccess(
              "--tier",
              config.region(),
              config.credentialsFile(),
              config.authorities(),
              System.getenv());
      CredentialsSource credentials =
          access
              .credentials(WallClock.system())
              .orElseThrow(() -> new IOException("--tier-bucket needs " + access.choices()));
      return new Bucket(config.url(), credentials, TierLimits.REQUEST_TIMEOUT, access.tls());
    } catch (IOException unusable) {
      throw new IllegalArgumentException(unusable.getMessage(), unusable);
    }
  }

  TierReader reader() {
    return reader;
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(TierLeader.markersCall(node));
  }

  @Override
  public void join(LeaderTerm term) {
    if (store != null && config != null && !term.partition().isCatalogue()) {
      term.add(new TierLeader(node, term, store, config, rounds));
    }
  }

  public void registerMetrics(NodeMetrics metrics) {
    metrics.gauge(TierMetric.FAILING, () -> isFailing() ? 1 : 0);
    metrics.gauge(TierMetric.STORED_BYTES, () -> sum(ShardState::getUploadedBytes));
    metrics.gauge(TierMetric.PENDING_BYTES, () -> store == null ? 0 : sum(Shards::pendingBytes));
    metrics.gauge(TierMetric.INHERITED_BYTES, () -> sum(ShardState::getInheritedBytes));
    count(metrics, TierMetric.UPLOADED_BYTES, bucket -> bucket.uploadedBytes);
    count(metrics, TierMetric.DOWNLOADED_BYTES, bucket -> bucket.downloadedBytes);
    count(metrics, TierMetric.DELETED_OBJECTS, bucket -> bucket.deletedObjects);
  }

  private void count(NodeMetrics metrics, Metric name, Function<TierStore, LongAdder> counter) {
    metrics.counter(
        name, this, self -> self.store == null ? 0 : counter.apply(self.store).doubleValue());
  }

  @Override
  public void read() {
    if (!warnedOfNoBucket && lacksBucket()) {
      warnedOfNoBucket = true;
      LOG.warn("streams have records in tiered storage, but this node has no --tier-bucket");
    }
    if (!warnedOfInherited && sum(ShardState::getInheritedBytes) > 0) {
      warnedOfInherited = true;
      LOG.warn(
          "restored streams read tiered records from objects of the original cluster: do not"
              + " delete these objects, and do not let that cluster delete them");
    }
  }

  private boolean isFailing() {
    return reader.isFailing()
        || lacksBucket()
        || (store != null && led().anyMatch(term -> term.leaderTask(TierLeader.class).isFailing()));
  }

  private boolean lacksBucket() {
    return store == null && sum(ShardState::getUploadedBytes) > 0;
  }

  private long sum(ToLongFunction<ShardState> bytes) {
    return led()
        .flatMap(term -> term.leaderTask(ShardLeader.class).shards().values().stream())
        .mapToLong(bytes)
        .sum();
  }

  private Stream<LeaderTerm> led() {
    return node.router().leading().stream().filter(term -> !term.partition().isCatalogue());
  }
}
