package io.tern.packages;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.container.Shell;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A container with a JDK and the packages as downloads, in a folder that has a blank in its name.
 */
final class EmptyMachine implements AutoCloseable {
  private static final String RUN =
      """
      docker run --detach --name "$1" --volume "$JAVA_HOME:/usr/lib/jvm/jdk:ro" \
        --volume "$2:/downloads:ro" --workdir '/home/a user' --env container=docker \
        --env 'PATH=/home/a user/.local/bin:/usr/sbin:/usr/bin' \
        $3 "$(end-to-end/src/test/packages/empty-machine.sh)" sh -ec "$4"
      """;

  /** In the place of Docker's, which are read-only, the container's own control groups. */
  private static final String BOOT =
      """
      kind=$(stat -fc %T /sys/fs/cgroup)
      mount -t tmpfs none /sys/fs/cgroup
      if [ $kind = cgroup2fs ]; then mount -t cgroup2 none /sys/fs/cgroup; else
        mkdir /sys/fs/cgroup/systemd
        mount -t cgroup -o none,name=systemd none /sys/fs/cgroup/systemd
      fi
      exec /lib/systemd/systemd --unit multi-user.target
      """;

  private final String name = "tern-package-" + UUID.randomUUID();

  private EmptyMachine(String options, String first) {
    Dist.host(RUN, name, Dist.folder().toString(), options, first);
    run("ln -s /downloads/* .");
  }

  static void assumePossible() {
    assumeTrue(
        Shell.attempt("sh", "-c", "[ $(id -u) = 0 ] && docker info && dpkg -s systemd").isOk(),
        "needs root, a Docker daemon, dpkg and systemd's programs");
  }

  /** With a user who is not root, and no network. */
  static EmptyMachine laptop() {
    return inNetwork("none", "localhost");
  }

  static EmptyMachine inNetwork(String network, String host) {
    String alias = network.equals("none") ? "" : " --network-alias " + host;
    return new EmptyMachine(
        "--user user --network " + network + " --hostname " + host + alias, "sleep 3600; exit");
  }

  /** With root, a running systemd, and no network. */
  static EmptyMachine server() {
    return server("--network none");
  }

  /** With root, a running systemd, and these options of Docker. */
  static EmptyMachine server(String options) {
    EmptyMachine server =
        new EmptyMachine(
            options
                + " --tmpfs /run --cgroupns private --cap-add SYS_ADMIN"
                + " --security-opt apparmor=unconfined",
            BOOT);
    server.until("systemctl is-active multi-user.target");
    return server;
  }

  /** What they print; all must succeed. */
  String run(String commands) {
    return Dist.host(exec() + "sh -euc \"$1\"", commands);
  }

  /** How a program of the container is called from outside. */
  String exec() {
    return "docker exec " + name + " ";
  }

  void copy(Path from, String to) {
    Dist.host("docker cp \"$1\" " + name + ":" + to, from.toString());
  }

  void until(String condition) {
    run("for _ in $(seq 3000); do if " + condition + "; then exit; fi; sleep 0.2; done; exit 1");
  }

  /** As in another terminal; its output is in NODE.log, its id in NODE.pid. */
  void begin(String node, String command) {
    run(command.strip() + " >" + node + ".log 2>&1 & echo $! >" + node + ".pid");
  }

  void serve(String command) {
    begin("node", command);
    caller().awaitReady();
  }

  /** Ends the node; no Java may be left then. */
  void stop(String signal) {
    run("kill -" + signal + " $(cat node.pid)");
    until("! grep -qs '[j]ava' /proc/[0-9]*/task/*/cmdline");
  }

  String flags() {
    return run("tr '\\0' ' ' </proc/$(cat node.pid)/cmdline");
  }

  Caller caller() {
    return Caller.in(name);
  }

  /** Keeps the logs in the folder target. */
  @Override
  public void close() {
    Dist.host(
        exec() + "sh -c 'cat *.log .cache/tern/*.log; journalctl' >target/$1.log 2>&1 || true",
        name);
    Shell.attempt("docker", "rm", "--force", "--volumes", name);
  }
}
