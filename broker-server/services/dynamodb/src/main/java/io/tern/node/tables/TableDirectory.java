package io.tern.node.tables;

import io.tern.node.api.Caller;
import io.tern.node.expressions.DynamoError;
import io.tern.node.items.ItemMachine;
import io.tern.node.service.Definition;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.proto.dynamodb.DescribeTableRequest;
import io.tern.proto.tables.TableDefinition;
import io.tern.proto.tables.TableQuestion;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The definitions of tables. The leader of a deleted table's items deletes them soon after. */
public final class TableDirectory extends Definitions<Table> {
  private static final Storage STORAGE =
      new Storage(
          ServiceDefinitions.prefix(ItemMachine.STORAGE.number()),
          "this table",
          new Quota(
              TableLimits.TABLES,
              false,
              DynamoError.LIMIT_EXCEEDED,
              "Subscriber limit exceeded: There is a limit of %d tables per subscriber"));

  private final NodeContext node;

  public TableDirectory(NodeContext node) {
    super(node, STORAGE, TableDirectory::parse);
    this.node = node;
  }

  /** Edits a table, after the leader of its items has confirmed that new indexes fit. */
  public CompletableFuture<Table> change(
      Caller caller, TableName name, Consumer<TableDefinition.Builder> change) {
    return edit(
        caller,
        name,
        table -> {
          TableDefinition.Builder next = table.definition().toBuilder();
          change.accept(next);
          Table changed = new Table(next.build());
          return checkIndexes(table, changed, caller.home()).thenApply(_ -> changed);
        });
  }

  private CompletableFuture<?> checkIndexes(Table current, Table proposed, Executor home) {
    return current.indexSchemas().containsAll(proposed.indexSchemas())
        ? CompletableFuture.completedFuture(null)
        : TableCall.of(
                TableQuestion.newBuilder()
                    .setDescribe(DescribeTableRequest.getDefaultInstance())
                    .setCheckIndexes(true))
            .on(List.of(proposed))
            .send(node, home);
  }

  static Table parse(ResourceDefinition resource) {
    return new Table(Definition.parse(TableDefinition.parser(), resource));
  }
}
