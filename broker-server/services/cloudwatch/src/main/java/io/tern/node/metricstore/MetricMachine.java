package io.tern.node.metricstore;

import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceStorage;
import io.tern.proto.metrics.MetricChange;
import io.tern.proto.metrics.MetricCommand;
import io.tern.proto.metrics.MetricReply;
import io.tern.proto.metrics.PointWrite;
import io.tern.proto.metrics.StoredSize;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import io.tern.state.service.ServiceUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Admits points within the limits, and expires them. It keeps only sizes: the points are rows. */
public final class MetricMachine
    implements ServiceMachine<MetricCommand, MetricChange, MetricReply, MetricChange> {
  /** CloudWatch is service 10. */
  public static final ServiceStorage<MetricCommand, MetricChange, MetricReply, MetricChange>
      STORAGE =
          new ServiceStorage<>(
              10, FeatureLevel.METRICS, _ -> new MetricMachine(), new MetricCodec());

  /** All metrics, and the states of all alarms, are in this partition. */
  public static final PartitionId HOME = new PartitionId(1);

  /** The account under which Tern's own metrics are stored. */
  public static final String OWN = "";

  private static final long HOUR_MILLIS = 1_000 * MetricKeys.HOUR_SECONDS;
  private static final long KEY_BYTES = 40;
  private static final long ENTRY_BYTES = 128;

  private final TreeMap<String, Account> accounts = new TreeMap<>();
  private long entries;
  private long bytes;
  private long sweptMillis;

  private record Account(Sizes hours, Sizes series) {
    Account() {
      this(new Sizes(), new Sizes());
    }

    int entries() {
      return hours.byKey.size() + series.byKey.size();
    }
  }

  private static final class Sizes {
    final TreeMap<Long, StoredSize> byKey = new TreeMap<>();
    long total;

    StoredSize get(long key) {
      return byKey.getOrDefault(key, StoredSize.getDefaultInstance());
    }

    void put(StoredSize next) {
      total += next.getSize() - get(next.getKey()).getSize();
      byKey.compute(next.getKey(), (_, _) -> next.getSize() == 0 ? null : next);
    }

    List<StoredSize> expired(long nowMillis) {
      return byKey.values().stream()
          .filter(each -> nowMillis - each.getWrittenMillis() > MetricLimits.RETENTION_MILLIS)
          .map(each -> size(each.getKey(), 0, 0))
          .toList();
    }
  }

  /** One command's points, as far as they fit. */
  private final class Draft {
    final MetricChange.Builder change;
    final Account stored;
    final Account written = new Account();
    final long nowMillis;
    final long factor;
    long seriesSize;

    Draft(String account, long nowMillis, boolean isWatched) {
      this.factor = isWatched ? MetricLimits.WATCHED_FACTOR : 1;
      this.change = MetricChange.newBuilder().setAccount(account);
      this.stored = accounts.getOrDefault(account, new Account());
      this.nowMillis = nowMillis;
      this.seriesSize = stored.series().total;
    }

    void add(PointWrite point) {
      long hour = point.getSeconds() / MetricKeys.HOUR_SECONDS;
      long hourBytes =
          Math.max(stored.hours().get(hour).getSize(), written.hours().get(hour).getSize());
      PointWrite.Builder kept = point.toBuilder().clearIndex();
      if (point.hasIndex()) {
        long id = point.getSeries().getId();
        StoredSize known = written.series().byKey.getOrDefault(id, stored.series().get(id));
        long size = Math.ceilDiv(point.getIndex().getSerializedSize(), 1_024);
        long added = size - known.getSize();
        if (hourBytes >= factor * MetricLimits.ACCOUNT_HOUR_BYTES
            || bytes >= factor * MetricLimits.CLUSTER_BYTES
            || (added > 0 && seriesSize + added > factor * MetricLimits.ACCOUNT_SERIES)
            || entries >= (added > 0 ? factor : factor + 1) * MetricLimits.CLUSTER_ENTRIES) {
          return;
        }
        if (added > 0 || nowMillis - known.getWrittenMillis() >= HOUR_MILLIS) {
          seriesSize += added;
          written.series().put(size(id, size, nowMillis));
          kept.setIndex(point.getIndex());
        }
      }
      change.addPoints(kept);
      written
          .hours()
          .put(size(hour, hourBytes + KEY_BYTES + point.getRow().getSerializedSize(), nowMillis));
    }

    /** The newest two hours always stay, because alarms read them. */
    MetricChange finish() {
      change
          .addAllHours(written.hours().byKey.values())
          .addAllSeries(written.series().byKey.values());
      Sizes hours = stored.hours();
      long limit =
          change.getAccount().equals(OWN) ? MetricLimits.OWN_BYTES : MetricLimits.ACCOUNT_BYTES;
      if (hours.total > limit && hours.byKey.size() > 2) {
        change.addHours(size(hours.byKey.firstKey(), 0, 0));
      }
      return change.build();
    }
  }

  @Override
  public ServiceDecision<MetricCommand, MetricChange, MetricReply> decide(
      MetricCommand command, ServiceContext context) {
    long nowMillis = context.retentionMillis();
    List<MetricChange> changes = new ArrayList<>();
    if (nowMillis - sweptMillis >= HOUR_MILLIS && entries > 0) {
      accounts.forEach((name, account) ->
          changes.add(
              MetricChange.newBuilder()
                  .setAccount(name)
                  .setSweptMillis(nowMillis)
                  .addAllHours(account.hours().expired(nowMillis))
                  .addAllSeries(account.series().expired(nowMillis))
                  .build()));
    }
    Draft draft =
        new Draft(
            command.getAccount(),
            nowMillis,
            command.getWatched() && context.rules().prefersWatchedSeries());
    command.getPointsList().forEach(draft::add);
    if (command.getPointsCount() > 0) {
      changes.add(draft.finish());
    }
    if (command.getClear() && entries > 0) {
      changes.add(MetricChange.newBuilder().setClear(true).build());
    }
    return new ServiceDecision<>(
        MetricReply.newBuilder()
            .setDropped(command.getPointsCount() - draft.change.getPointsCount())
            .build(),
        ServiceUpdate.of(changes));
  }

  private static StoredSize size(long key, long size, long writtenMillis) {
    return StoredSize.newBuilder()
        .setKey(key)
        .setSize(size)
        .setWrittenMillis(writtenMillis)
        .build();
  }

  @Override
  public void evolve(MetricChange change) {
    if (change.getClear()) {
      accounts.clear();
      entries = 0;
      bytes = 0;
    }
    sweptMillis = Math.max(sweptMillis, change.getSweptMillis());
    Account account = accounts.computeIfAbsent(change.getAccount(), _ -> new Account());
    entries -= account.entries();
    bytes -= account.hours().total;
    change.getHoursList().forEach(account.hours()::put);
    change.getSeriesList().forEach(account.series()::put);
    entries += account.entries();
    bytes += account.hours().total;
    if (account.entries() == 0) {
      accounts.remove(change.getAccount());
    }
  }

  @Override
  public long hash(MetricChange change) {
    return MessageCodec.hash(change);
  }

  @Override
  public long heldBytes() {
    return ENTRY_BYTES * (entries + 2L * accounts.size());
  }

  /** An estimate of the bytes of all points. */
  public long storedBytes() {
    return bytes;
  }

  @Override
  public List<MetricChange> image() {
    List<MetricChange> parts = new ArrayList<>();
    parts.add(MetricChange.newBuilder().setSweptMillis(sweptMillis).build());
    accounts.forEach((name, account) ->
        parts.add(
            MetricChange.newBuilder()
                .setAccount(name)
                .addAllHours(account.hours().byKey.values())
                .addAllSeries(account.series().byKey.values())
                .build()));
    return parts;
  }

  @Override
  public void load(MetricChange part) {
    evolve(part);
  }
}
