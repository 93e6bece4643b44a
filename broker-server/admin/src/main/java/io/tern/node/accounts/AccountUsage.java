package io.tern.node.accounts;

import com.google.protobuf.Empty;
import io.tern.disk.ServiceStorage;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.PeriodicTask;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.AlertRule;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Service;
import io.tern.proto.accounts.CallReport;
import io.tern.proto.console.AccountFigures;
import io.tern.protocols.OperationTable;
import io.tern.state.Bytes;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.StatsLimits;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the counters of the accounts' calls in the cluster, and shows each account's usage. */
public final class AccountUsage implements Service, LeaderComponent {
  private static final LeaderCall<Empty, CallReport> REPORT =
      LeaderCall.of(
          "accounts.calls",
          Codec.of(Empty.parser()),
          Codec.of(CallReport.parser()),
          (term, _, _) ->
              CompletableFuture.completedFuture(term.leaderTask(CallsTask.class).report()));

  private final NodeContext node;
  private final AccountTable table;
  private final ResourceMeters meters;
  private volatile @Nullable CallReporter reporter;

  public AccountUsage(
      NodeContext node,
      Supplier<Map<String, Long>> queueBytes,
      Supplier<Map<String, Long>> streamBytes) {
    this.node = node;
    this.table =
        new AccountTable(node.mirror(), node.directory().ownAccount(), queueBytes, streamBytes);
    this.meters =
        node.metrics().resources(List.of("account_name", "account"), AccessLimits.METERED_ACCOUNTS);
  }

  /** The counters of all nodes; empty if their leader does not answer in time. */
  public CompletableFuture<Optional<CallReport>> counters() {
    return flush()
        .thenCompose(_ -> node.router().ask(CallsMachine.HOME, REPORT, Empty.getDefaultInstance()))
        .orTimeout(StatsLimits.COUNTS_MILLIS, TimeUnit.MILLISECONDS)
        .handle((report, _) -> Optional.ofNullable(report));
  }

  /** See {@link AccountTable#with}. */
  public NavigableMap<String, AccountFigures.Builder> accounts(CallReport calls) {
    return table.with(calls);
  }

  /** Stores what this node has counted. It never fails, and gives up after a moment. */
  public CompletableFuture<?> flush() {
    CallReporter known = reporter;
    return known == null
        ? CompletableFuture.completedFuture(null)
        : known
            .flush()
            .orTimeout(StatsLimits.COUNTS_MILLIS, TimeUnit.MILLISECONDS)
            .exceptionally(_ -> null);
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(CallsMachine.STORAGE);
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(this);
  }

  @Override
  public List<AlertRule> alerts() {
    return AccountMetric.ALERTS;
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().equals(CallsMachine.HOME)) {
      term.add(new CallsTask(node.clock().real()));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(REPORT);
  }

  @Override
  public void read() {
    meters.show(
        node.router().term(CallsMachine.HOME).stream()
            .flatMap(term -> accounts(term.leaderTask(CallsTask.class).report()).values().stream())
            .map(AccountMetric::reading)
            .toList());
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    CallReporter started = new CallReporter(node, authorizer.answered());
    reporter = started;
    PeriodicTask.start(
        node.timer(),
        "counting the calls of accounts",
        AccessLimits.USAGE_MILLIS,
        () -> {
          var _ = started.send();
        });
    return new OperationHandlers(OperationTable.TERN);
  }
}
