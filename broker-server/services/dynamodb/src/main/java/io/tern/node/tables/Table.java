package io.tern.node.tables;

import io.tern.node.expressions.DocumentPath;
import io.tern.node.expressions.DynamoError;
import io.tern.node.expressions.PathTree;
import io.tern.node.expressions.ValueType;
import io.tern.node.items.ItemMachine;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.GlobalSecondaryIndex;
import io.tern.proto.dynamodb.TableDescription;
import io.tern.proto.tables.TableDefinition;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** One revision of a table's definition, prepared for requests. It never changes. */
public final class Table implements Definition {
  /**
   * A global secondary index.
   *
   * @param keys its own key attributes and those of the table
   * @param projection null if it has all attributes
   */
  record Index(String name, KeySchema schema, PathTree keys, @Nullable PathTree projection) {
    Map<String, AttributeValue> project(Map<String, AttributeValue> item) {
      return projection == null ? item : projection.select(item);
    }
  }

  private final TableDefinition definition;
  private final KeySchema schema;
  private final List<Index> indexes;

  public Table(TableDefinition definition) {
    this.definition = definition;
    this.schema =
        KeySchema.of(description().getKeySchemaList(), description().getAttributeDefinitionsList());
    this.indexes =
        description().getGlobalSecondaryIndexesList().stream().map(this::prepare).toList();
  }

  private Index prepare(GlobalSecondaryIndex index) {
    KeySchema own =
        KeySchema.of(index.getKeySchemaList(), description().getAttributeDefinitionsList());
    List<String> names = new ArrayList<>(own.names());
    names.addAll(schema.names());
    PathTree keys = PathTree.of(names);
    names.addAll(index.getProjection().getNonKeyAttributesList());
    boolean hasAll = index.getProjection().getProjectionType().equals("ALL");
    return new Index(index.getIndexName(), own, keys, hasAll ? null : PathTree.of(names));
  }

  public TableDefinition definition() {
    return definition;
  }

  /** As DescribeTable answers, but without sizes. */
  public TableDescription description() {
    return definition.getDescription();
  }

  public TableName name() {
    return TableName.ofArn(description().getTableArn()).orElseThrow();
  }

  @Override
  public String arn() {
    return description().getTableArn();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    return Definition.attributesOf(definition, id());
  }

  @Override
  public long id() {
    return definition.getId();
  }

  public PartitionId partition() {
    return ItemMachine.PARTITION;
  }

  /** The name of the hash key attribute. */
  public String hashKey() {
    return schema.names().getFirst();
  }

  @Override
  public Map<String, String> tags() {
    return definition.getTagsMap();
  }

  KeySchema schema() {
    return schema;
  }

  List<Index> indexes() {
    return indexes;
  }

  /** The keys of its indexes, among which the time to live counts. */
  Set<KeySchema> indexSchemas() {
    Set<KeySchema> schemas = new HashSet<>();
    indexes.forEach(index -> schemas.add(index.schema()));
    expiry().ifPresent(schemas::add);
    return schemas;
  }

  /** The order in which items expire; empty while time to live is disabled. */
  Optional<KeySchema> expiry() {
    return Optional.of(definition.getExpiryAttribute())
        .filter(attribute -> !attribute.isEmpty())
        .map(attribute -> new KeySchema(List.of(new KeySchema.Part(attribute, ValueType.N))));
  }

  /** Refuses paths that lead into a key attribute. */
  void checkPaths(List<DocumentPath> paths) {
    for (DocumentPath path : paths) {
      String name = path.attribute();
      boolean isKey = schema.names().contains(name);
      if (path.isNested()
          && (isKey || indexes.stream().anyMatch(index -> index.schema().names().contains(name)))) {
        throw DynamoError.invalid(
            "Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed: %s: %s"
                .formatted(isKey ? "Key" : "IndexKey", name));
      }
    }
  }
}
