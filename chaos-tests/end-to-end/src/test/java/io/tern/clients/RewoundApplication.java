package io.tern.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.CheckpointTable;
import io.tern.command.ClientCommands;
import io.tern.command.output.Console;
import io.tern.commandline.Outcome;
import io.tern.conformance.ClosedRun;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/**
 * A KCL application to be reset, with a stream of its name. The stream gets records in four phases.
 * After the second, shard 0 is split into 2 and 3. After the third, in which shard 1 gets nothing,
 * 3 and 1 are merged into 4.
 */
final class RewoundApplication {
  private static final int KEYS = 8;
  private static final long PHASE_GAP_MILLIS = 500;

  final String name;

  private final ApplicationCluster cluster;
  private final KinesisClient kinesis;
  private final Journal journal;
  private final Path credentials;
  private final List<Instant> beginnings = new ArrayList<>();

  /** As "key:phase". */
  private final List<String> written = new ArrayList<>();

  /** How many entries of the journal precede the last reset. */
  private int earlierEntries;

  RewoundApplication(String name, ApplicationCluster cluster, KinesisClient kinesis)
      throws IOException {
    this.name = name;
    this.cluster = cluster;
    this.kinesis = kinesis;
    this.journal = Journal.create(cluster.folder, name);
    this.credentials =
        Files.writeString(
            cluster.folder.resolve(name + ".key"),
            "AWS_ACCESS_KEY_ID=%s%nAWS_SECRET_ACCESS_KEY=%1$s".formatted(ClosedRun.OWNER));
    kinesis.createStream(r -> r.streamName(name).shardCount(2));
    writePhase(KEYS);
    writePhase(KEYS);
    kinesis.splitShard(
        r -> r.streamName(name).shardToSplit(shard(0)).newStartingHashKey(hash(KEYS / 4)));
    writePhase(KEYS / 2);
    kinesis.mergeShards(
        r -> r.streamName(name).shardToMerge(shard(3)).adjacentShardToMerge(shard(1)));
    writePhase(KEYS);
  }

  private void writePhase(int keys) {
    long beginMillis = System.currentTimeMillis() + PHASE_GAP_MILLIS / 2;
    await().until(() -> System.currentTimeMillis() > beginMillis + PHASE_GAP_MILLIS / 2);
    for (int i = 0; i < keys; i++) {
      String data = i + ":" + beginnings.size();
      String hash = hash(i);
      kinesis.putRecord(r ->
          r.streamName(name)
              .partitionKey("key")
              .explicitHashKey(hash)
              .data(SdkBytes.fromUtf8String(data)));
      written.add(data);
    }
    beginnings.add(Instant.ofEpochMilli(beginMillis));
  }

  private static String hash(int key) {
    return BigInteger.valueOf(key).shiftLeft(128).divide(BigInteger.valueOf(KEYS)).toString();
  }

  private static String shard(int index) {
    return "shardId-%012d".formatted(index);
  }

  /** Since the last reset it has processed this phase and all later ones, and shows no lag. */
  void assertCaughtUpFrom(int phase, String worker) {
    assertThat(byKey(processed().stream().distinct().toList()))
        .as("what %s has processed of each key", name)
        .isEqualTo(byKey(written.stream().filter(data -> phaseOf(data) >= phase).toList()));
    JsonNode lag = lag();
    assertThat(lag.path("records").asText()).as("%s", lag).isEqualTo("0");
    assertThat(lag.get("uncertain").asBoolean()).isFalse();
    assertThat(lag.findValuesAsText("owner")).as("%s", lag).contains(worker);
  }

  private List<String> processed() {
    return journal.entries().stream().skip(earlierEntries).map(Journal.Entry::data).toList();
  }

  private static Map<Character, List<String>> byKey(List<String> records) {
    return records.stream().collect(Collectors.groupingBy(data -> data.charAt(0)));
  }

  private static int phaseOf(String data) {
    return Integer.parseInt(data.substring(data.indexOf(':') + 1));
  }

  private JsonNode lag() {
    JsonNode applications = tern("lag", name, name, "--output=json").json().get("applications");
    assertThat(applications).hasSize(1);
    return applications.get(0);
  }

  /** KCL does this too, but only after some minutes. */
  void deleteFinishedLeases() {
    try (DynamoDbClient tables =
        CheckpointTable.client(cluster.endpoint(), ClosedRun.OWNER, ClosedRun.OWNER)) {
      for (int index : List.of(0, 1, 3)) {
        tables.deleteItem(
            r -> r.tableName(name).key(Map.of("leaseKey", AttributeValue.fromS(shard(index)))));
      }
    }
  }

  Outcome reset(int phase, String option) {
    earlierEntries = journal.entries().size();
    return tern("reset", name, name, "--to=" + beginnings.get(phase), option);
  }

  private Outcome tern(String... words) {
    List<String> line = new ArrayList<>(List.of("stream"));
    line.addAll(List.of(words));
    line.add("--endpoint=" + cluster.leader().address().grpc());
    line.add("--credentials=" + credentials);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Console console =
        new Console(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            InputStream.nullInputStream(),
            () -> false);
    int exit = ClientCommands.commands(console).execute(line.toArray(String[]::new));
    return new Outcome(exit, out.toString(), err.toString());
  }
}
