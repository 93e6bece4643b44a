package io.tern.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The CronJob runs the backup command with the keys and volumes that its destination needs. */
class BackupCronJobTest {
  @TempDir private Path scratch = Path.of("");

  private Map<String, Object> pod(String values) throws IOException {
    Rendered rendered = Rendered.of(Files.writeString(scratch.resolve("values.yaml"), values));
    assertThat(KubernetesSchemas.problem(rendered.first("CronJob"))).isEmpty();
    assertThat(rendered.at("CronJob", "spec", "concurrencyPolicy")).isEqualTo("Forbid");
    return Chart.map(rendered.at("CronJob", "spec", "jobTemplate", "spec", "template", "spec"));
  }

  private static List<String> ofContainer(Map<String, Object> pod, String list) {
    Map<String, Object> container = Chart.map(Chart.list(pod.get("containers")).getFirst());
    return Chart.list(container.get(list)).stream().map(String::valueOf).toList();
  }

  @Test
  void theManualsValuesBackUpToABucketWithItsOwnKey() throws IOException {
    String page = Files.readString(Path.of("..", "..", "docs/operation/backup.md"));
    Map<String, Object> pod = pod(page.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1"));
    assertThat(String.join(" ", ofContainer(pod, "args")))
        .isEqualTo(
            "cluster backup https://s3.eu-west-1.amazonaws.com/my-bucket/tern --keep=7"
                + " --max-age=26h --verify --endpoint=tern:9328");
    assertThat(ofContainer(pod, "env").toString())
        .contains("TERN_ROOT_ACCESS_KEY", "TERN_ROOT_SECRET_KEY", "eu-west-1");
    assertThat(ofContainer(pod, "envFrom"))
        .containsExactly("{secretRef={name=tern-backup-bucket}}");
  }

  @Test
  void oneMorePodArchivesTheLogInTheSameSet() throws IOException {
    String values = "backup: {enabled: true, claim: mine, archiveLog: true}\n";
    Rendered rendered = Rendered.of(Files.writeString(scratch.resolve("values.yaml"), values));
    assertThat(KubernetesSchemas.problem(rendered.first("Deployment"))).isEmpty();
    assertThat(Chart.map(rendered.at("Deployment", "spec", "template", "metadata", "labels")))
        .containsAllEntriesOf(
            Chart.map(rendered.at("Deployment", "spec", "selector", "matchLabels")));
    assertThat(
            ofContainer(Chart.map(rendered.at("Deployment", "spec", "template", "spec")), "args"))
        .containsExactly("cluster", "backup", "/backups/tern", "--follow", "--endpoint=tern:9328");
  }

  @Test
  void aClaimIsMountedAndTlsIsUsed() throws IOException {
    Map<String, Object> pod =
        pod(
            """
            backup: {enabled: true, claim: mine, keep: 2, verify: false}
            tls: {clients: required, clientsSecret: certificate}
            """);
    assertThat(String.join(" ", ofContainer(pod, "args")))
        .isEqualTo(
            "cluster backup /backups/tern --keep=2 --max-age=26h --endpoint=tern.tern.svc:9328"
                + " --ca=/etc/tern/ca/ca.crt");
    assertThat(ofContainer(pod, "volumeMounts").toString()).contains("/backups", "/etc/tern/ca");
    assertThat(String.valueOf(pod.get("volumes")))
        .contains("claimName=mine", "secretName=certificate");
  }

  @Test
  void aWebIdentityAndAPrivateAuthorityNeedNoKey() throws IOException {
    Map<String, Object> pod =
        pod(
            "backup: {enabled: true, bucket: 'https://s/b', serviceAccount: mine, roleArn: role,"
                + " stsEndpoint: 'https://s', caSecret: store}");
    assertThat(pod).containsEntry("serviceAccountName", "mine");
    assertThat(ofContainer(pod, "args")).contains("--bucket-ca=/etc/tern/bucket/ca.crt");
    assertThat(ofContainer(pod, "env").toString())
        .contains("AWS_ROLE_ARN", "/etc/tern/bucket/token", "AWS_ENDPOINT_URL_STS");
    assertThat(pod.toString())
        .contains("serviceAccountToken", "name=store")
        .doesNotContain("envFrom");
  }

  @Test
  void aCredentialsFileIsMountedSoThatItCanChange() throws IOException {
    Map<String, Object> pod =
        pod("backup: {enabled: true, bucket: 'https://s/b', credentialsSecret: renewed}");
    assertThat(ofContainer(pod, "args"))
        .contains("--bucket-credentials-file=/etc/tern/bucket/credentials");
    assertThat(pod.toString()).contains("name=renewed", "mountPath=/etc/tern/bucket");
  }
}
