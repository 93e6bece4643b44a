package io.tern.chaos.kubernetes;

import static org.awaitility.Awaitility.await;

import io.tern.conformance.PrintedCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Pods with the AWS CLI and no secret: the one that docs/operation/kubernetes.md prints. */
record ClientPods(Kubectl kubectl, Path folder) {
  private static final Duration ENDS_WITHIN = Duration.ofMinutes(5);

  /** Runs an operation on the queue "orders" under that service account; returns what it said. */
  String run(String serviceAccount, String... operation) throws IOException {
    String pod =
        PrintedCommands.of("docs/operation/kubernetes.md")
            .block("### Authenticate pods with OIDC", "yaml", 2)
            .replace("namespace: shop", "namespace: " + kubectl.namespace())
            .replace("tern.tern:", "tern:")
            // The pod runs beside the release, where the authority needs no copy.
            .replace(
                "configMap: {name: tern-ca}",
                "secret: {name: tern-clients-tls, items: [{key: ca.crt, path: ca.crt}]}")
            .replace("serviceAccountName: worker", "serviceAccountName: " + serviceAccount)
            .replace("receive-message", String.join(", ", operation));
    kubectl.run("create", "serviceaccount", serviceAccount);
    kubectl.run("create", "--filename=" + Files.writeString(folder.resolve("pod.yaml"), pod));
    await("the pod has ended")
        .atMost(ENDS_WITHIN)
        .pollInterval(Duration.ofSeconds(2))
        .until(() ->
            kubectl
                .run("get", "pod/worker", "--output=jsonpath={.status.phase}")
                .matches("Succeeded|Failed"));
    String said = kubectl.run("logs", "worker");
    kubectl.run("delete", "pod/worker", "serviceaccount/" + serviceAccount);
    return said;
  }
}
