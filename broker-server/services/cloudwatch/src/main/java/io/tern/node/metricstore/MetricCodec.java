package io.tern.node.metricstore;

import static io.tern.node.metricstore.MetricKeys.HOUR_SECONDS;

import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.proto.metrics.MetricChange;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.MetricReply;
import io.tern.proto.metrics.PointWrite;
import io.tern.proto.metrics.StoredSize;
import io.tern.state.Bytes;
import java.util.List;
import java.util.stream.LongStream;

/** The bytes of the metric store in the log, in checkpoints and in rows. */
final class MetricCodec
    extends MessageCodec<MetricCommand, MetricChange, MetricReply, MetricChange> {
  MetricCodec() {
    super(MetricCommand.parser(), MetricReply.parser(), MetricChange.parser());
  }

  @Override
  public void writeRows(MetricChange change, ServiceRows.Writer rows) {
    String account = change.getAccount();
    if (change.getClear()) {
      rows.deleteRange(Bytes.EMPTY, Bytes.EMPTY);
    }
    for (PointWrite point : change.getPointsList()) {
      long seconds = point.getSeconds();
      rows.put(
          MetricKeys.point(
              account,
              seconds / HOUR_SECONDS,
              point.getSeries(),
              seconds % HOUR_SECONDS,
              point.getWriter()),
          Bytes.of(point.getRow().toByteArray()));
      if (point.hasIndex()) {
        rows.put(
            MetricKeys.index(account, point.getSeries().getId()),
            Bytes.of(point.getIndex().toByteArray()));
      }
    }
    removed(change.getHoursList())
        .forEach(hour ->
            rows.deleteRange(MetricKeys.hour(account, hour), MetricKeys.hour(account, hour + 1)));
    removed(change.getSeriesList())
        .forEach(series -> rows.delete(MetricKeys.index(account, series)));
  }

  private static LongStream removed(List<StoredSize> sizes) {
    return sizes.stream().filter(each -> each.getSize() == 0).mapToLong(StoredSize::getKey);
  }

  @Override
  public boolean onlyFreesSpace(MetricCommand command) {
    return command.getPointsCount() == 0;
  }
}
