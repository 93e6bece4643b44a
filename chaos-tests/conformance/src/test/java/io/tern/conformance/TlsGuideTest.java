package io.tern.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.FreePorts;
import io.tern.chaos.ServerCommand;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/security/tls.md as they are printed, and a node's calls to its own ports.
 */
@Tag("security")
class TlsGuideTest {
  private static final String SCRIPT =
      """
      PATH=$PWD/deploy/local:$PATH; cd "$FOLDER"
      MAKE
      SERVE --stop-when-ready --data "$FOLDER/training"
      SERVE --data "$FOLDER/data" >node.log 2>&1 &
      node=$!
      trap 'kill $node; wait $node || true' EXIT
      until "$JAVA_HOME/bin/java" -Xmx16m -cp "$JAR" io.tern.node.HealthCheck 2>health.log; do
        kill -0 $node; sleep 1
      done
      CALL
      RENEW
      until grep 'renewed file=.*tls.crt' node.log; do sleep 1; done
      CALL
      openssl verify -x509_strict -CAfile certificates/ca.crt certificates/tls.crt
      tern queue list --endpoint localhost:$TERN_GRPC_PORT || true
      tern serve --tls-admin || true
      """;

  @Test
  void theGuideIsRunAsItIsPrinted(@TempDir Path folder) throws Exception {
    PrintedCommands page = PrintedCommands.of("docs/security/tls.md");
    List<String> ports = FreePorts.find(5).stream().map(String::valueOf).toList();
    String commands =
        SCRIPT
            .replace("MAKE", page.block("## Enable TLS"))
            .replace("SERVE", page.block("Copy the same files").strip())
            .replace("CALL", page.block("## Clients"))
            .replace("RENEW", page.block("## Renewal"))
            .replace(":9324", ":$TERN_PORT")
            .replace(":9325", ":$TERN_ADMIN_PORT")
            .replace(":9328", ":$TERN_GRPC_PORT");
    Map<String, String> environment =
        new HashMap<>(
            Map.of(
                "FOLDER",
                folder.toString(),
                "JAR",
                ServerCommand.fromBuild().jar().toString(),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "AWS_ACCESS_KEY_ID",
                "test",
                "AWS_SECRET_ACCESS_KEY",
                "test",
                "AWS_DEFAULT_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true"));
    List<String> names = List.of("", "ADMIN_", "PEER_", "RAFT_", "GRPC_");
    for (int i = 0; i < names.size(); i++) {
      environment.put("TERN_" + names.get(i) + "PORT", ports.get(i));
    }
    assertThat(PrintedCommands.run("tls", commands, environment))
        .contains(
            "https://localhost:" + ports.getFirst() + "/000000000000/orders",
            "tern: This port takes TLS only",
            "tern: --tls-certificate is missing")
        .containsOnlyOnce("a new certificate authority");
  }
}
