package io.tern.node.tables;

import io.tern.node.items.ItemMachine;
import io.tern.node.metrics.Metric;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Gives the leader of the items its {@link Sequencer}, and reports the metrics of tables there. */
public final class TableComponent implements LeaderComponent {

  private static final Metric ITEMS =
      new Metric("dynamodb_items", "Items in a lease table, as reported by their leader");
  private static final Metric BYTES =
      new Metric(
          "dynamodb_stored_bytes", "Bytes of a lease table that count towards the size limits");
  private static final Metric EXPIRED =
      new Metric(
          "dynamodb_expired_items",
          "Items that this node deleted at the end of their time to live");

  private final NodeContext node;
  private final TableDirectory directory;
  private final ResourceMeters meters;
  private final AtomicLong expiredItems = new AtomicLong();

  public TableComponent(NodeContext node, TableDirectory directory) {
    this.node = node;
    this.directory = directory;
    this.meters =
        node.metrics().resources(List.of("region", "account", "table"), TableLimits.METERED_TABLES);
    node.metrics().counter(EXPIRED, expiredItems, AtomicLong::doubleValue);
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().equals(ItemMachine.PARTITION)) {
      term.add(new Sequencer(node, directory, term, expiredItems));
    }
  }

  /** See {@link Sequencer#reset}. */
  public void reset() {
    node.router()
        .term(ItemMachine.PARTITION)
        .ifPresent(term -> term.leaderTask(Sequencer.class).reset());
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(TableCall.CALL);
  }

  @Override
  public void read() {
    meters.show(
        node.router()
            .term(ItemMachine.PARTITION)
            .map(term -> term.leaderTask(Sequencer.class).usage())
            .map(usage -> directory.all().stream().map(table -> reading(table, usage)).toList())
            .orElse(List.of()));
  }

  private static Reading reading(Table table, Map<Long, Sequencer.Usage> all) {
    Sequencer.Usage usage = all.getOrDefault(table.id(), new Sequencer.Usage(0, 0));
    TableName name = table.name();
    return new Reading(
        List.of(name.region(), name.account(), name.name()),
        usage.heldBytes(),
        List.of(ITEMS.sum(usage.items()), BYTES.sum(usage.heldBytes())));
  }
}
