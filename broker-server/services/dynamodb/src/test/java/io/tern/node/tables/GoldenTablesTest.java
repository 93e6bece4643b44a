package io.tern.node.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.tern.disk.ServiceRows;
import io.tern.node.config.HeapBudget;
import io.tern.node.expressions.Values;
import io.tern.proto.tables.TableDefinition;
import io.tern.state.Bytes;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the first version with lease tables wrote means the same to this one. Never change these
 * files: data folders and backups hold the like. The log has a line for each entry, in Base64.
 */
class GoldenTablesTest {
  @Test
  void theLogGivesTheSameHashRowsAndItems(@TempDir Path folder) throws IOException {
    try (TestReplica replica = new TestReplica(folder)) {
      text("logic-10-entries.txt")
          .lines()
          .forEach(line -> replica.apply(Base64.getDecoder().decode(line)));
      assertThat(describe(replica)).isEqualTo(text("logic-10.txt"));

      replica.restart();
      assertThat(describe(replica)).isEqualTo(text("logic-10.txt"));
    }
  }

  @Test
  void theDefinitionIsTheSame() throws IOException {
    ResourceDefinition stored =
        new ResourceDefinition(
            ServiceDefinitions.key(2, "us-east-1", "000000000000", "leases"),
            1,
            new TreeMap<>(Map.of("definition", text("logic-10-definition.txt").strip())));

    Table table = TableDirectory.parse(stored);

    assertThat(table.definition()).isEqualTo(ItemStoreTest.table(7).definition());
    assertThat(table.name().key()).isEqualTo(stored.key());
  }

  static String describe(TestReplica replica) {
    HexFormat hex = HexFormat.of();
    StringBuilder text = new StringBuilder("hash %016x\n".formatted(replica.hash()));
    for (ServiceRows.Row row : replica.rows().scan(Bytes.EMPTY, Bytes.EMPTY, 100, Long.MAX_VALUE)) {
      text.append(
          "row %s %s\n"
              .formatted(hex.formatHex(row.key().array()), hex.formatHex(row.value().array())));
    }
    Table table = ItemStoreTest.table(7);
    for (TableItems.Item item :
        new ItemStore(replica.rows(), TestReplica.keyring(1), new HeapBudget(0))
            .items(table)
            .byKey()
            .values()) {
      assertThat(table.schema().keyOf(item.attributes())).isEqualTo(item.key());
      text.append("item\n");
      new TreeMap<>(item.attributes())
          .forEach((name, value) -> {
            text.append(
                "  %s: %s"
                    .formatted(
                        name,
                        TextFormat.printer()
                            .emittingSingleLine(true)
                            .printToString(value)
                            .strip()));
            // Keys are stored in this form.
            text.append(
                value.hasN() || value.hasB()
                    ? " as " + hex.formatHex(Values.sortable(value).getBytes(UTF_8))
                    : "");
            text.append('\n');
          });
    }
    return text.toString();
  }

  private static String text(String name) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            GoldenTablesTest.class.getResourceAsStream("golden/" + name), name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void protectiveSettingsKeepTheirEncoding() {
    TableDefinition.Builder table = TableDefinition.newBuilder().setRecoveryDays(7);
    table
        .getDescriptionBuilder()
        .getSseDescriptionBuilder()
        .setStatus("a")
        .setSseType("b")
        .setKmsMasterKeyArn("c");

    assertThat(HexFormat.of().formatHex(table.build().toByteArray()))
        .isEqualTo("120c8a01090a01611201621a01632807");
  }
}
