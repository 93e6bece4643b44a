package io.tern.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.chaos.SdkClient;
import io.tern.chaos.restart.SdkLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A new release is closed, encrypted and private; one from before goes on, and can become so. */
@Tag("alone")
@Tag("kubernetes")
class ClosedReleaseTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void podsSignInWithTheirServiceAccountsAndSecretsOutliveTheRelease() throws IOException {
    try (TernRelease tern = TernRelease.install()) {
      assertThat(tern.tern("access", "mode")).endsWith("closed");
      Map<String, String> secrets = tern.secrets();
      assertThat(secrets)
          .containsOnlyKeys("tern-root", "tern-master-key", "tern-nodes-tls", "tern-clients-tls");
      tern.tern("queue", "create", "orders");

      String worker = tern.kubectl().namespace() + "/worker";
      tern.set(
          Map.of(
              "access.declared.roles.worker.trust.serviceAccount",
              worker,
              "access.declared.roles.worker.policies[0]",
              "TernSend"));
      tern.awaitJobs();
      ClientPods pods = new ClientPods(tern.kubectl(), folder);
      assertThat(pods.run("worker", "send-message", "--message-body=tea")).contains("MessageId");
      assertThat(pods.run("worker", "purge-queue")).contains("AccessDenied", "assumed-role/worker");
      assertThat(pods.run("other", "send-message", "--message-body=no"))
          .contains("AccessDenied", "AssumeRoleWithWebIdentity");
      assertThat(pods.run("stranger", "receive-message", "--no-sign-request"))
          .contains("AccessDenied", "anonymous");

      tern.uninstall();
      tern.set(Map.of("tls.clients", "required", "tls.admin", true));
      tern.awaitJobs();
      assertThat(tern.secrets()).isEqualTo(secrets);
      assertThat(tern.tern("queue", "receive", "orders")).contains("tea");
    }
  }

  @Test
  void anOpenClusterOfTheLastReleaseIsUpgradedAndClosedUnderLoad() {
    try (TernRelease tern = TernRelease.installLastRelease(folder);
        SqsClient sqs = SdkClient.usual(tern.endpoint())) {
      String url = sqs.createQueue(r -> r.queueName("kept")).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody("from before"));
      SdkLoad.unnoticed(
          "last-release",
          tern.endpoint(),
          seen -> {
            tern.upgradeToThisVersion();
            tern.awaitJobs();
            assertThat(tern.tern("access", "mode")).endsWith("open");
            assertThat(tern.secrets()).containsOnlyKeys("tern-root");
            assertThatThrownBy(() -> tern.set("tls.nodes", "require"))
                .hasMessageContaining("one step with each upgrade");
            for (String step : List.of("accept", "prefer", "require")) {
              tern.set("tls.nodes", step);
            }
            // kubectl does not keep the order between this output and the warning on stderr.
            assertThat(tern.tern("access", "mode", "closed").lines()).contains("closed");
            seen.awaitCalls();
          });
      assertThat(tern.tern("queue", "receive", "kept")).contains("from before");
    }
  }
}
