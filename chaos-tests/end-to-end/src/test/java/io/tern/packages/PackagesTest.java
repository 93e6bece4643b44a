package io.tern.packages;

import static io.tern.packages.Dist.next;
import static io.tern.packages.Dist.printed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.container.Shell;
import io.tern.conformance.PrintedCommands;
import io.tern.setup.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Each package from its installation to its removal, by the commands of docs/start/install.md. Each
 * also takes over the data of the last release. The class runs alone for the same reason as {@link
 * LaunchersTest}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("packages")
@Tag("alone")
class PackagesTest {
  private static final List<Integer> CLIENT_PORTS = List.of(9324, 9325, 9328);

  private final List<Row> table = new ArrayList<>();

  @BeforeAll
  void needsContainers() {
    EmptyMachine.assumePossible();
  }

  @AfterAll
  void printTable() {
    System.out.println(Row.HEAD);
    table.forEach(System.out::println);
  }

  @Test
  void jar() throws IOException {
    Row row = row(Dist.JAR);
    String start = printed("## On a laptop");
    try (EmptyMachine laptop = EmptyMachine.laptop()) {
      assertThat(laptop.run(printed("Check the files")))
          .contains(Dist.JAR + ": OK", Dist.TAR + ": OK", Dist.DEB + ": OK");
      row.time(() -> {});
      row.time(() -> laptop.serve(start));
      row.time(() -> laptop.caller().send("kept"));
      laptop.caller().session(laptop.exec() + start.strip());
      assertThat(laptop.run(printed("The jar is also"))).contains("kept");
      assertThat(laptop.flags()).contains("-XX:+ExitOnOutOfMemoryError");
      assertThat(laptop.run("cat node.log")).doesNotContainIgnoringCase("warn", "error");
      row.time(() -> {
        laptop.stop("KILL");
        laptop.serve(next(start));
        laptop.caller().receive("kept");
      });
      laptop.stop("TERM");
      takeOverLastRelease(laptop, start);
      row.time(() -> laptop.run("rm tern-*.jar; test -s data/node.properties"));
    }
  }

  @Test
  void archive() throws IOException {
    Row row = row(Dist.TAR);
    List<String> lines = printed("### The archive").lines().toList();
    assertThat(lines).hasSize(2);
    String install = lines.getFirst() + "\n" + printed("A link in");
    try (EmptyMachine laptop = EmptyMachine.laptop()) {
      row.time(() -> laptop.run(install));
      row.time(() -> laptop.serve(lines.getLast()));
      row.time(() -> laptop.caller().send("kept"));
      laptop.caller().session(laptop.exec() + "tern");
      assertThat(laptop.run("cat node.log")).doesNotContainIgnoringCase("warn", "error");
      row.time(() -> {
        laptop.stop("TERM");
        laptop.run(next(install));
        laptop.serve(next(lines.getLast()));
        laptop.caller().receive("kept");
      });
      laptop.stop("KILL");
      takeOverLastRelease(
          laptop, PrintedCommands.of("README.md").block("Unpack").replaceAll(" *#.*", ""));
      row.time(() -> laptop.run(printed("Removing the archive")));
      laptop.run("test -s data/node.properties; ! command -v tern");
    }
  }

  @Test
  void debianPackage() throws IOException {
    Row row = row(Dist.DEB);
    String install = printed("## On a server");
    try (EmptyMachine server = EmptyMachine.server()) {
      Caller caller = server.caller();
      row.time(() -> server.run(install));
      row.time(caller::awaitReady);
      row.time(() -> caller.send("kept"));
      caller.session(server.exec() + "tern");
      assertThat(server.run("systemd-analyze verify tern.service")).isEmpty();
      assertThat(server.run(printed("To see its state")))
          .contains("tern.service; enabled")
          .doesNotContain("WARN", "ERROR");
      assertThat(server.run("stat -c '%U %G %a' /var/lib/tern /etc/tern"))
          .isEqualTo("tern tern 700\nroot tern 750");
      server.run(printed("Changes take effect"));
      row.time(() -> {
        server.run(next(install));
        caller.awaitReady();
        caller.receive("kept");
      });
      assertThat(server.run("systemctl status --full tern")).contains("-Xmx1g", "\"level\"");
      backUpByTheTimer(server, next(install), caller);

      server.run("systemctl stop tern");
      writeByLastRelease(server, "/var/lib/tern");
      server.run("chown -R tern:tern /var/lib/tern\n" + next(install));
      caller.awaitReady();
      caller.receive("old");

      List<String> removal = printed("Removing the package").lines().toList();
      row.time(() -> server.run(removal.getFirst()));
      server.run("grep ^log-format /etc/tern/tern.properties; ! systemctl is-active tern");
      assertThat(server.run(removal.getLast())).contains("the data stays in /var/lib/tern");
      assertThat(
              server
                  .run("ls -d /*/tern /*/[bcl]*/tern /var/lib/tern/node.* 2>/dev/null || true")
                  .lines())
          .contains("/var/lib/tern/node.properties")
          .allMatch(path -> path.startsWith("/var/lib/tern"));
    }
  }

  /** The timer is off at first, and survives an upgrade once it is on. */
  private static void backUpByTheTimer(EmptyMachine server, String upgrade, Caller caller)
      throws IOException {
    PrintedCommands page = PrintedCommands.of("docs/operation/backup.md");
    server.run("! systemctl is-enabled tern-backup.timer");
    assertThat(
            server.run(
                "systemd-analyze verify tern-backup.timer tern-backup.service tern-log-archive.service"))
        .isEmpty();
    assertThat(server.run(page.block("### With systemd"))).contains("every file matches");
    server.run(upgrade + "\nsystemctl is-active tern-backup.timer");
    caller.awaitReady();
    server.run("tern cluster backup /var/backups/tern/scheduled --verify");
    server.run("systemctl start tern-log-archive");
    server.run(
        "timeout 120 sh -c 'until tern cluster log-readers --output json | grep -q mark; do sleep 1; done'");
    server.run(
        "systemctl stop tern-log-archive; tern cluster log-readers --remove /var/backups/tern/scheduled");
    server.run("systemctl disable --now tern-backup.timer; rm -r /var/backups/tern");
  }

  /** Names and the published port are others: this machine may have a Tern. */
  @Test
  void image() throws IOException {
    assumeTrue(Shell.attempt("buildah", "--version").isOk(), "no buildah");
    String tag = "tern:" + Dist.VERSION;
    assumeTrue(
        !Shell.attempt("docker", "image", "inspect", tag).isOk(), tag + " would be replaced");
    if (!Files.exists(Dist.folder().resolve(Dist.IMAGE))) {
      Dist.build(Dist.folder(), "image");
    }
    Row row = row(Dist.IMAGE);
    String name = "tern-package-" + UUID.randomUUID();
    UnaryOperator<String> here =
        commands ->
            commands.replaceAll("(?m) tern(?= |$|:/)", " " + name).replace(":9324:9324", "::9324");
    List<String> lines = here.apply(printed("## In a container")).lines().toList();
    try {
      row.time(() -> Dist.host("cd \"$1\"; " + lines.getFirst(), Dist.folder().toString()));
      String readOnly = "docker run --rm --read-only --tmpfs /tmp:exec " + tag;
      assertThat(Dist.host(readOnly + " serve --data /data --stop-when-ready"))
          .contains("stopped node=n1");
      scanImage(tag, name);
      row.time(() -> Caller.in(Dist.host(lines.getLast())).awaitReady());
      row.time(() -> Caller.in(name).send("kept"));
      Caller.in(name).session("docker exec " + name + " tern");
      assertThat(Dist.host("docker logs " + name)).doesNotContain("[aot", "ERROR");
      row.time(() -> {
        Dist.host("docker stop --time 30 $1; docker rm $1", name);
        Caller.in(Dist.host(lines.getLast())).awaitReady();
        Caller.in(name).receive("kept");
      });
      row.time(() -> Dist.host(here.apply(printed("Removing the container"))));
      Dist.host("docker volume inspect " + name);
    } finally {
      Dist.host(
          "set +e; docker rm --force $1; docker volume rm $1; docker rmi $2; true", name, tag);
    }
  }

  private static void scanImage(String tag, String name) {
    try (PortScanner scanner = new PortScanner()) {
      Dist.host("docker run --detach --name " + name + " " + scanner.options("node") + " " + tag);
      try {
        Caller.in(name).awaitReady();
        assertThat(scanner.scan(Caller.in(name))).isEqualTo(CLIENT_PORTS);
      } finally {
        Dist.host("docker rm --force --volumes " + name);
      }
    }
  }

  @Test
  void archiveAsService() throws IOException {
    try (PortScanner scanner = new PortScanner();
        EmptyMachine server = EmptyMachine.server(scanner.options("server"))) {
      server.run("echo TERN_HOST=0.0.0.0 >/etc/default/tern\n" + printed("### Another Linux"));
      server.caller().awaitReady();
      server.until("test -s /var/lib/tern/root-key");
      assertThat(scanner.scan(server.caller())).isEqualTo(CLIENT_PORTS);
      server.until("journalctl --unit tern | grep 'AOT cache'");
      assertThat(server.run("systemctl restart tern; journalctl --unit tern"))
          .contains("later starts are quicker")
          .doesNotContain("Failed with");
      server.caller().awaitReady();
      server.run("grep node.aot /proc/$(systemctl show --value --property MainPID tern)/cmdline");
    }
  }

  @Test
  void cluster() throws IOException {
    try (PortScanner scanner = new PortScanner();
        EmptyMachine n1 = EmptyMachine.inNetwork(scanner.network(), "n1");
        EmptyMachine n2 = EmptyMachine.inNetwork(scanner.network(), "n2");
        EmptyMachine n3 = EmptyMachine.inNetwork(scanner.network(), "n3")) {
      String secret = UUID.randomUUID().toString();
      for (EmptyMachine each : List.of(n1, n2, n3)) {
        each.run("echo " + secret + " >cluster.secret");
        each.begin("node", printed("## A cluster"));
      }
      for (EmptyMachine each : List.of(n1, n2, n3)) {
        each.caller().awaitReady();
        each.until("test -s data/root-key");
      }
      String queue = "set -a; . ./data/root-key; java -jar " + Dist.JAR + " queue ";
      n1.run(queue + "create orders");
      n2.run(queue + "send orders 'one tea'");
      assertThat(n3.run(queue + "receive orders")).contains("one tea");
      assertThat(scanner.scan(n1.caller())).containsExactly(9324, 9325, 9326, 9327, 9328);
    }
  }

  @Test
  void aPackagedNodeIsExposedOnlyWithAuthentication() throws IOException {
    try (PortScanner scanner = new PortScanner();
        EmptyMachine server = EmptyMachine.server(scanner.options("server"))) {
      server.run(printed("## On a server"));
      server.caller().awaitReady();
      assertThat(scanner.scan(server.caller())).isEmpty();

      String enable = "sed -i 's/^#%s=/%1$s=/' /etc/tern/tern.properties; systemctl restart tern";
      server.run(enable.formatted("host"));
      server.until("journalctl --unit tern | grep 'set --access closed'");
      assertThat(scanner.scan(server.caller())).isEmpty();

      server.run("systemctl reset-failed tern; " + enable.formatted("access"));
      server.caller().awaitReady();
      server.run("test -s /var/lib/tern/root-key");
      assertThat(scanner.scan(server.caller())).isEqualTo(CLIENT_PORTS);
    }
  }

  private Row row(String file) throws IOException {
    table.add(new Row(file));
    return table.getLast();
  }

  private static void takeOverLastRelease(EmptyMachine laptop, String start) {

    writeByLastRelease(laptop, "data");
    laptop.serve(start);
    laptop.caller().receive("old");
    laptop.stop("TERM");
  }

  private static void writeByLastRelease(EmptyMachine machine, String data) {
    Path jar = Release.SIXTH.jar();
    machine.copy(jar, "/opt");
    machine.copy(jar.resolveSibling("lib"), "/opt");
    machine.run("rm -r " + data);
    machine.serve("java -jar /opt/tern.jar serve --data " + data);
    machine.caller().send("old");
    machine.stop("TERM");
  }
}
