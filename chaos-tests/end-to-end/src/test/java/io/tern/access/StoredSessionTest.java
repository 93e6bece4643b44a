package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.FileTrees;
import io.tern.chaos.NodeProcess;
import io.tern.commandline.Tern;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session depends on the stored versions of its role and its key, so those must not change. */
@Tag("recovery")
class StoredSessionTest {

  @Test
  void aSessionSurvivesARestartAndARestore(@TempDir Path folder) throws Exception {
    try (ClosedNode closed = new ClosedNode("stored-session")) {
      Visitor user = closed.user(ClosedNode.A, "anna", "*", List.of("sts:AssumeRole"));
      String role = closed.role("worker", "{'AWS':'" + ClosedNode.A + "'}");
      Visitor session =
          user.in(user.call("sts AssumeRole", "RoleArn=" + role, "RoleSessionName=tea"));
      String id = session.call("sts GetCallerIdentity").get("UserId");
      NodeProcess node = closed.nodes().getFirst();

      node.kill();
      node.start();
      node.awaitReady();
      assertThat(session.call("sts GetCallerIdentity").get("UserId")).isEqualTo(id);

      Tern tern = new Tern(Map.of());
      String backup = folder.resolve("backup").toString();
      tern.run(ClosedNode.signed(closed.owner, folder.resolve("key"), "cluster", "backup", backup))
          .done();
      node.kill();
      FileTrees.delete(closed.data());
      tern.run("cluster", "restore", backup, "--data=" + closed.data()).done();
      node.start();
      node.awaitReady();
      assertThat(session.call("sts GetCallerIdentity").get("UserId")).isEqualTo(id);
    }
  }
}
