package io.tern.node.backup;

import static io.tern.recording.RecordingServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.outbound.AwsAccess;
import io.tern.node.outbound.BucketFailure;
import io.tern.node.outbound.TestCertificate;
import io.tern.recording.RecordingServer;
import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Names in buckets as their signatures need them, and what a bucket may answer on the way. */
class BucketBackupStoreTest {
  private static final AwsAccess KEYS =
      new BucketOptions()
          .access(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "secret"));

  private final Deque<Answer> answers = new ArrayDeque<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final RecordingServer bucket;

  private record Answer(int status, String body) {}

  BucketBackupStoreTest() throws IOException {
    bucket = RecordingServer.start();
    bucket.handle(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String source = exchange.getRequestHeaders().getFirst("X-Amz-Copy-Source");
            requests.add(
                exchange.getRequestMethod()
                    + " "
                    + exchange.getRequestURI().getPath()
                    + (source == null ? "" : " from " + source));
            Answer next = answers.isEmpty() ? new Answer(200, "") : answers.remove();
            respond(exchange, next.status(), next.body());
          }
        });
  }

  @AfterEach
  void stop() {
    bucket.close();
  }

  @Test
  void whoMayNotListIsToldThatNothingIsThere() {
    answers.add(new Answer(403, "<Error><Code>AccessDenied</Code></Error>"));
    assertThatThrownBy(() -> place().open("manifest"))
        .isInstanceOf(NoSuchFileException.class)
        .hasMessageContaining("s3:GetObject");
  }

  @ParameterizedTest
  @CsvSource({"AccessDenied, 200", "AccessDenied, 403", "InvalidObjectState, 200"})
  void anUnreadableManifestOfASetIsNotAMissingOne(String code, int listing) throws IOException {
    answers.add(new Answer(403, "<Error><Code>" + code + "</Code></Error>"));
    answers.add(
        new Answer(
            listing, "<ListBucketResult><Key>monday/a/tern-backup.txt/0</Key></ListBucketResult>"));
    assertThatThrownBy(new BackupSet.Member("a", place().child("a"))::usableManifest)
        .hasMessageContaining(listing == 200 ? code : "403");
  }

  @Test
  void passingRefusalsAreTriedAgain() throws IOException {
    answers.add(new Answer(429, ""));
    answers.add(new Answer(400, "<Error><Code>RequestTimeout</Code></Error>"));
    answers.add(new Answer(503, "<Error><Code>SlowDown</Code></Error>"));
    place().complete("manifest", new byte[1]);
    assertThat(requests).hasSize(4).containsOnly("PUT /b/monday/manifest/0");
  }

  @Test
  void otherRefusalsAreNamedAtOnce() {
    answers.add(new Answer(403, "<Error><Code>AccessDenied</Code></Error>"));
    assertThatThrownBy(() -> place().complete("manifest", new byte[1]))
        .isInstanceOf(BucketFailure.class)
        .hasMessageContaining("answers 403 to PUT");
    assertThat(requests).hasSize(1);
  }

  @Test
  void theBucketCopiesEveryPieceOfAFileFromTheBase() throws IOException {
    answers.add(new Answer(200, "<CopyObjectResult/>"));
    answers.add(new Answer(200, "<CopyObjectResult/>"));
    assertThat(at("tuesday").reuse(place(), "part", ClusterLimits.BACKUP_PIECE_BYTES)).isTrue();
    assertThat(requests)
        .containsExactly(
            "PUT /b/tuesday/part/0 from /b/monday/part/0",
            "PUT /b/tuesday/part/1 from /b/monday/part/1");
  }

  @ParameterizedTest
  @CsvSource({"200, <Error/>", "200, ''", "403, <Error/>", "404, <Error/>", "501, <Error/>"})
  void aFileThatTheBucketDidNotCopyIsNotReused(int status, String body) throws IOException {
    answers.add(new Answer(status, body));
    assertThat(at("tuesday").reuse(place(), "part", 1)).isFalse();
    assertThat(requests).hasSize(1);
  }

  @Test
  void aBaseInADirectoryIsRefused() {
    assertThatThrownBy(() -> new SegmentBackup(place(), new FolderBackupStore(Path.of("monday"))))
        .hasMessageContaining("must both be directories, or both be buckets on the same host");
  }

  private BucketBackupStore place() throws IOException {
    return at("monday");
  }

  private BucketBackupStore at(String prefix) throws IOException {
    return BucketBackupStore.of(bucket.url() + "/b/" + prefix, KEYS);
  }

  @ParameterizedTest
  @CsvSource({
    "http://minio:9000/b/monday, http://minio:9000/b/monday",
    "http://minio:9000/b/dt=2026-12-22/x:y+z, http://minio:9000/b/dt%3D2026-12-22/x%3Ay%2Bz",
    "https://s3.example/b/a%20b/\u00e9, https://s3.example/b/a%20b/%C3%A9",
    "https://bucket.example, https://bucket.example",
  })
  void whatIsNotPlainIsEncodedOnce(String given, String url) throws IOException {
    assertThat(BucketBackupStore.of(given, KEYS).show("a")).isEqualTo(url + "/a");
  }

  @Test
  void anUploadIsRepeatedUntilTheBucketConfirmsIt() throws IOException {
    answers.add(new Answer(200, "<html>Please sign in</html>"));
    place().complete("manifest", new byte[1]);
    assertThat(requests).hasSize(2);
  }

  @Test
  void aPrivateAuthorityIsTrustedByOptionOrByVariable(@TempDir Path folder) throws Exception {
    TestCertificate certificate = TestCertificate.make(folder, "localhost");
    RecordingServer server = RecordingServer.start(certificate.serverContext());
    try {
      String url = server.url() + "/b";
      assertThatThrownBy(() -> ManifestFile.isIn(BackupStore.of(url, KEYS)))
          .hasMessageContaining("PKIX");
      BucketOptions options =
          CommandLine.populateCommand(new BucketOptions(), "--bucket-ca=" + certificate.pem());
      assertThat(ManifestFile.isIn(BackupStore.of(url, options.access(KEYS.environment()))))
          .isFalse();
      Map<String, String> environment = new HashMap<>(KEYS.environment());
      environment.put("AWS_CA_BUNDLE", certificate.pem().toString());
      assertThat(ManifestFile.isIn(BackupStore.of(url, new BucketOptions().access(environment))))
          .isFalse();
    } finally {
      server.close();
    }
  }
}
