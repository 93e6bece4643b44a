package io.tern.node.accounts;

import com.google.protobuf.Empty;
import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceStorage;
import io.tern.proto.accounts.BatchId;
import io.tern.proto.accounts.CallBatch;
import io.tern.proto.accounts.CallCounts;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.limits.AccessLimits;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Adds up the calls of each account. A batch that a node sends twice counts once. */
public final class CallsMachine implements ServiceMachine<CallBatch, CallBatch, Empty, CallBatch> {
  public static final ServiceStorage<CallBatch, CallBatch, Empty, CallBatch> STORAGE =
      new ServiceStorage<>(
          16,
          FeatureLevel.ACCOUNTS,
          _ -> new CallsMachine(AccessLimits.COUNTED_ACCOUNTS),
          new Codec());

  /** Every cluster has this partition. */
  static final PartitionId HOME = new PartitionId(1);

  private static final int ENTRY_BYTES = 200;

  private static final class Codec extends MessageCodec<CallBatch, CallBatch, Empty, CallBatch> {
    Codec() {
      super(CallBatch.parser(), Empty.parser(), CallBatch.parser());
    }

    /** The counters are bounded, and must go on while disks or memory are full. */
    @Override
    public boolean onlyFreesSpace(CallBatch command) {
      return true;
    }
  }

  private final int capacity;

  /** Both begin with the entry that has been unchanged for longest. */
  private final SequencedMap<String, CallCounts> totals = new LinkedHashMap<>();

  private final SequencedMap<String, BatchId> lastOfNodes = new LinkedHashMap<>();

  CallsMachine(int capacity) {
    this.capacity = capacity;
  }

  Collection<CallCounts> totals() {
    return totals.values();
  }

  @Override
  public ServiceDecision<CallBatch, CallBatch, Empty> decide(
      CallBatch batch, ServiceContext context) {
    return ServiceDecision.of(Empty.getDefaultInstance(), changes(batch));
  }

  List<CallBatch> changes(CallBatch batch) {
    BatchId id = batch.getId();
    BatchId last = lastOfNodes.get(id.getNode());
    if (last != null && last.getRun() == id.getRun() && last.getNumber() >= id.getNumber()) {
      return List.of();
    }
    CallBatch.Builder change = CallBatch.newBuilder().setId(id);
    for (CallCounts more : batch.getCountsList()) {
      CallCounts known = totals.getOrDefault(more.getAccount(), CallCounts.getDefaultInstance());
      change
          .addCountsBuilder()
          .setAccount(more.getAccount())
          .setRequests(known.getRequests() + more.getRequests())
          .setRequestBytes(known.getRequestBytes() + more.getRequestBytes())
          .setThrottled(known.getThrottled() + more.getThrottled())
          .setOverRate(known.getOverRate() + more.getOverRate());
    }
    return List.of(change.build());
  }

  @Override
  public void evolve(CallBatch change) {
    if (change.hasId()) {
      keep(lastOfNodes, change.getId().getNode(), change.getId());
    }
    change.getCountsList().forEach(total -> keep(totals, total.getAccount(), total));
  }

  private <V> void keep(SequencedMap<String, V> all, String key, V value) {
    all.putLast(key, value);
    if (all.size() > capacity) {
      all.pollFirstEntry();
    }
  }

  @Override
  public long hash(CallBatch change) {
    return MessageCodec.hash(change);
  }

  @Override
  public long heldBytes() {
    return (long) ENTRY_BYTES * (totals.size() + lastOfNodes.size());
  }

  @Override
  public List<CallBatch> image() {
    return Stream.concat(
            lastOfNodes.values().stream().map(id -> CallBatch.newBuilder().setId(id).build()),
            totals.values().stream().map(total -> CallBatch.newBuilder().addCounts(total).build()))
        .toList();
  }

  @Override
  public void load(CallBatch part) {
    evolve(part);
  }
}
