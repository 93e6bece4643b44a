package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.clients.ClientProcess;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random questions are decided as an evaluator decides them that is not ours. {@code make suite
 * NAME=policies} asks many more, or others.
 */
@Tag("system")
class PolicyJudgeTest {
  private static final int CASES = Integer.getInteger("tern.policies", 2_000);
  private static final long SEED = Long.getLong("tern.policies.seed", 20_261_223);
  private static final Path TOLD = Checkout.tests("target", "clients", "policies.txt");

  @Test
  void everyCaseIsDecidedAsTheJudgeSays(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path cases = folder.resolve("cases.jsonl");
    RandomPolicies written = new RandomPolicies(SEED);
    try (Writer out = Files.newBufferedWriter(cases)) {
      for (int i = 0; i < CASES; i++) {
        out.write(written.next().line() + "\n");
      }
    }

    Map<String, Integer> verdicts = new TreeMap<>();
    List<String> differences = new ArrayList<>();
    RandomPolicies asked = new RandomPolicies(SEED);
    try (ClientProcess judge =
        ClientProcess.start("policies", List.of("node", "judges/policies.js", cases.toString()))) {
      for (int i = 0; i < CASES; i++) {
        PolicyCase each = asked.next();
        String ours = each.verdict();
        String theirs = judge.line();
        verdicts.merge(ours, 1, Integer::sum);
        if (!ours.equals(theirs)) {
          differences.add("%d: we %s, judge %s: %s".formatted(i, ours, theirs, each.line()));
        }
      }
    }

    Files.write(TOLD, differences);
    assertThat(differences.size())
        .as("differences of %d cases of seed %d, which are in %s", CASES, SEED, TOLD)
        .isZero();
    // Otherwise nothing was compared but refusals.
    assertThat(verdicts)
        .hasSize(3)
        .allSatisfy((_, count) -> assertThat(count).isGreaterThan(CASES / 10));
  }
}
