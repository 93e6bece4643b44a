package io.tern.node.destinations;

import static io.tern.node.destinations.Configurations.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.node.jq.Json;
import io.tern.node.parquet.Field;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tables that the operator gives in place of Glue, as {@code aws glue get-tables} prints them.
 */
final class Schemas {
  private static final Logger LOG = LoggerFactory.getLogger(Schemas.class);

  private final Map<String, Field> tables = new HashMap<>();

  /** Why the other tables of the file cannot be used. */
  private final Map<String, String> problems = new HashMap<>();

  /** Throws {@link IllegalArgumentException} if the file cannot be used. */
  Schemas(@Nullable Path file) {
    if (file == null) {
      return;
    }
    try {
      for (JsonNode page : Json.readAll(Files.readAllBytes(file))) {
        require(page.path("TableList").isArray(), "it has no TableList");
        page.path("TableList").forEach(this::add);
      }
    } catch (IOException | IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          "--firehose-schemas: " + file + " cannot be used: " + unusable.getMessage(), unusable);
    }
  }

  private void add(JsonNode table) {
    String name = name(text(table, "DatabaseName"), text(table, "Name"));
    try {
      tables.put(
          name,
          Field.struct(
              name,
              table
                  .path("StorageDescriptor")
                  .path("Columns")
                  .valueStream()
                  .map(column -> Field.column(text(column, "Name"), text(column, "Type")))
                  .toList()));
    } catch (IllegalArgumentException unusable) {
      problems.put(name, String.valueOf(unusable.getMessage()));
      LOG.warn(
          "a table in --firehose-schemas cannot be used table={}: {}", name, unusable.getMessage());
    }
  }

  private static String text(JsonNode object, String member) {
    require(object.path(member).isTextual(), "a table or column has no " + member);
    return object.path(member).asText();
  }

  /** Throws {@link IllegalArgumentException} if there is none. */
  Field table(String database, String table) {
    Field found = tables.get(name(database, table));
    if (found == null) {
      String problem = problems.get(name(database, table));
      require(
          problem == null,
          "The table %s.%s cannot be used: %s".formatted(database, table, problem));
      throw new IllegalArgumentException(
          "The table %s.%s is not among the schemas that the operator gave with --firehose-schemas"
              .formatted(database, table));
    }
    return found;
  }

  private static String name(String database, String table) {
    return (database + "." + table).toLowerCase(Locale.ROOT);
  }
}
