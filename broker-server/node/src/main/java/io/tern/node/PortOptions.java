package io.tern.node;

import io.tern.node.config.Member;
import io.tern.node.config.TernConfig;
import io.tern.node.testmode.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** The options of {@code tern serve} that say at which ports it listens. */
final class PortOptions {
  static final int ADMIN_PORT = 9325;

  /** Begins the value that Kubernetes gives to NAME_PORT for each Service. */
  public static final String OF_SERVICE = "tcp://";

  private static final int PORT = 9324;
  private static final int PEER_PORT = 9326;
  private static final int RAFT_PORT = 9327;
  private static final int HIGHEST = 65_535;

  @CommandLine.Option(
      names = "--port",
      description =
          "The HTTP port for all AWS APIs (default: "
              + PORT
              + "). If you set it on a single node and one of the other ports is in use, those"
              + " that you did not set move to the four ports after this one.")
  private @Nullable Integer port;

  @CommandLine.Option(
      names = "--admin-port",
      description =
          "The HTTP port for health checks, metrics and the console (default: " + ADMIN_PORT + ").")
  private @Nullable Integer adminPort;

  @CommandLine.Option(
      names = "--peer-port",
      description = "The gRPC port for requests from other nodes (default: " + PEER_PORT + ").")
  private @Nullable Integer peerPort;

  @CommandLine.Option(
      names = "--raft-port",
      description = "The port for Raft replication between nodes (default: " + RAFT_PORT + ").")
  private @Nullable Integer raftPort;

  /** Null when not given: then it is the one in {@code --cluster}. */
  @CommandLine.Option(
      names = "--grpc-port",
      description =
          "The gRPC port for clients, including the tern command (default: the one of this"
              + " node in --cluster, else "
              + Member.GRPC_PORT
              + ").")
  private @Nullable Integer grpcPort;

  /** All ports of a node. */
  record Ports(int api, int admin, int peer, int raft, int grpc) {
    /** Ports by the options that set them. */
    private Map<String, Integer> byOption() {
      Map<String, Integer> all = new LinkedHashMap<>();
      all.put("--port", api);
      all.put("--admin-port", admin);
      all.put("--peer-port", peer);
      all.put("--raft-port", raft);
      all.put("--grpc-port", grpc);
      return all;
    }
  }

  /**
   * The ports as they are given, the others by default.
   *
   * @param alone whether nobody else knows them: then they may follow {@code --port}
   * @throws IllegalArgumentException naming the option of what is no port
   */
  Ports ports(String host, boolean alone) {
    int api = or(port, PORT);
    Ports usual =
        new Ports(
            api,
            or(adminPort, ADMIN_PORT),
            or(peerPort, PEER_PORT),
            or(raftPort, RAFT_PORT),
            or(grpcPort, Member.GRPC_PORT));
    check(usual);
    if (!alone || port == null || api + 4 > HIGHEST || isFree(host, usual)) {
      return usual;
    }
    return new Ports(
        api,
        or(adminPort, api + 1),
        or(peerPort, api + 2),
        or(raftPort, api + 3),
        or(grpcPort, api + 4));
  }

  /** Sets each port that is not given to a free one. */
  void chooseFreePorts(String host) throws IOException {
    InetAddress address = resolve(host);
    port = orFree(port, address);
    adminPort = orFree(adminPort, address);
    peerPort = orFree(peerPort, address);
    raftPort = orFree(raftPort, address);
    grpcPort = orFree(grpcPort, address);
  }

  private static int orFree(@Nullable Integer given, InetAddress address) throws IOException {
    return given == null ? FreePort.of(address) : given;
  }

  /** The port for clients over gRPC: as given, else as the node's entry among the members says. */
  int grpcPort(List<Member> members, String nodeId) {
    return members.stream()
        .filter(member -> member.id().equals(nodeId))
        .findFirst()
        .map(self -> or(grpcPort, self.grpcPort()))
        .orElse(or(grpcPort, Member.GRPC_PORT));
  }

  /**
   * Makes sure that the node can listen, before anything else begins.
   *
   * @throws IllegalArgumentException if two ports are the same
   * @throws IOException naming the port, its option and why it cannot be had
   */
  static void claim(TernConfig config) throws IOException {
    TernConfig.Listen listen = config.listen();
    Ports ports =
        new Ports(
            listen.port(),
            listen.adminPort(),
            config.self().peerPort(),
            config.self().raftPort(),
            listen.grpcPort());
    Map<Integer, String> seen = new LinkedHashMap<>();
    for (Map.Entry<String, Integer> each : ports.byOption().entrySet()) {
      String other = seen.put(each.getValue(), each.getKey());
      if (other != null) {
        throw new IllegalArgumentException(
            other + " and " + each.getKey() + " are both " + each.getValue());
      }
    }
    for (Map.Entry<String, Integer> each : ports.byOption().entrySet()) {
      boolean ofPeers = each.getKey().equals("--peer-port") || each.getKey().equals("--raft-port");
      claim(ofPeers ? config.peerHost() : listen.host(), each.getValue(), each.getKey());
    }
    if (config.members().size() > 1) {
      loopbackWarning(config.peerHost(), resolve(config.peerHost()), resolve(listen.host()))
          .ifPresent(warning -> LoggerFactory.getLogger(PortOptions.class).warn(warning));
    }
  }

  /** Debian maps a machine's own name to 127.0.1.1. That works only behind a tunnel or a proxy. */
  static Optional<String> loopbackWarning(String host, InetAddress peers, InetAddress clients) {
    boolean isMachineName = host.matches("(?!localhost$)[a-zA-Z][^:]*");
    return isMachineName && peers.isLoopbackAddress() && !clients.isLoopbackAddress()
        ? Optional.of(
            ("other machines cannot reach this node: its name %s in --cluster resolves to %s here;"
                    + " correct /etc/hosts, or list network addresses")
                .formatted(host, peers.getHostAddress()))
        : Optional.empty();
  }

  private static InetAddress resolve(String host) throws IOException {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException unknown) {
      throw new IOException("cannot resolve the host '" + host + "'", unknown);
    }
  }

  private static void claim(String host, int port, String option) throws IOException {
    InetAddress address = resolve(host);
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(address, port));
    } catch (IOException refused) {
      String reason = String.valueOf(refused.getMessage());
      throw new IOException(
          reason.contains("in use")
              ? "port " + port + " (" + option + ") is taken: another process listens there"
              : "cannot listen at " + host + ", port " + port + " (" + option + "): " + reason,
          refused);
    }
  }

  /** Whether all of them can be had now, and each is another one. */
  private static boolean isFree(String host, Ports ports) {
    try {
      if (ports.byOption().values().stream().distinct().count() < ports.byOption().size()) {
        return false;
      }
      for (Map.Entry<String, Integer> each : ports.byOption().entrySet()) {
        if (each.getValue() != ports.api()) {
          claim(host, each.getValue(), each.getKey());
        }
      }
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  private static void check(Ports ports) {
    ports
        .byOption()
        .forEach((option, port) -> {
          if (port < 1 || port > HIGHEST) {
            throw new IllegalArgumentException(
                option + " is " + port + "; a port is a number from 1 to " + HIGHEST);
          }
        });
  }

  private static int or(@Nullable Integer given, int otherwise) {
    return given == null ? otherwise : given;
  }
}
