package io.tern.clients;

import static io.tern.clients.ApplicationCluster.BOTH;
import static io.tern.clients.ApplicationCluster.CONSUMER;
import static io.tern.clients.ApplicationCluster.PRODUCER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.conformance.PrintedCommands;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/**
 * KCL, KPL and Spring's Kinesis binder, as processes whose only server is Tern, with the settings
 * and the permissions that the manual gives.
 */
@Tag("streams")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class KinesisApplicationsTest {
  static final Duration WITHIN = Duration.ofMinutes(6);

  private static final List<String> KCL = List.of("kcl2", "kcl3");

  private final PrintedCommands page = PrintedCommands.of("docs/streams/kinesis-applications.md");
  private final ApplicationCluster cluster;
  private final KinesisClient kinesis;

  KinesisApplicationsTest() throws Exception {
    ApplicationCluster.buildPrograms();
    cluster =
        new ApplicationCluster(
            page.block("## Permissions", "json", 1), page.block("## Permissions", "json", 2));
    kinesis = SdkSettings.kinesis(cluster.endpoint());
  }

  /** The libraries retry or only log most errors, so a test could pass in spite of these. */
  @AfterEach
  void nothingWasDeniedOrUnsupported() {
    Map<String, Long> requests = cluster.requests();
    System.out.println(requests);
    cluster.reset();
    assertThat(requests.keySet())
        .noneMatch(kind -> kind.matches(".* .*(Denied|Invalid|Valid|Serial|Unknown|Unsupp).*"));
  }

  @AfterAll
  void stop() {
    kinesis.close();
    cluster.close();
  }

  @Test
  void kclSurvivesTheLossOfAWorkerAndOfTheLeaderDuringASplit() throws IOException {
    assertUses("Workers.java", page.block("## KCL", "java", 1));
    assertUses("Kcl3Worker.java", page.block("### KCL 3", "java", 1));
    List<KclApplication> applications = new ArrayList<>();
    List<Process> victims = new ArrayList<>();
    Map<String, List<String>> argumentsByKcl = new HashMap<>();
    for (String kcl : KCL) {
      List<String> arguments = argumentsByKcl.computeIfAbsent(kcl, _ -> new ArrayList<>());
      for (String name : List.of("shop-" + kcl + "-polling", "shop-" + kcl + "-fan-out")) {
        applications.add(new KclApplication(name, cluster, kinesis));
        arguments.addAll(List.of(name, name));
      }
      victims.add(startWorker(kcl, "victim", cluster.endpoint(), arguments));
    }
    // KCL 3.5 stops a worker that loses the race to set up a new application.
    applications.forEach(KclApplication::writeRound);
    patiently("the first worker reads")
        .untilAsserted(() -> applications.forEach(KclApplication::assertAllProcessed));
    for (String kcl : KCL) {
      startWorker(kcl, "survivor", cluster.endpoint(), argumentsByKcl.getOrDefault(kcl, List.of()));
    }
    patiently("two workers share the shards")
        .untilAsserted(() -> {
          applications.forEach(KclApplication::writeRound);
          assertThat(applications).allMatch(KclApplication::isShared);
        });

    // The parent gets records that nobody reads until its children have some too.
    victims.forEach(ApplicationCluster::kill);
    applications.forEach(KclApplication::writeRound);
    applications.forEach(application -> application.splitShardOf("victim"));
    applications.forEach(KclApplication::writeRound);
    cluster.leader().kill();
    for (int i = 0; i < 10; i++) {
      applications.forEach(KclApplication::writeRound);
    }

    patiently("all records are processed")
        .untilAsserted(() -> applications.forEach(KclApplication::assertAllProcessed));
    applications.forEach(KclApplication::assertOrder);
    assertThat(cluster.requests())
        .containsKeys("GetRecords none", "SubscribeToShard none", "PutMetricData none");
  }

  @Test
  void kclReadsWhatKplAggregatesOverTls() throws Exception {
    assertUses("KplProducer.java", page.block("## KPL", "java", 1));
    kinesis.createStream(request -> request.streamName("clicks").shardCount(2));
    long metricsBefore = metricUploads();
    URI tern = cluster.tlsEndpoint();
    String caFile = cluster.tls.file("ca.crt").toString();
    Process producer =
        cluster.start(
            "kpl",
            PRODUCER,
            "kpl",
            List.of("KplProducer", tern.getHost(), "" + tern.getPort(), caFile, "clicks"));

    // KPL aggregates only once it has listed the shards, which it does for its first record.
    List<String> written = send(producer, "first", 1);
    patiently("KPL uploads its metrics").until(() -> metricUploads() > metricsBefore);
    written.addAll(send(producer, "click", 2_000));
    producer.getOutputStream().close();
    assertThat(producer.waitFor(WITHIN.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(producer.exitValue()).as("the exit code of KPL's program").isZero();

    List<Journal> journals = new ArrayList<>();
    for (String kcl : KCL) {
      journals.add(Journal.create(cluster.folder, "shop-clicks-" + kcl));
      startWorker(kcl, "reader", tern, List.of("clicks", "shop-clicks-" + kcl));
    }
    for (Journal journal : journals) {
      awaitProcessed(journal, written);
      assertThat(journal.data()).hasSameSizeAs(written);
      assertThat(journal.entries()).as("aggregated").anyMatch(entry -> entry.subSequence() > 0);
      System.out.printf(
          "KPL: %d user records in %d Kinesis records%n",
          written.size(),
          journal.entries().stream().filter(entry -> entry.subSequence() == 0).count());
    }
  }

  @Test
  void aSpringInstanceContinuesAtTheCheckpointsOfOneThatWasKilled() throws IOException {
    kinesis.createStream(request -> request.streamName("orders").shardCount(2));
    Files.writeString(
        cluster.folder.resolve("application.properties"),
        page.block("## Spring Cloud Stream", "properties", 1)
                .replace("http://localhost:9324", cluster.endpoint().toString())
            + "spring.cloud.stream.kinesis.binder.locks.lease-duration=10s\n");
    Journal journal = Journal.create(cluster.folder, "orders");
    Map<String, Process> instances = new HashMap<>();
    for (String name : List.of("one", "two")) {
      List<String> command = List.of("BinderInstance", "--instance=" + name);
      instances.put(name, cluster.start("binder-" + name, BOTH, "binder", command));
    }

    // A checkpoint follows each batch, so the later orders of a shard prove that of the early ones.
    for (String phase : List.of("early", "later")) {
      for (Map.Entry<String, Process> instance : instances.entrySet()) {
        awaitProcessed(journal, send(instance.getValue(), phase + "-" + instance.getKey(), 40));
      }
    }
    assertThat(journal.owners()).hasSize(2);
    String victim = journal.entries().getLast().worker();
    ApplicationCluster.kill(Objects.requireNonNull(instances.remove(victim)));
    int beforeKill = journal.entries().size();
    awaitProcessed(journal, send(instances.values().iterator().next(), "last", 40));

    assertThat(journal.owners().values()).doesNotContain(victim);
    assertThat(journal.entries().stream().skip(beforeKill))
        .noneMatch(entry -> entry.data().startsWith("early"));
    System.out.printf(
        "Spring: %d records written, %d processed%n",
        journal.data().size(), journal.entries().size());
  }

  private Process startWorker(String kcl, String worker, URI tern, List<String> applications)
      throws IOException {
    String main = kcl.replace("kcl", "Kcl") + "Worker";
    List<String> command = new ArrayList<>(List.of(main, tern.toString(), worker));
    command.addAll(applications);
    return cluster.start(kcl + "-" + worker, CONSUMER, kcl, command);
  }

  /** Gives a program so many records to write, and returns them. */
  private static List<String> send(Process program, String prefix, int count) throws IOException {
    List<String> lines = IntStream.range(0, count).mapToObj(i -> prefix + "-" + i).toList();
    program.getOutputStream().write((String.join("\n", lines) + "\n").getBytes(UTF_8));
    program.getOutputStream().flush();
    return new ArrayList<>(lines);
  }

  private void awaitProcessed(Journal journal, List<String> records) {
    patiently(records.getLast() + " and those before it are processed")
        .until(() -> journal.data().containsAll(records));
  }

  private long metricUploads() {
    return cluster.requests().getOrDefault("PutMetricData none", 0L);
  }

  private ConditionFactory patiently(String what) {
    return await(what + "; the logs are in " + cluster.folder)
        .atMost(WITHIN)
        .pollInSameThread()
        .pollInterval(Duration.ofSeconds(1));
  }

  private static void assertUses(String program, String printed) throws IOException {
    assertThat(Files.readString(ApplicationCluster.PROGRAMS.resolve(program)))
        .containsIgnoringWhitespaces(printed);
  }
}
