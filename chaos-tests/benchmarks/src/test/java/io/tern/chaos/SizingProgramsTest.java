package io.tern.chaos;

import static java.util.stream.Collectors.joining;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The programs that measure costs and sizes run to their end. Only their counts are judged. */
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
    JsonNode counts = work.getLast().path("a_second");
    assertThat(counts.path("requests")).hasSize(6).allMatch(count -> count.asDouble() > 0);
    // Six small nodes have their queues in two partitions.
    assertThat(counts.path("commands led"))
        .filteredOn(count -> count.asDouble() > 10)
        .hasSizeGreaterThan(1);
    assertThat(counts.path("entries applied"))
        .filteredOn(count -> count.asDouble() > 10)
        .hasSizeGreaterThan(3);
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

  @Test
  void a_queue_works_beside_a_backlog_large_messages_and_a_purge() throws Exception {
    assertThat(steps(run("neighbours", "--servers tern-3 --warmup 1 --seconds 2"), "beside"))
        .hasSize(5)
        .allMatch(line -> line.required("lost").asLong() == 0);
  }

  /** A peer takes part if the machine has it, as in the benchmark itself. */
  @Test
  void the_rows_with_many_queues_run_on_tern_and_its_peers() throws Exception {
    String servers =
        PrintedCommands.run(
            "bench-peers",
            """
            cd chaos-tests/load
            python3 -B -c 'import servers; print(*servers.DEFAULT_SERVERS)'
            """,
            Map.of());
    List<String> peers = Stream.of("rabbitmq-3", "nats-3").filter(servers::contains).toList();
    List<JsonNode> results =
        run(
            "test-many-queues",
            "",
            "--warmup 0 --repeat 1 --duration 2 --servers tern-3-spread%s --rows %s"
                .formatted(
                    peers.stream().map(peer -> "," + peer).collect(joining()),
                    "cycle-16,cycle-16-queues12,fan-out-raw,fan-out-signed,publish-to-receive"));

    assertThat(results).allMatch(line -> line.path("msgs_per_s").asDouble() > 0);
    assertThat(rowsOn("tern-3-spread", results)).hasSize(5);
    assertThat(results).allMatch(line -> line.path("foreign").asLong() == 0);
    String report = Files.readString(Checkout.tests("load", "target", "test-many-queues.md"));
    assertThat(report).contains("CPU of cycle-16-queues12 / cycle-16", "p99 ms of publish-to");
    for (String peer : peers) {
      assertThat(rowsOn(peer, results)).contains("cycle-16", "cycle-16-queues12", "fan-out-raw");
      assertThat(report).contains("CPU of fan-out-raw / ");
    }
  }

  private static List<String> rowsOn(String server, List<JsonNode> results) {
    return results.stream()
        .filter(line -> line.path("server").asText().equals(server))
        .map(line -> line.path("row").asText())
        .toList();
  }

  @Test
  void every_row_of_the_sweep_runs() throws Exception {
    List<JsonNode> rows = run("sweep", "--servers tern-1 --warmup 0 --repeat 1 --duration 0.01");

    assertThat(rows).hasSizeGreaterThan(80).allMatch(row -> row.path("micros").asDouble() > 0);
  }

  private static List<JsonNode> run(String program, String options)
      throws IOException, InterruptedException {
    return run("test-" + program, program, options);
  }

  /** Exit status 1 is accepted, because a call may time out on a slow machine. */
  private static List<JsonNode> run(String name, String program, String options)
      throws IOException, InterruptedException {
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
