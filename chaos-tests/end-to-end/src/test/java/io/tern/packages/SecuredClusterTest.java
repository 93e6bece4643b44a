package io.tern.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.container.Shell;
import io.tern.conformance.PrintedCommands;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs docs/operation/secured-cluster.md as it is written, on three machines with systemd. */
@Tag("packages")
@Tag("alone")
class SecuredClusterTest {
  private final PrintedCommands page = PrintedCommands.of("docs/operation/secured-cluster.md");

  /** Of the network, and of the volume for backups. */
  private final String name = "tern-package-" + UUID.randomUUID();

  SecuredClusterTest() throws IOException {}

  @Test
  void threeMachinesAreSecuredBackedUpAndRestored() {
    EmptyMachine.assumePossible();
    Dist.host("docker network create --internal " + name);
    try (EmptyMachine n1 = machine("n1");
        EmptyMachine n2 = machine("n2");
        EmptyMachine n3 = machine("n3")) {
      List<EmptyMachine> all = List.of(n1, n2, n3);
      all.forEach(each -> each.run("VERSION=" + Dist.VERSION + "\n" + page.block("## Install")));
      n1.run(page.block("## Create the keys") + "cp secrets.tar /mnt/backups");
      all.forEach(each -> each.run("cp /mnt/backups/secrets.tar .\n" + page.block("## Start")));
      all.forEach(SecuredClusterTest::awaitStart);
      // The operator's shell on n1 keeps its umask and its variables.
      n1.run("umask 077\n" + page.block("The cluster forms"));
      String variables = "umask 077\n" + page.block("## Send a message");
      n1.run(variables + page.block("Create a queue"));

      assertThat(n1.run(variables + page.block("## Back up"))).doesNotContain("fail");
      assertThat(n2.run("! TERN_CA=/etc/tern/ca.crt tern queue list 2>&1")).contains("credentials");
      n3.run("! grep -r 'one tea' /var/lib/tern /mnt/backups/tern");
      assertThat(n1.run(variables + "tern overview; tern queue delete orders")).contains("orders");

      all.forEach(each -> each.run(page.block("## Restore")));
      all.forEach(each -> each.run(page.block("When all three")));
      all.forEach(SecuredClusterTest::awaitStart);
      assertThat(
              n1.run(
                  variables + page.block("After a minute") + "tern user list; tern cluster check"))
          .contains("one tea, please", "shop");
    } finally {
      Shell.attempt("docker", "network", "rm", name);
      Shell.attempt("docker", "volume", "rm", name);
    }
  }

  private EmptyMachine machine(String host) {
    return EmptyMachine.server(
        ("--network %1$s --hostname %2$s --network-alias %2$s"
                + " --volume %1$s:/mnt/backups --volume /var/lib/tern")
            .formatted(name, host));
  }

  private static void awaitStart(EmptyMachine machine) {
    machine.until(
        "journalctl _PID=$(systemctl show --value --property MainPID tern) | grep 'started endpoint'");
  }
}
