package io.tern.node.dynamodb;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.expressions.DynamoError;
import io.tern.node.service.NodeContext;
import io.tern.node.tables.Table;
import io.tern.node.tables.TableCall;
import io.tern.node.tables.TableDirectory;
import io.tern.node.tables.TableName;
import io.tern.proto.dynamodb.DeleteItemRequest;
import io.tern.proto.dynamodb.GetItemRequest;
import io.tern.proto.dynamodb.PutItemRequest;
import io.tern.proto.dynamodb.QueryRequest;
import io.tern.proto.dynamodb.ScanRequest;
import io.tern.proto.dynamodb.TransactWriteItem;
import io.tern.proto.dynamodb.TransactWriteItemsRequest;
import io.tern.proto.dynamodb.UpdateItemRequest;
import io.tern.proto.tables.TableAnswer;
import io.tern.proto.tables.TableQuestion;
import io.tern.protocols.TernException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The operations on items. Each finds its tables here, and runs at the leader of the items. */
record ItemApi(NodeContext node, TableDirectory directory) {

  void addTo(OperationHandlers handlers) {
    handlers.add(
        "GetItem",
        GetItemRequest.class,
        (caller, request) ->
            ask(caller, request.getTableName(), question().setGet(request))
                .thenApply(TableAnswer::getItem));
    handlers.add(
        "PutItem",
        PutItemRequest.class,
        (caller, request) ->
            ask(caller, request.getTableName(), question().setPut(request))
                .thenApply(TableAnswer::getWritten));
    handlers.add(
        "UpdateItem",
        UpdateItemRequest.class,
        (caller, request) ->
            ask(caller, request.getTableName(), question().setUpdate(request))
                .thenApply(TableAnswer::getWritten));
    handlers.add(
        "DeleteItem",
        DeleteItemRequest.class,
        (caller, request) ->
            ask(caller, request.getTableName(), question().setDelete(request))
                .thenApply(TableAnswer::getWritten));
    handlers.add(
        "Query",
        QueryRequest.class,
        (caller, request) ->
            ask(caller, request.getTableName(), question().setQuery(request))
                .thenApply(TableAnswer::getPage));
    handlers.add(
        "Scan",
        ScanRequest.class,
        (caller, request) ->
            ask(caller, request.getTableName(), question().setScan(request))
                .thenApply(TableAnswer::getPage));
    handlers.add(
        "TransactWriteItems",
        TransactWriteItemsRequest.class,
        (caller, request) ->
            ask(
                    caller,
                    request.getTransactItemsList().stream().map(ItemApi::tableOf).toList(),
                    question().setTransaction(request))
                .thenApply(TableAnswer::getTransaction));
  }

  /** The table that an action of a transaction names. */
  static String tableOf(TransactWriteItem item) {
    if (item.hasPut()) {
      return item.getPut().getTableName();
    }
    if (item.hasUpdate()) {
      return item.getUpdate().getTableName();
    }
    return item.hasDelete()
        ? item.getDelete().getTableName()
        : item.getConditionCheck().getTableName();
  }

  private static TableQuestion.Builder question() {
    return TableQuestion.newBuilder();
  }

  private CompletableFuture<TableAnswer> ask(
      Caller caller, String table, TableQuestion.Builder request) {
    return ask(caller, List.of(table), request);
  }

  /** Waits for the mirror, or a write could go to a deleted table whose name is in use again. */
  private CompletableFuture<TableAnswer> ask(
      Caller caller, List<String> tables, TableQuestion.Builder request) {
    TableCall call = TableCall.of(request);
    List<TableName> names = tables.stream().map(table -> TableName.of(caller, table)).toList();
    return directory
        .upToDate(caller.home())
        .thenCompose(
            _ -> call.on(names.stream().map(this::find).toList()).send(node, caller.home()));
  }

  private Table find(TableName name) {
    return directory.known(name).orElseThrow(() -> new TernException(DynamoError.NOT_FOUND));
  }
}
