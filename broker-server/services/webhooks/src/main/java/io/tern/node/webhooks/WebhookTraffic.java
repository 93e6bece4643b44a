package io.tern.node.webhooks;

import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.proto.traffic.TrafficReport;
import io.tern.proto.traffic.TrafficTotals;
import io.tern.proto.webhooks.WebhookStats;
import io.tern.state.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts the requests that this node answers. Every few seconds it reports all its counts to the
 * catalogue's leader, which keeps the last report of each node in memory and adds them up.
 */
final class WebhookTraffic implements LeaderComponent {
  private static final WebhookStats NOTHING = WebhookStats.getDefaultInstance();

  /** Webhooks that reject requests get the series, so that an alert can name them. */
  private static final long WEIGHT_OF_REJECTIONS = 1L << 50;

  private final NodeContext node;
  private final WebhookDirectory directory;
  private final ResourceMeters meters;
  private final LeaderCall<TrafficReport, TrafficTotals> call =
      LeaderCall.of(
          "webhook-traffic",
          Codec.of(TrafficReport.parser()),
          Codec.of(TrafficTotals.parser()),
          (_, report, _) -> CompletableFuture.completedFuture(answer(report)));

  private final Map<Long, WebhookStats> counted = new ConcurrentHashMap<>();
  private final Map<String, TrafficReport> reports = new ConcurrentHashMap<>();

  /** The counts at the last reading. Only the thread of the readings uses it. */
  private Map<Long, WebhookStats> metered = Map.of();

  WebhookTraffic(NodeContext node, WebhookDirectory directory) {
    this.node = node;
    this.directory = directory;
    this.meters =
        node.metrics().resources(List.of("account", "webhook"), WebhookLimits.METERED_WEBHOOKS);
  }

  void sent(WebhookDefinition webhook) {
    count(webhook, WebhookStats.newBuilder().setMessages(1).setLastAcceptedMillis(nowMillis()));
  }

  void ignored(WebhookDefinition webhook) {
    count(webhook, WebhookStats.newBuilder().setIgnored(1));
  }

  void rejected(WebhookDefinition webhook, String reason) {
    count(
        webhook,
        WebhookStats.newBuilder()
            .setRejected(1)
            .setLastError(
                reason.substring(0, Math.min(reason.length(), WebhookLimits.ERROR_CHARACTERS)))
            .setLastErrorMillis(nowMillis()));
  }

  void unauthorized(WebhookDefinition webhook) {
    count(
        webhook,
        WebhookStats.newBuilder().setUnauthorized(1).setLastUnauthorizedMillis(nowMillis()));
  }

  private void count(WebhookDefinition webhook, WebhookStats.Builder more) {
    counted.merge(webhook.id(), more.build(), WebhookTraffic::sum);
  }

  private long nowMillis() {
    return node.clock().wallMillis();
  }

  private static WebhookStats sum(WebhookStats one, WebhookStats other) {
    WebhookStats laterError = one.getLastErrorMillis() > other.getLastErrorMillis() ? one : other;
    return laterError.toBuilder()
        .setMessages(one.getMessages() + other.getMessages())
        .setIgnored(one.getIgnored() + other.getIgnored())
        .setRejected(one.getRejected() + other.getRejected())
        .setUnauthorized(one.getUnauthorized() + other.getUnauthorized())
        .setLastAcceptedMillis(Math.max(one.getLastAcceptedMillis(), other.getLastAcceptedMillis()))
        .setLastUnauthorizedMillis(
            Math.max(one.getLastUnauthorizedMillis(), other.getLastUnauthorizedMillis()))
        .build();
  }

  /** Reports, and gets the totals of these webhooks by id; none if the leader does not answer. */
  CompletableFuture<Map<Long, WebhookStats>> totals(List<WebhookDefinition> wanted) {
    // Without webhooks the leader may be of a release that does not know the call.
    if (wanted.isEmpty() && counted.isEmpty()) {
      return CompletableFuture.completedFuture(Map.of());
    }
    TrafficReport report =
        TrafficReport.newBuilder()
            .setNode(node.config().nodeId())
            .putAllCounted(Map.copyOf(counted))
            .addAllWanted(wanted.stream().map(WebhookDefinition::id).toList())
            .build();
    return node.router()
        .ask(PartitionId.CATALOGUE, call, report)
        .orTimeout(WebhookLimits.STATS_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(TrafficTotals::getTotalsMap)
        .exceptionally(_ -> Map.of());
  }

  private TrafficTotals answer(TrafficReport report) {
    reports.put(report.getNode(), report);
    TrafficTotals.Builder totals = TrafficTotals.newBuilder();
    for (long id : report.getWantedList()) {
      totals.putTotals(
          id,
          reports.values().stream()
              .map(each -> each.getCountedOrDefault(id, NOTHING))
              .reduce(NOTHING, WebhookTraffic::sum));
    }
    return totals.build();
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      reports.clear();
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(call);
  }

  @Override
  public void read() {
    // Before the list, so that a webhook that is created meanwhile keeps its counts.
    Map<Long, WebhookStats> now = Map.copyOf(counted);
    List<WebhookDefinition> all = directory.all();
    List<Long> ids = all.stream().map(WebhookDefinition::id).toList();
    now.keySet().stream().filter(id -> !ids.contains(id)).forEach(counted::remove);
    meters.show(all.stream().map(webhook -> reading(webhook, now)).toList());
    metered = now;
    var _ = totals(List.of());
  }

  private Reading reading(WebhookDefinition webhook, Map<Long, WebhookStats> all) {
    WebhookStats now = all.getOrDefault(webhook.id(), NOTHING);
    WebhookStats before = metered.getOrDefault(webhook.id(), NOTHING);
    return new Reading(
        List.of(webhook.name().account(), webhook.name().name()),
        now.getMessages() + (now.getRejected() > 0 ? WEIGHT_OF_REJECTIONS : 0),
        List.of(
            WebhookMetric.MESSAGES.count(now.getMessages() - before.getMessages()),
            WebhookMetric.IGNORED.count(now.getIgnored() - before.getIgnored()),
            WebhookMetric.REJECTED.count(now.getRejected() - before.getRejected()),
            WebhookMetric.UNAUTHORIZED.count(now.getUnauthorized() - before.getUnauthorized())));
  }
}
