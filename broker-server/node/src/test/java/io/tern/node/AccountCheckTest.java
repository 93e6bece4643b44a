package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.state.AppliedEntry;
import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A node that was started with another account says whose queues it does not show. */
class AccountCheckTest {
  @Test
  void queuesOfAnotherAccountAreFound() {
    CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
    assertThat(AccountCheck.other("111111111111", mirror)).isEmpty();

    QueueDefinition orders =
        new QueueDefinition(
            new QueueId(1),
            new QueueName("000000000000", "orders"),
            1,
            List.of(new PartitionId(1)),
            new TreeMap<>(),
            new TreeMap<>(),
            0,
            0);
    mirror.entryApplied(
        new AppliedEntry(List.of(), List.of(new Change.QueueDefined(orders)), List.of()));

    assertThat(AccountCheck.other("111111111111", mirror)).contains("000000000000");
    assertThat(AccountCheck.other("000000000000", mirror)).isEmpty();
  }
}
