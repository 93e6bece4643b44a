package io.tern.node.tables;

import com.google.protobuf.CodedOutputStream;
import io.tern.node.expressions.DynamoError;
import io.tern.node.expressions.Values;
import io.tern.proto.dynamodb.AttributeDefinition;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.CancellationReason;
import io.tern.proto.dynamodb.ErrorBody;
import io.tern.proto.dynamodb.KeySchemaElement;
import io.tern.proto.dynamodb.TransactWriteItem;
import io.tern.proto.dynamodb.TransactWriteItemsRequest;
import io.tern.proto.dynamodb.TransactWriteItemsResult;
import io.tern.proto.tables.TableAnswer;
import io.tern.proto.tables.TableDefinition;
import io.tern.protocols.TernException;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** TransactWriteItems: all of its actions happen, or none. KCL uses it to merge its tables. */
final class Transaction implements ItemOperation {
  private static final String TOKEN = "token";
  private static final String DIGEST = "digest";
  private static final String EXPIRES = "expires";

  /** Holds the tokens of recent transactions. It is in no catalogue, and no other has its id. */
  static final Table TOKENS = tokens();

  private final TransactWriteItemsRequest request;
  private final List<ItemWrite> actions;

  Transaction(TransactWriteItemsRequest request) {
    this.request = request;
    this.actions = request.getTransactItemsList().stream().map(Transaction::action).toList();
  }

  private static Table tokens() {
    TableDefinition.Builder tokens =
        TableDefinition.newBuilder().setId(0).setExpiryAttribute(EXPIRES);
    tokens
        .getDescriptionBuilder()
        .setTableArn(new TableName("all", "000000000000", "(transaction tokens)").arn())
        .addKeySchema(KeySchemaElement.newBuilder().setAttributeName(TOKEN))
        .addAttributeDefinitions(
            AttributeDefinition.newBuilder().setAttributeName(TOKEN).setAttributeType("S"));
    return new Table(tokens.build());
  }

  private static ItemWrite action(TransactWriteItem item) {
    if (item.getAllFields().size() != 1) {
      throw DynamoError.invalid(
          "TransactItems can only contain one of Check, Put, Update or Delete");
    }
    if (item.hasPut()) {
      return new ItemWrite(ItemWrite.Kind.PUT, item.getPut());
    }
    if (item.hasUpdate()) {
      return new ItemWrite(ItemWrite.Kind.UPDATE, item.getUpdate());
    }
    return item.hasDelete()
        ? new ItemWrite(ItemWrite.Kind.DELETE, item.getDelete())
        : new ItemWrite(ItemWrite.Kind.CHECK, item.getConditionCheck());
  }

  @Override
  public TableAnswer run(List<Table> tables, ItemStore store, long wallMillis) {
    List<String> keys = checkedKeys(tables);
    TransactWriteItemsResult.Builder result = TransactWriteItemsResult.newBuilder();
    if (!request.hasClientRequestToken()
        || rememberToken(tables.getFirst().name(), store, wallMillis / 1_000)) {
      Map<Table, Double> units = new TreeMap<>(Comparator.comparing(table -> table.name().arn()));
      List<CancellationReason> reasons = new ArrayList<>();
      long returnedBytes = 0;
      for (int i = 0; i < actions.size(); i++) {
        CancellationReason reason =
            perform(actions.get(i), tables.get(i), keys.get(i), store, units);
        reasons.add(
            returnedBytes < TableLimits.PARSED_PAGE_BYTES
                ? reason
                : reason.toBuilder().clearItem().build());
        returnedBytes += reason.getSerializedSize() + Values.overheadBytes(reason.getItemMap());
      }
      if (reasons.stream().anyMatch(CancellationReason::hasMessage)) {
        throw DynamoError.TRANSACTION_CANCELED
            .with(
                "Transaction cancelled, please refer cancellation reasons for specific reasons "
                    + reasons.stream().map(CancellationReason::getCode).toList())
            .withMembers(ErrorBody.newBuilder().addAllCancellationReasons(reasons).build());
      }
      units.forEach((table, sum) ->
          CapacityUnits.report(request.getReturnConsumedCapacity(), table, sum)
              .ifPresent(result::addConsumedCapacity));
    }
    return TableAnswer.newBuilder().setTransaction(result).build();
  }

  @Override
  public long answerBytes() {
    return actions.stream().mapToLong(ItemWrite::answerBytes).sum();
  }

  private List<String> checkedKeys(List<Table> tables) {
    List<String> keys = new ArrayList<>();
    Set<Map.Entry<Long, String>> distinct = new HashSet<>();
    for (int i = 0; i < actions.size(); i++) {
      keys.add(actions.get(i).keyIn(tables.get(i)));
      if (!distinct.add(Map.entry(tables.get(i).id(), keys.getLast()))) {
        throw DynamoError.invalid(
            "Transaction request cannot include multiple operations on one item");
      }
    }
    return keys;
  }

  private static CancellationReason perform(
      ItemWrite action, Table table, String key, ItemStore store, Map<Table, Double> units) {
    Map<String, AttributeValue> before = store.items(table).get(key);
    CancellationReason.Builder reason = CancellationReason.newBuilder();
    if (!action.holds(before)) {
      return reason
          .setCode("ConditionalCheckFailed")
          .setMessage(DynamoError.CONDITIONAL_CHECK_FAILED.text())
          .putAllItem(action.returnedOnFailure(before))
          .build();
    }
    try {
      Map<String, AttributeValue> after = action.apply(table, before);
      action.write(table, store, key, after);
      units.merge(table, 2 * CapacityUnits.ofWrite(before, after), Double::sum);
      return reason.setCode("None").build();
    } catch (TernException mistake) {
      return reason.setCode("ValidationError").setMessage(mistake.detail()).build();
    }
  }

  /** Stores the token with the transaction. False if this request has already been carried out. */
  private boolean rememberToken(TableName scope, ItemStore store, long nowSeconds) {
    AttributeValue token =
        Values.string(
            String.join(" ", scope.region(), scope.account(), request.getClientRequestToken()));
    String key = TOKENS.schema().checkedKey(Map.of(TOKEN, token));
    AttributeValue digest = Values.string(digest());
    AttributeValue earlier = store.items(TOKENS).get(key).get(DIGEST);
    if (earlier == null) {
      AttributeValue expires = Values.number(nowSeconds + TableLimits.TOKEN_SECONDS);
      store.write(TOKENS, key, Map.of(TOKEN, token, DIGEST, digest, EXPIRES, expires));
    } else if (!earlier.equals(digest)) {
      throw new TernException(DynamoError.TOKEN_MISMATCH);
    }
    return earlier == null;
  }

  /** It does not depend on the order of the members of maps. */
  private String digest() {
    byte[] bytes = new byte[request.getSerializedSize()];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    out.useDeterministicSerialization();
    try {
      request.writeTo(out);
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (IOException | NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("A transaction cannot be digested.", impossible);
    }
  }
}
