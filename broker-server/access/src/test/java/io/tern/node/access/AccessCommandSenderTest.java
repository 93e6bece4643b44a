package io.tern.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.partition.CommandSender;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What an older node cannot decode stays out of the log. */
class AccessCommandSenderTest {
  private final List<Command> log = new ArrayList<>();

  @Test
  void nothingIsSentBelowTheGate() {
    assertThat(sendAt(FeatureLevel.ACCESS.level() - 1)).isInstanceOf(Reply.Rejected.class);
    assertThat(log).isEmpty();
    assertThat(sendAt(FeatureLevel.ACCESS.level())).isEqualTo(new Reply.Done());
    assertThat(log).hasSize(1);
  }

  private Reply sendAt(int level) {
    CommandSender onward =
        (_, command) -> {
          log.add(command);
          return CompletableFuture.completedFuture(new Reply.Done());
        };
    return new AccessCommandSender(() -> level, onward)
        .send(PartitionId.CATALOGUE, new PutResource(AccessNames.SETTINGS, 0, new TreeMap<>()))
        .join();
  }
}
