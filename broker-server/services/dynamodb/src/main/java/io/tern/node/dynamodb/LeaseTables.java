package io.tern.node.dynamodb;

import io.tern.node.service.NodeContext;
import io.tern.node.tables.Table;
import io.tern.node.tables.TableCall;
import io.tern.node.tables.TableDirectory;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.ScanRequest;
import io.tern.proto.dynamodb.UpdateItemRequest;
import io.tern.proto.dynamodb.WriteItemResult;
import io.tern.proto.tables.TableAnswer;
import io.tern.proto.tables.TableQuestion;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Lease tables for other parts of the node. It checks no permissions. */
public final class LeaseTables {
  private final TableDirectory directory;
  private final NodeContext node;

  public LeaseTables(NodeContext node) {
    this.directory = new TableDirectory(node);
    this.node = node;
  }

  /** The tables of all accounts and regions, as this node's mirror has them. */
  public List<Table> all() {
    return directory.all();
  }

  /**
   * Passes these attributes of every item to the reader, and holds one page at a time. Each page is
   * read at one moment.
   */
  public CompletableFuture<Void> scan(
      Table table,
      List<String> attributes,
      Consumer<Map<String, AttributeValue>> reader,
      Executor home) {
    return scan(table, ScanRequest.newBuilder().addAllAttributesToGet(attributes), reader, home);
  }

  private CompletableFuture<Void> scan(
      Table table,
      ScanRequest.Builder request,
      Consumer<Map<String, AttributeValue>> reader,
      Executor home) {
    return ask(table, TableQuestion.newBuilder().setScan(request), home)
        .thenApply(TableAnswer::getPage)
        .thenApply(page -> {
          page.getItems().getValuesList().forEach(item -> reader.accept(item.getValuesMap()));
          return page.getLastEvaluatedKeyMap();
        })
        .thenCompose(last ->
            last.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : scan(table, request.putAllExclusiveStartKey(last), reader, home));
  }

  /** UpdateItem, with the errors of {@link DynamoError}. The request's table name is ignored. */
  public CompletableFuture<WriteItemResult> update(
      Table table, UpdateItemRequest request, Executor home) {
    return ask(table, TableQuestion.newBuilder().setUpdate(request), home)
        .thenApply(TableAnswer::getWritten);
  }

  private CompletableFuture<TableAnswer> ask(
      Table table, TableQuestion.Builder request, Executor home) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(_ -> TableCall.of(request).on(List.of(table)).send(node, home));
  }
}
