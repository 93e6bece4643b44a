package io.tern.node.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.MemoryPressure;
import io.tern.state.QueueId;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Remedies work while memory is full, and cannot fill it further without bound. */
class CatalogueAdmissionTest {
  private final CatalogueMachine machine = CatalogueMachine.empty();
  private final EntryRunner runner =
      new EntryRunner(
          machine,
          (_, failure) -> {
            throw failure;
          });
  private final CatalogueAdmission admission =
      new CatalogueAdmission(() -> MemoryPressure.CRITICAL);

  @Test
  void growthIsBoundedAndKeysAndRetentionCanStillBeChanged() {
    run(new Command.InitializeCluster(Bytes.of(new byte[32]), 1));
    machine.evolve(new Change.LogicAdvanced(FeatureLevel.newest()));
    assertThat(fits(put(ResourceKind.SERVICE_DEFINITION, 0, 0))).isFalse();
    assertThat(fits(put(ResourceKind.SERVICE_DEFINITION, 0, 1))).isTrue();
    int policies = 0;
    while (policies < 5_000 && fits(put(ResourceKind.ACCESS_POLICY, policies, 0))) {
      run(put(ResourceKind.ACCESS_POLICY, policies++, 0));
    }
    assertThat(policies).isBetween(100, 2_100);
    assertThat(fits(put(ResourceKind.SERVICE_DEFINITION, 0, 1))).isFalse();
    assertThat(fits(put(ResourceKind.ACCESS_KEY, 0, 1))).isTrue();
    assertThat(fits(put(ResourceKind.LOG_READER, 0, 1))).isTrue();
    assertThat(
            fits(
                new Command.SetQueueAttributes(
                    new QueueId(1), new TreeMap<>(Map.of("MessageRetentionPeriod", "60")))))
        .isTrue();
  }

  @Test
  void fullDisksRejectNewDevicesButNotChangesToThem() {
    assertThat(admission.fillsDisk(put(ResourceKind.PLATFORM_ENDPOINT, 0, 0))).isTrue();
    assertThat(admission.fillsDisk(put(ResourceKind.PLATFORM_ENDPOINT, 0, 1))).isFalse();
    assertThat(admission.fillsDisk(put(ResourceKind.ACCESS_KEY, 0, 0))).isFalse();
  }

  private boolean fits(Command command) {
    return admission.fits(command, MemoryPressure.CRITICAL);
  }

  private void run(Command command) {
    admission.applied(runner.run(new Entry(EntryTime.ZERO, List.of(command))), machine);
  }

  private static Command put(ResourceKind kind, int number, long revision) {
    return new TopicDefinitionCommand.PutResource(
        new ResourceKey(kind, "", "000000000000", "r" + number),
        revision,
        new TreeMap<>(Map.of("document", "x".repeat(2_000))));
  }
}
