package io.tern.node.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Temporary. */
class RecordTablesTest {
  @Test
  void record(@TempDir Path folder) throws IOException {
    Path out =
        Files.createDirectories(
            Path.of(
                "/tmp/w/tables/broker-server/services/dynamodb/src/test/resources/io/tern/node/tables/golden"));
    Table table = ItemStoreTest.table(7);
    try (TestReplica replica = new TestReplica(folder)) {
      replica.apply(new Command.AdvanceLogic(10));
      ItemStore plain = new ItemStore(replica.rows(), TestReplica.keyring(0));
      ItemStoreTest.put(
          plain,
          table,
          "plain",
          ",'n':{'N':'-12.5'},'p':{'N':'1e3'},'z':{'N':'0'},'b':{'B':'AP8='},'ss':{'SS':['a']},'ns':{'NS':['1']},'bs':{'BS':['AQ==']},'m':{'M':{'l':{'L':[{'NULL':true},{'BOOL':false}]}}}");
      ItemStoreTest.put(plain, table, "expired", ",'until':{'N':'1'}");
      ItemStoreTest.put(plain, ItemStoreTest.table(-1), "orphan", "");
      replica.commit(plain);
      ItemStore encrypted = new ItemStore(replica.rows(), TestReplica.keyring(1));
      ItemStoreTest.put(encrypted, table, "encrypted", ",'s':{'S':'tea'}");
      TableUpkeep.run(encrypted, List.of(table), 5_000);
      replica.commit(encrypted);
      ItemStoreTest.put(plain, table, "outdated", "");
      assertThat(replica.commit(plain)).isFalse();
      Files.write(out.resolve("logic-10-entries.txt"), replica.log);
      Files.writeString(out.resolve("logic-10.txt"), GoldenTablesTest.describe(replica));
      Files.writeString(
          out.resolve("logic-10-definition.txt"),
          TableDirectory.attributes(table.definition()).get("definition") + "\n");
    }
  }
}
