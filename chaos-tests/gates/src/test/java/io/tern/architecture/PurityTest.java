package io.tern.architecture;

import static io.tern.architecture.PurityRules.chanceOnlyIn;
import static io.tern.architecture.PurityRules.clocksOnlyIn;
import static io.tern.architecture.PurityRules.noHashOrder;
import static io.tern.architecture.PurityRules.noOutsideWorld;
import static io.tern.architecture.PurityRules.noSystem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The core is deterministic; clocks and chance enter at named places only. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PurityTest {
  private static final String ALL = "io.tern..";
  private static final String CORE = "io.tern.state..";
  private static final List<String> NOWHERE = List.of();

  private final JavaClasses shipped = OurClasses.shipped();
  private final JavaClasses fixtures = OurClasses.fixtures();
  private final String impure = LayerRules.within(OurClasses.fixture("impure"));

  @Test
  void theCoreKnowsNoOutsideWorld() {
    noOutsideWorld(CORE).check(shipped);
    noSystem(CORE).check(shipped);
  }

  @Test
  void nothingInTheCoreFollowsTheOrderOfAHashTable() {
    noHashOrder(CORE).check(shipped);
  }

  @Test
  void theMachineOfLeaseTablesIsDeterministicToo() {
    String items = "io.tern.node.items..";
    noSystem(items).check(shipped);
    noHashOrder(items).check(shipped);
  }

  @Test
  void theRulesOfShardsAreDeterministicToo() {
    String shards = "io.tern.node.shards..";
    noSystem(shards).check(shipped);
    noHashOrder(shards).check(shipped);
  }

  @Test
  void theMachineOfPositionsIsDeterministicToo() {
    String positions = "io.tern.node.positions..";
    noSystem(positions).check(shipped);
    noHashOrder(positions).check(shipped);
  }

  @Test
  void theMachineOfTimersIsDeterministicToo() {
    String timers = "io.tern.node.timerstore..";
    noSystem(timers).check(shipped);
    noHashOrder(timers).check(shipped);
  }

  @Test
  void oneClassEachOfServerClientAndCommandReadsClocks() {
    clocksOnlyIn(
            ALL,
            List.of(
                "io.tern.node.config.WallClock",
                "io.tern.client.Ticker",
                "io.tern.command.values.Stopwatch"))
        .check(shipped);
  }

  @Test
  void chanceEntersAtNamedPlaces() {
    // Ids of requests, messages and move tasks, passwords of numbers, the jitter of retries, the
    // cluster's keys, webhook tokens, and the name of a queue to measure with.
    chanceOnlyIn(
            ALL,
            List.of(
                "io.tern.node.config.RandomIds",
                "io.tern.support.Backoff",
                "io.tern.node.sns.SandboxApi",
                "io.tern.node.sts.StsApi",
                "io.tern.node.users.SecretKeys",
                "io.tern.node.tls.Issuer",
                "io.tern.node.sns.SnsApi",
                "io.tern.node.sqs.MoveTaskApi",
                "io.tern.node.queues.CarriedContent",
                "io.tern.node.config.NodeFolder",
                "io.tern.node.delivery.Deliveries",
                "io.tern.node.delivery.Senders",
                "io.tern.node.sns.SigningKeys",
                "io.tern.topics.envelope.SigningIdentities",
                "io.tern.node.secrets.Aes",
                "io.tern.client.Chance",
                "io.tern.command.webhook.TokenOption",
                "io.tern.command.bench.BenchCommand"))
        .check(shipped);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"java.util.concurrent", "java.nio.file", "java.lang.Thread", "java.util.Random"})
  void theOutsideWorldIsFound(String name) {
    fails(noOutsideWorld(impure), "fixture.impure.Worldly", name);
  }

  @Test
  void askingTheSystemIsFound() {
    fails(noSystem(impure), "fixture.impure.Worldly", "getenv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"currentTimeMillis", "nanoTime", "Instant.now", "Clock.systemUTC"})
  void aClockIsFound(String name) {
    fails(clocksOnlyIn(impure, NOWHERE), "fixture.impure.ReadsClocks", name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UUID.randomUUID", "Math.random", "ThreadLocalRandom.current"})
  void chanceIsFound(String name) {
    fails(chanceOnlyIn(impure, NOWHERE), "fixture.impure.UsesChance", name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"HashOrder.values", "HashOrder.keys", "HashOrder.each", "HashSet.<init>"})
  void theOrderOfAHashTableIsFound(String name) {
    fails(noHashOrder(impure), name);
  }

  @Test
  void honestCodePasses() {
    assertThatCode(
            () -> {
              String pure = LayerRules.within(OurClasses.fixture("pure"));
              noHashOrder(pure).check(fixtures);
              noSystem(pure).check(fixtures);
              noOutsideWorld(pure).check(fixtures);
            })
        .doesNotThrowAnyException();
  }

  @Test
  void aHomeIsExemptWithItsNestedClasses() {
    String home = OurClasses.fixture("impure.ReadsClocks");
    assertThat(clocksOnlyIn(impure, List.of(home)).evaluate(fixtures).hasViolation()).isFalse();
  }

  private void fails(ArchRule rule, String... reasons) {
    assertThatThrownBy(() -> rule.check(fixtures))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(reasons);
  }
}
