package io.tern.node.tables;

import io.tern.node.expressions.ItemParameters;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.dynamodb.TableDescription;
import io.tern.proto.tables.TableAnswer;
import io.tern.proto.tables.TableQuestion;
import java.util.List;

/** A request for items that has passed all checks which need no table. */
interface ItemOperation {

  /**
   * Reads and writes the store.
   *
   * @param tables one for each action of a transaction, else one
   * @throws TernException to refuse the request, whose writes are then rolled back
   */
  TableAnswer run(List<Table> tables, ItemStore store, long wallMillis);

  /** The memory to reserve for its encoded answer. */
  default long answerBytes() {
    return 0;
  }

  /**
   * Parses a request.
   *
   * @throws TernException if it is invalid for every table
   */
  static ItemOperation of(TableQuestion question) {
    return switch (question.getRequestCase()) {
      case GET -> new ItemRead(new ItemParameters(question.getGet()));
      case PUT -> new ItemWrite(ItemWrite.Kind.PUT, question.getPut());
      case UPDATE -> new ItemWrite(ItemWrite.Kind.UPDATE, question.getUpdate());
      case DELETE -> new ItemWrite(ItemWrite.Kind.DELETE, question.getDelete());
      case QUERY -> new ItemSearch(question.getQuery());
      case SCAN -> new ItemSearch(question.getScan());
      case TRANSACTION -> new Transaction(question.getTransaction());
      case DESCRIBE ->
          (tables, store, _) -> {
            if (question.getCheckIndexes()) {
              store.checkIndexes(tables.getFirst());
            }
            return describe(tables.getFirst(), store);
          };
      case REQUEST_NOT_SET ->
          throw RaftFailure.unavailable("The leader's version does not know the request");
    };
  }

  private static TableAnswer describe(Table table, ItemStore store) {
    TableItems items = store.items(table);
    TableDescription.Builder description =
        table.description().toBuilder()
            .setItemCount(items.byKey().size())
            .setTableSizeBytes(items.billedBytes());
    for (int i = 0; i < table.indexes().size(); i++) {
      description
          .getGlobalSecondaryIndexesBuilder(i)
          .setItemCount(items.entries(table.indexes().get(i).schema()));
    }
    return TableAnswer.newBuilder().setDescription(description).build();
  }
}
