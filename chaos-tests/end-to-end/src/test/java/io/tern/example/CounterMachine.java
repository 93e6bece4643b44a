package io.tern.example;

import io.tern.state.Listing;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The rules of counters: pure, and the same on every replica. An empty reply means "too many". */
final class CounterMachine
    implements ServiceMachine<
        CounterMachine.Add, CounterMachine.Counted, OptionalLong, CounterMachine.Counted> {
  /** Counters in the cluster. Few, so that a test reaches the limit. */
  static final int COUNTERS = 3;

  static final int ARN_CHARACTERS = 256;

  /** The command. A service with several makes them a sealed interface. */
  record Add(String arn, long amount) {}

  /** The change, and also one part of the image. */
  record Counted(String arn, long total) {}

  private final TreeMap<String, Long> totals = new TreeMap<>();

  @Override
  public ServiceDecision<Add, Counted, OptionalLong> decide(Add add, ServiceContext context) {
    if (totals.size() == COUNTERS && !totals.containsKey(add.arn())) {
      return ServiceDecision.of(OptionalLong.empty());
    }
    long total = totals.getOrDefault(add.arn(), 0L) + add.amount();
    return ServiceDecision.of(OptionalLong.of(total), List.of(new Counted(add.arn(), total)));
  }

  @Override
  public void evolve(Counted change) {
    totals.put(change.arn(), change.total());
  }

  @Override
  public long hash(Counted change) {
    return 31L * change.arn().hashCode() + change.total();
  }

  @Override
  public long heldBytes() {
    return 2L * ARN_CHARACTERS * totals.size();
  }

  @Override
  public List<Counted> image() {
    return Listing.of(totals.entrySet(), each -> new Counted(each.getKey(), each.getValue()));
  }

  @Override
  public void load(Counted part) {
    evolve(part);
  }
}
