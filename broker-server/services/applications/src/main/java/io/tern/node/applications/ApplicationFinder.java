package io.tern.node.applications;

import io.tern.node.dynamodb.LeaseTables;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.Streams;
import io.tern.node.tables.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Finds the applications in lease tables, and their streams in the same account and region. */
record ApplicationFinder(Streams streams, LeaseTables tables) {

  /**
   * An application, and a stream that it reads.
   *
   * @param isCertain false if it may just as well be reading another
   */
  record Match(Application application, long stream, boolean isCertain) {}

  /** The tables whose key is that of KCL or of Spring. This reads only memory. */
  List<Table> checkpointTables() {
    return tables.all().stream()
        .filter(table -> LeaseItems.isCheckpointKey(table.hashKey()))
        .toList();
  }

  /** The same for each of these tables. Those that cannot be read now are left out. */
  CompletableFuture<Map<Table, List<Match>>> inAvailable(List<Table> some, Executor home) {
    return InTurn.available(
        some, table -> table.partition().number(), table -> in(table, home), home);
  }

  CompletableFuture<List<Match>> in(Table table, Executor home) {
    String account = table.name().account();
    List<KinesisStream> candidates =
        streams.directory().list(table.name().region(), account, "", StreamLimits.ACCOUNT_SHARDS);
    List<Match> matches = new ArrayList<>();
    if (candidates.isEmpty()) {
      return CompletableFuture.completedFuture(matches);
    }
    StreamMatcher matcher = new StreamMatcher(streams);
    LeaseItems leases = new LeaseItems(account, table.name().name(), table.hashKey());
    return tables
        .scan(table, LeaseItems.ATTRIBUTES, leases::add, home)
        .thenCompose(_ ->
            InTurn.all(
                leases.applications(),
                application ->
                    matcher
                        .match(table, application, candidates, home)
                        .thenAccept(found ->
                            found.forEach(stream ->
                                matches.add(
                                    new Match(application, stream.id(), found.size() == 1))))))
        .thenApply(_ -> matches);
  }
}
