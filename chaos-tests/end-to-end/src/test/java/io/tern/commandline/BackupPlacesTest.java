package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.FileTrees;
import io.tern.chaos.SdkClient;
import io.tern.chaos.TernCluster;
import io.tern.clients.ClientProcess;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.ReceiptHandleIsInvalidException;

/** Where backups may be kept, and that one which is not whole is refused in one line. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("recovery")
class BackupPlacesTest {
  private static final String MANIFEST = "tern-backup.txt";

  private final TernCluster node = TernCluster.start(ClusterSpec.ofNodes("backup-places", 1));
  private final Tern tern = new Tern(node.grpcTargets().getFirst());

  /** There before the first test, which {@code folder} is not. */
  @TempDir private static Path shared = Path.of("");

  @TempDir private Path folder = Path.of("");
  private Path backup = Path.of("");

  @BeforeAll
  void backUp() {
    try (SqsClient sqs = SdkClient.of(node.endpoints().getFirst())) {
      String url = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("a message"));
    }
    backup = shared.resolve("backup");
    assertThat(tern.run("cluster", "backup", backup.toString()).done().out())
        .startsWith("backup written to " + backup + ": ")
        .containsPattern(": \\d+\\.\\d [KM]iB in 3 partitions")
        .contains("holds every message acknowledged before");
  }

  @Test
  void theManifestShowsItsMarkAsAReadableTime() throws IOException {
    String text = Files.readString(backup.resolve(MANIFEST));
    long mark = Long.parseLong(text.replaceFirst("(?s).*\nmark_millis: (\\d+).*", "$1"));
    assertThat(text).contains("acknowledged before " + Instant.ofEpochMilli(mark) + "\n");
  }

  @AfterAll
  void stop() {
    node.close();
  }

  private Outcome restore(Path place) {
    Path data = folder.resolve("data");
    Outcome outcome = tern.run("cluster", "restore", place.toString(), "--data", data.toString());
    assertThat(data.resolve("node.properties")).doesNotExist();
    assertThat(data.resolve("partitions")).doesNotExist();
    return outcome;
  }

  /** A copy that a test may damage. */
  private Path copy(String name) throws IOException {
    Path copy = folder.resolve(name);
    FileTrees.copy(backup, copy);
    return copy;
  }

  private static Path table(Path place) throws IOException {
    try (Stream<Path> tree = Files.walk(place)) {
      return tree.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
    }
  }

  @Test
  void anotherToolsNameOfABucketIsNoFolder() {
    Outcome outcome = tern.run("cluster", "backup", "s3://bucket/monday");
    assertThat(outcome.exit()).isEqualTo(2);
    assertThat(outcome.err()).contains("give the bucket as a URL");
  }

  @Test
  void whatIsInAFolderAlreadyStays() throws IOException {
    Path data = folder.resolve("old");
    Path old = Files.createDirectories(data.resolve("partitions/1")).resolve("x");
    Files.writeString(old, "of somebody");
    assertThat(tern.run("cluster", "restore", backup.toString(), "--data", data.toString()).exit())
        .isEqualTo(1);
    assertThat(old).exists();
  }

  @Test
  void anAlteredByteIsRefused() throws IOException {
    Path file = table(copy("altered"));
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    restore(folder.resolve("altered"))
        .failed(
            1, "the backup is damaged: the content of " + file + " does not match its checksum");
  }

  @Test
  void aShortOrMissingFileIsRefused() throws IOException {
    Path file = table(copy("short"));
    long bytes = Files.size(file);
    Files.write(file, new byte[] {1, 2, 3});
    restore(folder.resolve("short"))
        .failed(1, "the backup is damaged: " + file + " is 3 bytes long instead of " + bytes);
    Files.delete(file);
    restore(folder.resolve("short")).failed(1, "the backup is damaged: " + file + " is missing");
  }

  @Test
  void anIncompleteAlteredOrNewerBackupIsRefused() throws IOException {
    Path backup = copy("manifest");
    Path manifest = backup.resolve(MANIFEST);
    String text = Files.readString(manifest);
    Files.writeString(manifest, text.replace("mark_millis: ", "mark_millis: 1"));
    restore(backup).failed(1, manifest + " is damaged: its content does not match its checksum");
    Files.writeString(manifest, text.replace("tern-backup 1", "tern-backup 4"));
    restore(backup)
        .failed(
            1,
            manifest
                + " has format 4, this version reads up to 3: restore it with a newer version");
    Files.delete(manifest);
    restore(backup)
        .failed(1, manifest + " is missing: there is no backup, or it was not completed");
  }

  @Test
  void nothingIsOverwritten() {
    tern.run("cluster", "backup", backup.toString())
        .failed(1, "a backup already exists there, see " + backup.resolve(MANIFEST));
    Path used = node.dataOf(node.node(0));
    tern.run("cluster", "restore", backup.toString(), "--data", used.toString())
        .failed(1, "another process uses the data directory " + used);
  }

  @Test
  void onlyItsOwnerCanReadABackup() throws IOException {
    try (Stream<Path> tree = Files.walk(backup)) {
      for (Path path : tree.toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .as("%s", path)
            .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
      }
    }
  }

  /** Behind a proxy the default mode is closed, and the backup is of an open cluster. */
  @Test
  void aRestoredClusterIsClosedByItsOptionsAndRefusesLaterHandles() throws IOException {
    String oldHandle;
    try (SqsClient sqs = SdkClient.patient(node.endpoints().getFirst())) {
      oldHandle = firstHandleOfANewQueue(sqs);
    }
    ClusterSpec spec =
        ClusterSpec.ofNodes("backup-closed", 1)
            .leavesAtOnce()
            .withFlags("--access=closed", "--root-access-key=test", "--root-secret-key=test");
    try (TernCluster restored = TernCluster.start(spec, (_, data) -> restoreOpenBackup(data));
        SqsClient sqs = SdkClient.patient(restored.endpoints().getFirst())) {
      assertThat(firstHandleOfANewQueue(sqs)).isNotEqualTo(oldHandle);
      assertThatThrownBy(() -> sqs.deleteMessage(r -> r.queueUrl("late").receiptHandle(oldHandle)))
          .isInstanceOf(ReceiptHandleIsInvalidException.class);
      assertThat(Files.getPosixFilePermissions(restored.dataOf(restored.node(0))))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      theBucketsKeyIsRefusedWithAdvice(restored.grpcTargets().getFirst());
    }
  }

  private void restoreOpenBackup(Path data) {
    // Not in its shortest form, like the usual ./data.
    assertThat(
            tern.run(
                    "cluster",
                    "restore",
                    backup.toString(),
                    "--data=" + data.resolveSibling("./" + data.getFileName()))
                .done()
                .out())
        .contains("access mode open and 0 active access keys");
  }

  private static String firstHandleOfANewQueue(SqsClient sqs) {
    String url = sqs.createQueue(r -> r.queueName("late")).queueUrl();
    sqs.sendMessage(r -> r.queueUrl(url).messageBody("m"));
    return sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(20))
        .messages()
        .getFirst()
        .receiptHandle();
  }

  /** A server without handlers answers 404, as an empty bucket does. */
  private static void theBucketsKeyIsRefusedWithAdvice(String endpoint) throws IOException {
    RecordingServer bucket = RecordingServer.start();
    try {
      String place = bucket.url() + "/bucket/monday";
      Outcome refused =
          new Tern(Map.of("AWS_ACCESS_KEY_ID", "BUCKET", "AWS_SECRET_ACCESS_KEY", "secret"))
              .run("cluster", "backup", place, "--endpoint", endpoint);
      assertThat(refused.exit()).isEqualTo(1);
      assertThat(refused.err())
          .contains("InvalidClientTokenId", "the cluster's key with --credentials");
    } finally {
      bucket.close();
    }
  }

  @Test
  void aBucketKeepsABackup() throws Exception {
    try (ClientProcess s3 =
        ClientProcess.start("backup-s3", List.of("node", "javascript/s3.cjs"))) {
      String[] said = s3.line().split(" ", -1);
      String place = "http://127.0.0.1:" + said[0] + "/" + said[1] + "/tern/monday";
      Map<String, String> environment = new HashMap<>();
      environment.put("TERN_ENDPOINT", node.grpcTargets().getFirst());
      Outcome keyless = tern.run("cluster", "backup", place);
      assertThat(keyless.exit()).isEqualTo(2);
      assertThat(keyless.err()).contains("a bucket needs", "AWS_ACCESS_KEY_ID");
      // The stand-in knows this key, and refuses a wrong signature.
      environment.put("AWS_ACCESS_KEY_ID", "S3RVER");
      environment.put("AWS_SECRET_ACCESS_KEY", "S3RVER");
      Tern withKey = new Tern(environment);
      JsonNode told = withKey.run("cluster", "backup", place, "--output", "json").json();
      assertThat(told.get("partitions").asInt()).isEqualTo(3);
      try (TernCluster restored =
              TernCluster.start(
                  ClusterSpec.ofNodes("backup-bucket", 1),
                  (_, data) ->
                      withKey.run("cluster", "restore", place, "--data", data.toString()).done());
          SqsClient sqs = SdkClient.of(restored.endpoints().getFirst())) {
        String url = sqs.getQueueUrl(r -> r.queueName("kept")).queueUrl();
        assertThat(sqs.receiveMessage(r -> r.queueUrl(url)).messages())
            .singleElement()
            .satisfies(message -> assertThat(message.body()).isEqualTo("a message"));
      }
    }
  }
}
