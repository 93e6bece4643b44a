package io.tern.chaos;

import io.tern.setup.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line of a server, from the jar and the flags the build names. For TernCluster. */
public record ServerCommand(Path jar, List<String> jvmFlags) {
  // After the shipped flags, so that they win: four servers and the tests share one machine, and
  // none of them lives long enough for the second compiler to pay.
  private static final List<String> SMALL =
      List.of(
          "-Xmx384m",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=5",
          "-XX:C1MaxInlineSize=12",
          "-XX:-BytecodeVerificationRemote");

  /** For tests that move gigabytes, where the second compiler does pay. */
  private static final List<String> FULL_SPEED = List.of("-Xmx1g");

  private static final Path NODE = Checkout.file("broker-server/node");

  /** Begins a flag that is the JVM's. */
  static final String HEAP = "-Xmx";

  public static ServerCommand fromBuild() {
    Path jar = Path.of(System.getProperty("tern.jar", NODE + "/target/tern.jar"));
    if (!Files.isRegularFile(jar)) {
      throw new IllegalStateException(
          "The server is not built: %s is missing. Run make build in %s, or give -Dtern.jar."
              .formatted(jar, Checkout.ROOT));
    }
    return new ServerCommand(jar, flagsIn(NODE.resolve("src/main/launch/jvm.options")));
  }

  /** The line up to the word {@code serve}, with those of the flags that are the JVM's. */
  public List<String> serve(List<String> extraFlags) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(jvmFlags);
    line.add("-Djava.library.path=" + jar.resolveSibling("native"));
    line.addAll(Boolean.getBoolean("tern.fullSpeed") ? FULL_SPEED : SMALL);
    extraFlags.stream().filter(ServerCommand::isForJvm).forEach(line::add);
    line.add("-XX:AOTCache=" + ClassCache.of(this));
    line.addAll(List.of("-jar", jar.toString(), "serve"));
    return line;
  }

  List<String> line(
      NodeAddress node, List<NodeAddress> members, Path data, List<String> extraFlags) {
    List<String> line = new ArrayList<>(serve(extraFlags));
    line.addAll(List.of("--node-id", node.nodeId()));
    line.addAll(List.of("--port", Integer.toString(node.port())));
    line.addAll(List.of("--admin-port", Integer.toString(node.adminPort())));
    line.addAll(List.of("--peer-port", Integer.toString(node.peerPort())));
    line.addAll(List.of("--raft-port", Integer.toString(node.raftPort())));
    line.addAll(List.of("--grpc-port", Integer.toString(node.grpcPort())));
    line.addAll(List.of("--data", data.toString()));
    if (members.size() > 1) {
      line.add("--cluster");
      line.add(String.join(",", members.stream().map(NodeAddress::member).toList()));
    }
    extraFlags.stream().filter(flag -> !isForJvm(flag)).forEach(line::add);
    return line;
  }

  private static boolean isForJvm(String flag) {
    return flag.matches("-(D|X|javaagent:).*");
  }

  private static List<String> flagsIn(Path jvmOptions) {
    if (!Files.isRegularFile(jvmOptions)) {
      return List.of();
    }
    try {
      return Files.readAllLines(jvmOptions).stream()
          .map(String::strip)
          .filter(flag -> !flag.isEmpty() && !flag.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
