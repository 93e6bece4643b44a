package io.tern.node.tables;

import com.google.protobuf.ByteString;
import io.tern.node.api.Failures;
import io.tern.node.expressions.DynamoError;
import io.tern.node.items.ItemCodec;
import io.tern.node.items.ItemMachine;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.service.NodeContext;
import io.tern.proto.dynamodb.ErrorBody;
import io.tern.proto.tables.TableAnswer;
import io.tern.proto.tables.TableFailure;
import io.tern.proto.tables.TableQuestion;
import io.tern.protocols.TernException;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A request on its way to the leader of the items. Only a leader on another node parses it again.
 */
public final class TableCall {
  /**
   * The answer is a {@link TableAnswer}. It stays encoded while it waits, which takes far less
   * memory.
   */
  static final LeaderCall<TableCall, ByteString> CALL =
      LeaderCall.of(
          "dynamodb.items",
          new Codec<>(call -> call.question().toByteString(), TableCall::parse),
          new Codec<>(bytes -> bytes, bytes -> bytes),
          (term, call, _) -> term.leaderTask(Sequencer.class).submit(call));

  private final TableQuestion request;
  private final ItemOperation operation;
  private final List<Table> tables;

  private TableCall(TableQuestion request, ItemOperation operation, List<Table> tables) {
    this.request = request;
    this.operation = operation;
    this.tables = tables;
  }

  /**
   * Parses a request. DynamoDB, too, does so before it looks for the table.
   *
   * @throws TernException if it is invalid for every table
   */
  public static TableCall of(TableQuestion.Builder request) {
    TableQuestion built = request.build();
    return new TableCall(built, ItemOperation.of(built), List.of());
  }

  private static TableCall parse(ByteString bytes) {
    TableQuestion question = ItemCodec.parse(TableQuestion.parser(), bytes);
    return of(question.toBuilder().clearTables())
        .on(question.getTablesList().stream().map(Table::new).toList());
  }

  /** The same request for these tables: one for each action of a transaction, else one. */
  public TableCall on(List<Table> tables) {
    return new TableCall(request, operation, tables);
  }

  private TableQuestion question() {
    TableQuestion.Builder question = request.toBuilder();
    tables.forEach(table -> question.addTables(table.definition().toBuilder().clearTags()));
    return question.build();
  }

  List<Table> tables() {
    return tables;
  }

  /**
   * Asks the leader, once there is memory for the answer. The future completes on that executor.
   */
  public CompletableFuture<TableAnswer> send(NodeContext node, Executor home) {
    long bytes = operation.answerBytes();
    return bytes == 0
        ? ask(node.router(), home)
        : node.memory()
            .tables()
            .run(
                "table " + tables.getFirst().id(),
                "answers",
                bytes,
                home,
                () -> ask(node.router(), home));
  }

  private CompletableFuture<TableAnswer> ask(PartitionRouter router, Executor home) {
    return router
        .ask(ItemMachine.PARTITION, CALL, this)
        .whenCompleteAsync((_, _) -> {}, home)
        .thenApply(encoded -> {
          TableAnswer answer = ItemCodec.parse(TableAnswer.parser(), encoded);
          if (answer.hasFailure()) {
            throw error(answer.getFailure());
          }
          return answer;
        });
  }

  /** Runs it at the leader. A request that fails leaves the store as it was. */
  TableAnswer run(ItemStore store, long wallMillis) {
    int writes = store.pendingWrites();
    long bytes = store.pendingBytes();
    try {
      TableAnswer answer = operation.run(tables, store, wallMillis);
      if (store.pendingBytes() - bytes > TableLimits.WRITTEN_BYTES) {
        throw DynamoError.invalid("One request cannot write more than 1 MiB of items in Tern");
      }
      return answer;
    } catch (TernException refusal) {
      store.rollBack(writes);
      return answer(refusal);
    } catch (RuntimeException fault) {
      store.rollBack(writes);
      return answer(Failures.told(fault));
    }
  }

  /** An error as it travels between nodes. */
  static TableAnswer answer(TernException error) {
    TableFailure.Builder failure = TableFailure.newBuilder().setMessage(error.detail());
    if (error.code() instanceof DynamoError own) {
      failure.setOwn(own.name());
    } else {
      failure.setCommon(((ErrorCode) error.code()).name());
    }
    if (error.members() instanceof ErrorBody members) {
      failure.setMembers(members);
    }
    return TableAnswer.newBuilder().setFailure(failure).build();
  }

  private static TernException error(TableFailure failure) {
    ApiError code =
        failure.hasOwn()
            ? DynamoError.valueOf(failure.getOwn())
            : ErrorCode.valueOf(failure.getCommon());
    return new TernException(code, failure.getMessage()).withMembers(failure.getMembers());
  }
}
