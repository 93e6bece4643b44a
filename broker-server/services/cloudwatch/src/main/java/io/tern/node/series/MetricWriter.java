package io.tern.node.series;

import io.tern.node.api.Replies;
import io.tern.node.metrics.Metric;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.service.LevelSender;
import io.tern.node.service.NodeContext;
import io.tern.proto.metrics.PointWrite;
import io.tern.state.Command;
import io.tern.state.Logic;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes to the metric store from any node, and counts what is dropped. */
public final class MetricWriter {
  private static final Logger LOG = LoggerFactory.getLogger(MetricWriter.class);
  private static final Metric DROPPED =
      new Metric(
          "cloudwatch_dropped_points",
          "Metric data that this node has accepted or collected and could not store");

  private final NodeContext node;
  private final AtomicLong dropped = new AtomicLong();
  private final ConnectorHealth drops;

  public MetricWriter(NodeContext node) {
    this.node = node;
    this.drops =
        new ConnectorHealth(
            node.clock(), reason -> LOG.warn("CloudWatch metric data is dropped: {}", reason));
    node.metrics().counter(DROPPED, dropped, AtomicLong::doubleValue);
  }

  /**
   * Completes when custom points are committed or dropped. It fails only if the partition has no
   * leader.
   */
  public CompletableFuture<Void> put(String account, List<PointWrite> points) {
    List<CompletableFuture<Void>> sent = new ArrayList<>();
    PointPacker packer =
        new PointPacker(
            account,
            command ->
                sent.add(
                    send(MetricMachine.STORAGE.command(command))
                        .thenAccept(reply -> {
                          if (reply instanceof Reply.Rejected rejected) {
                            drop(command.getPointsCount(), rejected.detail());
                          } else {
                            drop(
                                MetricMachine.STORAGE
                                    .reply(reply, Replies::unexpected)
                                    .getDropped(),
                                "the account "
                                    + account
                                    + ", or the cluster, has reached a limit on custom series or their bytes");
                          }
                        })));
    points.forEach(packer::add);
    packer.flush();
    return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new));
  }

  /** Blocks, and throws unless the command has been applied. */
  void commit(Command command) {
    var _ =
        MetricMachine.STORAGE.reply(
            send(command).orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS).join(),
            Replies::unexpected);
  }

  /** A new cluster reaches the level in a moment, but an upgrade may stay below it for days. */
  private CompletableFuture<Reply> send(Command command) {
    int level = node.mirror().cluster().logic();
    return level > 0 && !Logic.METRICS.in(level)
        ? CompletableFuture.completedFuture(Rejections.belowLevel(Logic.METRICS))
        : new LevelSender(Logic.METRICS, node.mirror(), node.router())
            .send(MetricMachine.HOME, command);
  }

  public void drop(long points, String reason) {
    if (points > 0) {
      dropped.addAndGet(points);
      warn(reason);
    }
  }

  /** Logs at most once a minute. */
  void warn(String reason) {
    drops.failed(reason);
  }
}
