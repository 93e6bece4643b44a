package io.tern.node.tables;

import com.google.protobuf.ByteString;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.expressions.DynamoError;
import io.tern.node.items.ItemCodec;
import io.tern.node.items.ItemMachine;
import io.tern.node.partition.RetryingBarrier;
import io.tern.node.service.NodeContext;
import io.tern.proto.dynamodb.DescribeTableRequest;
import io.tern.proto.tables.TableDefinition;
import io.tern.proto.tables.TableQuestion;
import io.tern.state.Logic;
import io.tern.state.Rejections;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.Limits;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Finds tables in this node's mirror of the catalogue, and changes their definitions. */
public final class TableDirectory {
  private static final String PREFIX = ServiceDefinitions.prefix(ItemMachine.STORAGE.number());
  private static final String ATTRIBUTE = "definition";

  private final NodeContext node;
  private final CatalogueMirror mirror;
  private final CatalogueEdits edits;

  public TableDirectory(NodeContext node) {
    this.node = node;
    this.mirror = node.mirror();
    this.edits = new CatalogueEdits(node.router(), mirror, _ -> {}, "this table");
  }

  /** The table as far as the mirror knows it, which may be a moment behind. */
  public Optional<Table> known(TableName name) {
    return mirror.resource(name.key()).map(TableDirectory::parse);
  }

  /** The table with every change that was acknowledged before now. */
  public CompletableFuture<Table> fresh(TableName name, Executor home) {
    return upToDate(home).thenApply(_ -> known(name).orElseThrow(name::notFound));
  }

  /** Completes, on that executor, when the mirror has everything acknowledged before now. */
  public CompletableFuture<Void> upToDate(Executor home) {
    return node.barrier()
        .get()
        .orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS)
        .whenCompleteAsync((_, _) -> {}, home);
  }

  /** The names of an account's tables in a region, in order, after the name that is given. */
  public List<String> names(String region, String account, String after, int most) {
    return mirror
        .resources(ResourceKind.SERVICE_DEFINITION, region, account, PREFIX, PREFIX + after, most)
        .stream()
        .map(resource -> ServiceDefinitions.name(resource.key()))
        .toList();
  }

  /** The tables of all accounts and regions. */
  public List<Table> all() {
    return mirror
        .resources()
        .all(ResourceKind.SERVICE_DEFINITION)
        .filter(resource -> resource.key().name().startsWith(PREFIX))
        .map(TableDirectory::parse)
        .toList();
  }

  /**
   * Creates a table. A new cluster reaches the level of tables in a moment, so it waits for that.
   */
  public CompletableFuture<Table> create(Caller caller, Table table) {
    TableName name = table.name();
    RetryingBarrier level =
        new RetryingBarrier(
            () -> upToDate(caller.home()).thenRun(this::requireLevel), node.clock());
    return edits.edit(
        caller,
        () ->
            caller
                .bringHome(level.get())
                .thenApply(_ -> {
                  if (known(name).isPresent()) {
                    throw DynamoError.IN_USE.with("Table already exists: " + name.name());
                  }
                  if (names(name.region(), name.account(), "", TableLimits.TABLES).size()
                      == TableLimits.TABLES) {
                    throw DynamoError.LIMIT_EXCEEDED.with(
                        "Subscriber limit exceeded: There is a limit of %d tables per subscriber"
                            .formatted(TableLimits.TABLES));
                  }
                  return new Edit<>(
                      new PutResource(name.key(), 0, attributes(table.definition())), table);
                }));
  }

  /** An older leader must not be sent the definition. */
  private void requireLevel() {
    if (!Logic.TABLES.in(mirror.cluster().logic())) {
      throw Replies.unexpected(Rejections.belowLevel(Logic.TABLES));
    }
  }

  /**
   * Changes a table, and returns it as it is then.
   *
   * @param change throws to refuse; runs again if another change comes between
   */
  public CompletableFuture<Table> edit(
      Caller caller, TableName name, Consumer<TableDefinition.Builder> change) {
    return replace(
        caller,
        name,
        (table, revision) -> {
          TableDefinition.Builder next = table.definition().toBuilder();
          change.accept(next);
          Table changed = new Table(next.build());
          return checkIndexes(table, changed, caller.home())
              .thenApply(_ ->
                  new Edit<>(
                      new PutResource(name.key(), revision, attributes(changed.definition())),
                      changed));
        });
  }

  /** Asks the leader of the items whether new indexes fit. */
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

  /**
   * Deletes a table, and returns it as it was. The leader of its items deletes them soon after.
   *
   * @param check throws to refuse
   */
  public CompletableFuture<Table> delete(Caller caller, TableName name, Consumer<Table> check) {
    return replace(
        caller,
        name,
        (table, revision) -> {
          check.accept(table);
          return CompletableFuture.completedFuture(
              new Edit<>(
                  new PutResource(name.key(), revision, ServiceDefinitions.removal(table.id())),
                  table));
        });
  }

  private CompletableFuture<Table> replace(
      Caller caller, TableName name, BiFunction<Table, Long, CompletableFuture<Edit<Table>>> edit) {
    return edits.edit(
        caller,
        () ->
            upToDate(caller.home())
                .thenCompose(_ -> {
                  ResourceDefinition current =
                      mirror.resource(name.key()).orElseThrow(name::notFound);
                  return edit.apply(parse(current), current.revision());
                }));
  }

  /** A definition as the catalogue stores it. */
  static SortedMap<String, String> attributes(TableDefinition definition) {
    return ServiceDefinitions.identified(
        new TreeMap<>(
            Map.of(ATTRIBUTE, Base64.getEncoder().encodeToString(definition.toByteArray()))),
        definition.getId());
  }

  static Table parse(ResourceDefinition resource) {
    byte[] bytes = Base64.getDecoder().decode(resource.attributes().getOrDefault(ATTRIBUTE, ""));
    return new Table(ItemCodec.parse(TableDefinition.parser(), ByteString.copyFrom(bytes)));
  }
}
