package io.tern.node.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.tern.node.config.HeapBudget;
import io.tern.node.expressions.Requests;
import io.tern.node.items.ItemMachine;
import io.tern.proto.dynamodb.AttributeDefinition;
import io.tern.proto.dynamodb.DescribeTableRequest;
import io.tern.proto.dynamodb.ItemPage;
import io.tern.proto.dynamodb.KeySchemaElement;
import io.tern.proto.dynamodb.PutItemRequest;
import io.tern.proto.dynamodb.ScanRequest;
import io.tern.proto.tables.TableAnswer;
import io.tern.proto.tables.TableDefinition;
import io.tern.proto.tables.TableQuestion;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader's copy of the items and a replica's rows agree, whatever is refused, expires or fails
 * over.
 */
class ItemStoreTest {
  private static final long NOW_SECONDS = 1_800_000_000;
  private static final Table TABLE = table(7);

  private final TestReplica replica;

  ItemStoreTest(@TempDir Path folder) {
    replica = new TestReplica(folder);
    replica.apply(new Command.AdvanceLogic(FeatureLevel.TABLES.level()));
  }

  @AfterEach
  void close() {
    replica.close();
  }

  /** With the hash key "k", and the expiry time in "until". */
  static Table table(long id) {
    TableDefinition.Builder table =
        TableDefinition.newBuilder().setId(id).setExpiryAttribute("until");
    table
        .getDescriptionBuilder()
        .setTableArn("arn:aws:dynamodb:us-east-1:000000000000:table/leases")
        .addKeySchema(KeySchemaElement.newBuilder().setAttributeName("k").setKeyType("HASH"))
        .addAttributeDefinitions(
            AttributeDefinition.newBuilder().setAttributeName("k").setAttributeType("S"));
    return new Table(table.build());
  }

  static TableAnswer put(ItemStore store, Table table, String key, String more) {
    Message request = Requests.of("PutItem", "'Item':{'k':{'S':'" + key + "'}" + more + "}");
    return TableCall.of(TableQuestion.newBuilder().setPut((PutItemRequest) request))
        .on(List.of(table))
        .run(store, 0);
  }

  private ItemStore load(int keys) {
    return new ItemStore(replica.rows(), TestReplica.keyring(keys), new HeapBudget(0));
  }

  private static List<String> keys(ItemStore store, Table table) {
    return store.items(table).byKey().values().stream()
        .map(item -> Objects.requireNonNull(item.attributes().get("k")).getS())
        .toList();
  }

  @Test
  void ofTwoLeadersThatSawTheSameStateOnlyOneCommits() {
    ItemStore former = load(0);
    ItemStore current = load(0);
    put(former, TABLE, "former", "");
    put(current, TABLE, "current", "");

    assertThat(replica.commit(current)).isTrue();
    replica.restart();

    assertThat(replica.commit(former)).isFalse();
    assertThat(keys(load(0), TABLE)).containsExactly("current");
  }

  @Test
  void anItemKeepsItsIdentityWhenEncryptionBeginsAndKeysRotate() {
    for (int keys = 0; keys <= 2; keys++) {
      ItemStore store = load(keys);
      put(store, TABLE, "secret", "");
      put(store, TABLE, "secret" + keys, "");
      assertThat(
              new String(store.toCommit().toByteArray(), StandardCharsets.ISO_8859_1)
                  .contains("secret"))
          .isEqualTo(keys == 0);
      assertThat(replica.commit(store)).isTrue();
    }

    assertThat(keys(load(2), TABLE)).containsExactly("secret", "secret0", "secret1", "secret2");
    assertThat(replica.rows().scan(Bytes.EMPTY, Bytes.EMPTY, 100, Long.MAX_VALUE)).hasSize(1 + 4);
  }

  @Test
  void contentsBeyondTheCacheComeFromRowsAndAMissingRowIsNoticed() {
    ItemStore small = load(1);
    put(small, TABLE, "lease", "");
    replica.commit(small);
    put(small, TABLE, "lease", ",'until':{'N':'1'}");
    small.rollBack(0);
    assertThat(keys(small, TABLE)).containsExactly("lease");
    assertThat(small.hasMissedRow()).isFalse();

    ItemStore large =
        new ItemStore(replica.rows(), TestReplica.keyring(1), new HeapBudget(1 << 30));
    ItemStore next = load(1);
    next.drop(TABLE.id());
    replica.commit(next);

    assertThat(keys(large, TABLE)).containsExactly("lease");
    assertThat(small.items(TABLE).byKey().firstEntry().getValue().attributes()).isEmpty();
    assertThat(small.hasMissedRow()).isTrue();
  }

  @Test
  void theDeepestItemCanBeReadAgain() {
    ItemStore store = load(0);
    String deepest = ",'a':" + "{'M':{'a':".repeat(31) + "{'SS':['x']}" + "}}".repeat(31);
    put(store, TABLE, "deep", deepest);
    replica.commit(store);

    assertThat(keys(load(0), TABLE)).containsExactly("deep");
    assertThatThrownBy(
            () -> put(store, TABLE, "deeper", ",'b':{'M':{" + deepest.substring(1) + "}}"))
        .hasMessageContaining("Nesting Levels");
  }

  @Test
  void aFullTableRefusesOnlyWhatGrowsIt() {
    ItemStore store = load(0);
    String large = ",'a':{'S':'" + "x".repeat(400_000) + "'}";
    int fitting = (int) (TableLimits.TABLE_BYTES / 400_300);
    for (int i = 0; i < fitting; i++) {
      assertThat(put(store, TABLE, "k" + i, large).hasFailure()).isFalse();
    }

    assertThat(put(store, TABLE, "more", large).getFailure().getMessage())
        .startsWith("The table leases has reached the size limit of 16 MiB.");
    assertThat(keys(store, TABLE)).hasSize(fitting);
    assertThat(put(store, TABLE, "k0", large).hasFailure()).isFalse();
    store.rollBack(0);
    assertThat(store.items(TABLE).heldBytes()).isZero();
  }

  @Test
  void onlyNewItemsAreRefusedWhenDisksAreFull() {
    ItemStore store = load(0);
    put(store, TABLE, "lease", "");
    assertThat(ItemMachine.STORAGE.codec().onlyFreesSpace(store.toCommit())).isFalse();
    replica.commit(store);

    put(store, TABLE, "lease", ",'counter':{'N':'1'}");
    assertThat(ItemMachine.STORAGE.codec().onlyFreesSpace(store.toCommit())).isTrue();
  }

  @Test
  void upkeepDeletesExpiredItemsAndDeletedTables() {
    ItemStore store = load(0);
    put(store, TABLE, "expired", ",'until':{'N':'" + (NOW_SECONDS - 1) + ".5'}");
    put(store, TABLE, "later", ",'until':{'N':'" + (NOW_SECONDS + 1) + "'}");
    put(store, TABLE, "long ago", ",'until':{'N':'0'}");
    put(store, TABLE, "text", ",'until':{'S':'" + (NOW_SECONDS - 1) + "'}");
    put(store, table(-1), "orphan", "");
    replica.commit(store);

    assertThat(TableUpkeep.run(store, List.of(TABLE), NOW_SECONDS * 1_000)).isOne();
    replica.commit(store);

    assertThat(load(0).tables()).containsOnlyKeys(TABLE.id());
    assertThat(keys(load(0), TABLE)).containsExactly("later", "long ago", "text");
  }

  @Test
  void aCostlyFilterEndsItsPageEarly() {
    ItemStore store = load(0);
    for (int i = 0; i < 100; i++) {
      put(store, TABLE, "k" + i, "");
    }
    Message scan =
        Requests.of(
            "Scan",
            "'FilterExpression':'%sa<:v','ExpressionAttributeValues':{':v':{'S':'%s'}}"
                .formatted("a<:v OR ".repeat(99), "x".repeat(100_000)));

    ItemPage page =
        TableCall.of(TableQuestion.newBuilder().setScan((ScanRequest) scan))
            .on(List.of(TABLE))
            .run(store, 0)
            .getPage();

    assertThat(page.getScannedCount()).isBetween(1, 20);
    assertThat(page.getLastEvaluatedKeyMap()).containsOnlyKeys("k");
  }

  @Test
  void anIndexThatDoesNotFitIsRefused() {
    ItemStore store = load(0);
    fillWithLongKeys(store, TABLE, 1_500);
    store.checkIndexes(indexed(TABLE, 1));
    long before = store.items(indexed(TABLE, 1)).heldBytes();

    TableCall check =
        TableCall.of(
            TableQuestion.newBuilder()
                .setDescribe(DescribeTableRequest.getDefaultInstance())
                .setCheckIndexes(true));
    assertThat(check.on(List.of(indexed(TABLE, 5))).run(store, 0).getFailure().getOwn())
        .isEqualTo("LIMIT_EXCEEDED");
    assertThat(store.tables().values()).extracting(TableItems::heldBytes).containsExactly(before);
  }

  @Test
  void indexesThatWereAddedUncheckedTakeTurnsInMemory() {
    ItemStore store = load(0);
    List<Table> tables = List.of(table(1), table(2));
    tables.forEach(table -> fillWithLongKeys(store, table, 2_500));

    for (Table table : tables) {
      Table indexed = indexed(table, 5);
      for (Table.Index index : indexed.indexes()) {
        assertThat(store.index(indexed, index.schema()).size()).isEqualTo(2_500);
        assertThat(store.residentBytes()).isLessThanOrEqualTo(TableLimits.TOTAL_BYTES);
      }
    }
  }

  @Test
  void aPageOfManySmallValuesEndsEarly() {
    ItemStore store = load(0);
    for (int i = 0; i < 15; i++) {
      put(store, TABLE, "k" + i, ",'a':{'L':[" + "{'M':{}},".repeat(5_000) + "{'N':'1'}]}");
    }

    ItemPage page =
        new ItemSearch(ScanRequest.getDefaultInstance()).run(List.of(TABLE), store, 0).getPage();

    assertThat(page.getCount()).isBetween(1, 10);
    assertThat(page.getLastEvaluatedKeyMap()).containsOnlyKeys("k");
  }

  private static void fillWithLongKeys(ItemStore store, Table table, int items) {
    String indexKeys =
        IntStream.range(0, 5)
            .mapToObj(i -> ",'a" + i + "':{'S':'x'}")
            .collect(Collectors.joining());
    for (int i = 0; i < items; i++) {
      assertThat(put(store, table, i + "k".repeat(2_000), indexKeys).hasFailure()).isFalse();
    }
  }

  /** With indexes on the attributes a0, a1 and so on. */
  private static Table indexed(Table table, int indexes) {
    TableDefinition.Builder next = table.definition().toBuilder();
    for (int i = 0; i < indexes; i++) {
      next.getDescriptionBuilder()
          .addAttributeDefinitions(
              AttributeDefinition.newBuilder().setAttributeName("a" + i).setAttributeType("S"))
          .addGlobalSecondaryIndexesBuilder()
          .addKeySchemaBuilder()
          .setAttributeName("a" + i);
    }
    return new Table(next.build());
  }
}
