package io.tern.chaos;

import java.net.URI;
import java.util.List;

/** Who a node is and where it listens; the same before and after a restart. */
public record NodeAddress(
    String nodeId,
    String zone,
    String host,
    int port,
    int adminPort,
    int peerPort,
    int raftPort,
    int grpcPort) {

  /** A node alone, on ports that nobody else has. */
  static NodeAddress alone() {
    List<Integer> ports = FreePorts.find(5);
    return new NodeAddress(
        "n1",
        "zone-a",
        "127.0.0.1",
        ports.get(0),
        ports.get(1),
        ports.get(2),
        ports.get(3),
        ports.get(4));
  }

  public URI endpoint() {
    return URI.create("http://" + host + ":" + port);
  }

  /** Where the node serves clients over gRPC: host:port. */
  public String grpc() {
    return host + ":" + grpcPort;
  }

  public URI admin(String path) {
    return URI.create("http://" + host + ":" + adminPort + path);
  }

  /** The same node after a restart elsewhere. */
  NodeAddress movedTo(String newHost) {
    return new NodeAddress(nodeId, zone, newHost, port, adminPort, peerPort, raftPort, grpcPort);
  }

  NodeAddress in(String newZone) {
    return new NodeAddress(nodeId, newZone, host, port, adminPort, peerPort, raftPort, grpcPort);
  }

  /** This node's part of the {@code --cluster} flag. */
  public String member() {
    return "%s/%s=%s:%d:%d:%d".formatted(nodeId, zone, host, peerPort, raftPort, grpcPort);
  }
}
