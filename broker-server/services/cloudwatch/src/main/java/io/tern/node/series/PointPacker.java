package io.tern.node.series;

import io.tern.node.metricstore.MetricLimits;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.PointWrite;
import java.util.function.Consumer;

/** Packs points into commands of a limited size. */
final class PointPacker {
  private final MetricCommand.Builder next;
  private final Consumer<MetricCommand> receiver;
  private int bytes;

  PointPacker(String account, Consumer<MetricCommand> receiver) {
    this.next = MetricCommand.newBuilder().setAccount(account);
    this.receiver = receiver;
  }

  void add(PointWrite point) {
    next.addPoints(point);
    bytes += point.getSerializedSize();
    if (bytes >= MetricLimits.COMMAND_BYTES) {
      flush();
    }
  }

  void flush() {
    if (bytes > 0) {
      receiver.accept(next.build());
    }
    next.clearPoints();
    bytes = 0;
  }
}
