package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.metricmath.Queries;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.series.CollectionSwitch;
import io.tern.node.series.Collector;
import io.tern.node.series.HomeCall;
import io.tern.node.series.MetricReader;
import io.tern.node.series.MetricWriter;
import io.tern.node.series.OwnSeries;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ScanPool;
import io.tern.node.timers.Timers;
import io.tern.proto.cloudwatch.GetMetricDataRequest;
import io.tern.proto.cloudwatch.GetMetricDataResult;
import io.tern.proto.cloudwatch.GetMetricStatisticsRequest;
import io.tern.proto.cloudwatch.GetMetricStatisticsResult;
import io.tern.proto.cloudwatch.ListMetricsRequest;
import io.tern.proto.cloudwatch.ListMetricsResult;
import io.tern.proto.cloudwatch.PutMetricDataRequest;
import io.tern.proto.cloudwatch.PutMetricDataResult;
import io.tern.proto.metrics.ForwardedRequest;
import io.tern.proto.metrics.PointWrite;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The operations on metrics. */
final class MetricApi implements LeaderComponent {
  private final NodeContext node;
  private final Collector collector;
  private final Timers timers;
  private final OwnSeries own;
  private final CollectionSwitch collection;
  private final MetricWriter writer;
  private final HomeCall<GetMetricDataRequest, GetMetricDataResult> data;
  private final HomeCall<GetMetricStatisticsRequest, GetMetricStatisticsResult> statistics;
  private final HomeCall<ListMetricsRequest, ListMetricsResult> list;

  MetricApi(
      MetricReader.Factory readers,
      CollectionSwitch collection,
      MetricWriter writer,
      ScanPool threads) {
    this.node = readers.node();
    this.collector = readers.collector();
    this.timers = readers.timers();
    this.own = readers.own();
    this.collection = collection;
    this.writer = writer;
    MetricReads reads = new MetricReads(readers);
    data =
        new HomeCall<>(
            "metrics.data",
            GetMetricDataRequest.parser(),
            GetMetricDataResult.parser(),
            threads,
            reads::data);
    statistics =
        new HomeCall<>(
            "metrics.statistics",
            GetMetricStatisticsRequest.parser(),
            GetMetricStatisticsResult.parser(),
            threads,
            reads::statistics);
    list =
        new HomeCall<>(
            "metrics.list",
            ListMetricsRequest.parser(),
            ListMetricsResult.parser(),
            threads,
            reads::list);
  }

  void addTo(OperationHandlers table) {
    table.add(
        "PutMetricData",
        PutMetricDataRequest.class,
        (caller, request) ->
            caller
                .bringHome(
                    CompletableFuture.completedFuture(request)
                        .thenComposeAsync(_ -> put(caller, request), Thread::startVirtualThread))
                .thenApply(_ -> PutMetricDataResult.getDefaultInstance()));
    table.add(
        "GetMetricData",
        GetMetricDataRequest.class,
        (caller, request) -> forward(caller, data, request));
    table.add(
        "GetMetricStatistics",
        GetMetricStatisticsRequest.class,
        (caller, request) -> forward(caller, statistics, request));
    table.add(
        "ListMetrics",
        ListMetricsRequest.class,
        (caller, request) -> forward(caller, list, request));
  }

  private CompletableFuture<Void> put(Caller caller, PutMetricDataRequest request) {
    List<PointWrite> points =
        MetricData.points(
            caller.region(), request, timers.nowMillis(), node.clock().real().wallMillis());
    if (own.isExclusive(request.getNamespace())) {
      writer.ignore(points.size(), "only Tern writes to the namespace " + request.getNamespace());
      return CompletableFuture.completedFuture(null);
    }
    if (request.getMetricDataCount() + request.getEntityMetricDataCount() == 0) {
      writer.ignore(1, "a request had no data");
    }
    return writer.put(caller.account(), points);
  }

  private <Q extends Message, A extends Message> CompletableFuture<A> forward(
      Caller caller, HomeCall<Q, A> call, Q request) {
    if (request.getSerializedSize() > Limits.MESSAGE_BYTES) {
      throw Queries.invalid("The request is larger than 1 MiB.");
    }
    return caller.bringHome(
        collection
            .turnOn(caller)
            .thenCompose(_ ->
                call.ask(
                    node.router(),
                    ForwardedRequest.newBuilder()
                        .setRegion(caller.region())
                        .setAccount(caller.account()),
                    request)));
  }

  @Override
  public void join(LeaderTerm term) {}

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(collector.call(), data.call(), statistics.call(), list.call());
  }
}
