package io.tern.contract;

import static io.tern.contract.ContractNode.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every declared resource type has a quota, and refuses exactly the resource beyond it. */
@Tag("limits")
class QuotaContractTest {
  private static final int CALLERS = 4;

  static Stream<Sample> samples() {
    return Sample.all().stream().filter(each -> !each.isExempt("quota"));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void theQuotaRefuses(Sample sample, @TempDir Path folder) {
    String[] quota = sample.value("quota").split(" ", 2);
    int limit = Integer.parseInt(quota[0]);
    try (Destination destination = new Destination(folder, /* hasTls= */ false);
        ContractNode node = new ContractNode(destination, List.of())) {
      destination.setDown(true);
      String base = node.prepare(sample, "base").name();
      Supplier<String> create =
          () ->
              node.error(
                  OWNER,
                  new Instance(sample, node.newName("many"), "")
                      .call(sample.has("fill") ? "fill" : "create")
                      .replace("{base}", base));

      // A small quota may be within one parent, whose concurrent changes would be throttled.
      assertThat(
              IntStream.range(0, limit)
                  .boxed()
                  .gather(Gatherers.mapConcurrent(limit < 100 ? 1 : CALLERS, _ -> create.get()))
                  .distinct())
          .containsExactly("");

      assertThat(create.get()).contains(quota[1]);
      assertThat(
              node.list(OWNER, "without_status: true type: '" + sample.type() + "'").getMatching())
          .isEqualTo(limit);
    }
  }
}
