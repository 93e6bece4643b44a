package io.tern.node.dynamodb;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.tables.Table;
import io.tern.node.tables.TableDirectory;
import io.tern.node.tables.TableName;
import io.tern.proto.dynamodb.CreateTableRequest;
import io.tern.proto.dynamodb.QueryRequest;
import io.tern.proto.dynamodb.ScanRequest;
import io.tern.proto.dynamodb.TransactWriteItem;
import io.tern.proto.dynamodb.TransactWriteItemsRequest;
import io.tern.protocols.Needs.Right;
import io.tern.protocols.policy.UnknownFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Finds the tables or the index that a request is about, for the permission check. */
record TableResolver(TableDirectory directory) implements ResourceResolver {
  private static final String INDEX = "/index/";

  /** Tern has no permissions for single items or attributes. */
  private static final List<String> ITEM_KEYS =
      List.of("dynamodb:leadingkeys", "dynamodb:firstpartitionkeyvalues", "dynamodb:attributes");

  /** Waits for the mirror as the operations do, so that both see the same table and tags. */
  @Override
  public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    List<TableName> names =
        request instanceof TransactWriteItemsRequest transaction
            ? transaction.getTransactItemsList().stream()
                .filter(item -> needs(item, right.action()))
                .map(item -> TableName.of(caller, ItemApi.tableOf(item)))
                .distinct()
                .toList()
            : List.of(TableName.of(caller, right.named(request)));
    if (names.isEmpty()) {
      return Resources.NONE;
    }
    return directory
        .upToDate(caller.home())
        .thenApply(_ -> {
          List<AccessRequest> needed = new ArrayList<>();
          names.forEach(name ->
              needed.add(about(right.action(), name, indexOf(request)).with(parameters(request))));
          if (request instanceof CreateTableRequest create && create.getTagsCount() > 0) {
            needed.add(about("dynamodb:TagResource", names.getFirst(), ""));
          }
          return Resources.of(needed);
        });
  }

  private static boolean needs(TransactWriteItem item, String action) {
    return switch (action) {
      case "dynamodb:PutItem" -> item.hasPut();
      case "dynamodb:UpdateItem" -> item.hasUpdate();
      case "dynamodb:DeleteItem" -> item.hasDelete();
      default -> item.hasConditionCheck();
    };
  }

  private static String indexOf(Message request) {
    return switch (request) {
      case QueryRequest query -> query.getIndexName();
      case ScanRequest scan -> scan.getIndexName();
      default -> "";
    };
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    String[] tableAndIndex = arn.split(INDEX, 2);
    return TableName.ofArn(tableAndIndex[0])
        .map(name -> about(action, name, tableAndIndex.length == 2 ? tableAndIndex[1] : ""));
  }

  /** A transaction is logged with the table of its first action. */
  @Override
  public Optional<String> auditedArn(Caller caller, Message request) {
    if (!(request instanceof TransactWriteItemsRequest transaction)) {
      return Optional.empty();
    }
    return transaction.getTransactItemsList().stream().findFirst().map(ItemApi::tableOf);
  }

  private AccessRequest about(String action, TableName name, String index) {
    return new AccessRequest(
        action,
        index.isEmpty() ? name.arn() : name.indexArn(index),
        name.account(),
        null,
        directory.known(name).map(Table::tags).orElse(Map.of()),
        itemKeys(action));
  }

  /**
   * A Deny of some items denies all. An Allow of some, whose ForAllValues would hold for an absent
   * key, allows neither items nor anything else.
   */
  private static Map<String, List<String>> itemKeys(String action) {
    boolean isAboutItems =
        action.endsWith("Item") || action.endsWith(":Query") || action.endsWith(":Scan");
    List<String> values = isAboutItems ? UnknownFact.UNSUPPORTED : List.of("\0");
    return ITEM_KEYS.stream().collect(Collectors.toMap(key -> key, _ -> values));
  }

  /** The condition keys that repeat a parameter of the request. */
  private static Map<String, List<String>> parameters(Message request) {
    Map<String, List<String>> facts = new HashMap<>();
    for (String name : List.of("select", "return_values", "return_consumed_capacity")) {
      FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
      if (field != null && request.getField(field) instanceof String value && !value.isEmpty()) {
        facts.put("dynamodb:" + name.replace("_", ""), List.of(value));
      }
    }
    if (request instanceof TransactWriteItemsRequest) {
      facts.put("dynamodb:enclosingoperation", List.of("TransactWriteItems"));
    }
    return facts;
  }
}
