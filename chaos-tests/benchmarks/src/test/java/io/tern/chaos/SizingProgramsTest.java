package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.conformance.PrintedCommands;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The programs that measure scaling and sizes run to their end. Only their counts are judged. */
@Tag("benchmarks")
@Tag("alone")
class SizingProgramsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long LONGEST_RUN_SECONDS = 600;

  @Test
  void nodes_that_join_take_a_part_of_each_kind_of_work() throws Exception {
    List<JsonNode> work =
        steps(run("scaling", "--nodes 6 --warmup 5 --duration 5 --repeat 1 --rate 10"), "work");
    assertThat(work).extracting(step -> step.path("nodes").asInt()).containsExactly(3, 6);
    for (String kind : List.of("requests", "commands led", "entries applied")) {
      assertThat(work.getLast().path("a_second").path(kind))
          .as(kind)
          .hasSize(6)
          .allMatch(count -> count.asDouble() > 0);
    }
  }

  @Test
  void the_sizing_rule_is_made_from_every_kind_of_message() throws Exception {
    List<JsonNode> results = run("sizes", "--sizes medium --warmup 5 --duration 2 --scale 0.3");
    assertThat(steps(results, "rule").getFirst().path("as_standard")).hasSize(4);
    assertThat(steps(results, "prediction")).hasSize(2);
    JsonNode counts = steps(results, "size").getFirst().path("a_second");
    for (String counter : List.of("entries", "fsyncs", "network_bytes")) {
      assertThat(counts.path(counter).asDouble()).as(counter).isPositive();
    }
  }

  @Test
  void the_small_size_survives_a_backlog_a_backup_and_a_restart() throws Exception {
    JsonNode summary = steps(run("small", "--minutes 1 --backlog 5000"), "summary").getFirst();
    assertThat(summary.required("oom_kills").asInt()).isZero();
    assertThat(summary.required("ended_nodes").asInt()).isZero();
    assertThat(summary.at("/backlog/received").asLong()).isPositive();
    assertThat(summary.at("/backlog/backup_bytes").asLong()).isPositive();
  }

  /** Exit status 1 is accepted, because a call may time out on a slow machine. */
  private static List<JsonNode> run(String program, String options)
      throws IOException, InterruptedException {
    String name = "test-" + program;
    String output =
        PrintedCommands.run(
            name,
            "chaos-tests/load/bench.sh %s --name %s %s || [ $? = 1 ]"
                .formatted(program, name, options),
            Map.of("JAVA_HOME", System.getProperty("java.home")),
            LONGEST_RUN_SECONDS);
    assertThat(output).doesNotContain("FAILED", "Traceback");
    List<JsonNode> results = new ArrayList<>();
    for (String line : Files.readAllLines(Checkout.tests("load", "target", name + ".jsonl"))) {
      results.add(JSON.readTree(line));
    }
    assertThat(results).allMatch(step -> step.path("lost").asLong() == 0);
    return results;
  }

  private static List<JsonNode> steps(List<JsonNode> results, String name) {
    return results.stream().filter(step -> step.path("step").asText().equals(name)).toList();
  }
}
