package io.tern.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.runner.Selection;
import io.tern.runner.Slice;
import io.tern.runner.TestClass;
import io.tern.runner.TestModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** CI runs every test class, with each change or in its turn, unless this class says why not. */
class TiersTest {
  /** A slice begins at about minute 45 of CI, which ends all classes at minute 85. */
  private static final int MAX_SLICE_SECONDS = 30 * 60;

  /** The classes that only a person starts, by the end of their names, with the reason. */
  private static final Map<String, String> MANUAL =
      Map.of(
          "\\.kubernetes\\.\\w+Test", "make kubernetes builds a cluster, and takes 75 minutes",
          "\\.SoakMain", "make soak shows trends only after 90 minutes",
          "\\.ChaosMain", "make chaos needs new seeds; the suite faults runs each fault once",
          "\\.MutationMain", "make suite NAME=mutations needs a chaos run for each planted bug",
          "\\.(Recovery|ZoneReturn)Main", "it measures times, which need an idle machine");

  /** For each service, its end-to-end case in {@code make test}. */
  private static final Map<String, String> SERVICES =
      Map.ofEntries(
          Map.entry("applications", "access.ConsumerLagTest"),
          Map.entry("cloudwatch", "events.AlarmsTest"),
          Map.entry("dynamodb", "conformance.dynamodb.ItemsTest"),
          Map.entry("events", "events.EventBusesTest"),
          Map.entry("firehose", "conformance.firehose.FirehoseSourcesTest"),
          Map.entry("iam", "access.IamKeysTest"),
          Map.entry("kinesis", "conformance.kinesis.StreamRecordsTest"),
          Map.entry("lambda", "conformance.lambda.QueueSourceTest"),
          Map.entry("links", "links.LinksTest"),
          Map.entry("scheduler", "events.SchedulesTest"),
          Map.entry("sns", "conformance.sns.PublishTest"),
          Map.entry("sqs", "conformance.MessageTest"),
          Map.entry("sts", "access.RolesTest"),
          Map.entry("timers", "events.SchedulesTest"),
          Map.entry("webhooks", "access.WebhooksTest"));

  private final Path root = new Repository().root();
  private final List<TestModule> modules = TestModule.all(root);

  @Test
  void everyClassIsInATierInASliceOrManual() {
    List<String> others = new ArrayList<>();
    for (TestModule module : modules) {
      module.testClasses().forEach(type -> others.add(type.name()));
      module.sources("test").stream()
          .map(file -> "." + file.getFileName().toString().replace(".java", ""))
          .filter(name -> name.endsWith("Main"))
          .forEach(others::add);
    }
    Stream.of("test", "lint", "system").forEach(tier -> others.removeAll(classesOf(tier)));
    others.removeAll(oneRotation());

    assertThat(others)
        .as("the classes that CI never runs")
        .allMatch(name -> MANUAL.keySet().stream().anyMatch(end -> name.matches(".*" + end)));
    assertThat(MANUAL.keySet())
        .allMatch(end -> others.stream().anyMatch(name -> name.matches(".*" + end)));
  }

  /** A mistyped name would move the rotation, and so skip classes. */
  @Test
  void theSliceBeginsAtTheClassThatItsFileNames() throws IOException {
    assertThat(Files.readString(root.resolve("chaos-tests/slice.txt")))
        .as("chaos-tests/slice.txt must name a class of the suites, such as this next one")
        .contains(Slice.current(root).classes().getFirst());
  }

  @Test
  void makeTestHasACaseForEachServiceAndKillsALeader() {
    assertThat(
            modules.stream()
                .map(TestModule::name)
                .filter(name -> name.startsWith("broker-server/services/"))
                .map(name -> name.substring(name.lastIndexOf('/') + 1)))
        .containsExactlyInAnyOrderElementsOf(SERVICES.keySet());
    assertThat(classesOf("test"))
        .containsAll(SERVICES.values().stream().map("io.tern."::concat).toList())
        .contains("io.tern.client.live.LeaderKilledTest");
  }

  @Test
  void theHostedWorkflowRunsTheSameTiers() throws IOException {
    assertThat(Files.readString(root.resolve(".ci/run")))
        .contains("set -- test lint test-system test-slice\n");
    assertThat(Files.readString(root.resolve(".github/workflows/check.yml")))
        .contains("run: make test\n", "targets: [lint test-system, test-slice]");
  }

  private Set<String> classesOf(String tier) {
    Set<String> names = new HashSet<>();
    Selection.parse(tier).forEach(selection -> names.addAll(classesOf(selection)));
    return names;
  }

  private List<String> classesOf(Selection selection) {
    return modules.stream()
        .flatMap(module -> selection.classesOf(module).stream())
        .map(TestClass::name)
        .toList();
  }

  /**
   * The classes of the current slice and of those that follow, until one begins at a known class.
   */
  private Set<String> oneRotation() {
    Set<String> names = new HashSet<>();
    Slice slice = Slice.current(root);
    do {
      assertThat(slice.seconds())
          .as("the seconds of the slice %s; split its longest class", slice.classes())
          .isLessThan(MAX_SLICE_SECONDS);
      names.addAll(classesOf(Selection.slice(slice)));
      slice = Slice.from(root, slice.next());
    } while (!names.contains(slice.classes().getFirst()));
    return names;
  }
}
