package io.tern.node.links;

import io.tern.node.outbound.Egress;
import io.tern.node.service.NodeContext;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceDefinition;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The clients of the remotes that this node has used, each with connections of its own. */
final class RemoteClients implements AutoCloseable {
  /** A remote keeps its connections when its settings change: requests may be under way. */
  private record Known(Egress egress, ResourceDefinition stored, RemoteClient client) {}

  private final NodeContext node;
  private final LinkDirectory directory;
  private final Map<String, Known> known = new ConcurrentHashMap<>();

  RemoteClients(NodeContext node, LinkDirectory directory) {
    this.node = node;
    this.directory = directory;
  }

  /** The same object for as long as the remote does not change. */
  synchronized RemoteClient of(String name) throws LinkFailure {
    ResourceDefinition stored =
        directory
            .remote(name)
            .orElseThrow(() -> new LinkFailure("remote " + name + " does not exist"));
    Known before = known.get(name);
    if (before != null && before.stored().equals(stored)) {
      return before.client();
    }
    try {
      RemoteDefinition remote = RemoteDefinition.of(stored, node.mirror().keyring());
      Egress egress =
          before == null
              ? Egress.open(
                  node.vertx(), node.config().delivery(), LinkLimits.CONNECTIONS_TO_REMOTE)
              : before.egress();
      RemoteClient client = new RemoteClient(remote, egress, node.clock().real());
      known.put(name, new Known(egress, stored, client));
      return client;
    } catch (IOException | TernException unusable) {
      throw new LinkFailure("remote " + name + ": " + unusable.getMessage());
    }
  }

  /** Whether the client has its remote's newest settings. */
  boolean isCurrent(RemoteClient client) {
    Known newest = known.get(client.remote().name());
    return newest != null
        && newest.client().equals(client)
        && directory.remote(client.remote().name()).filter(newest.stored()::equals).isPresent();
  }

  boolean isUsed() {
    return !known.isEmpty();
  }

  /** Closes the connections of remotes that were deleted. */
  synchronized void closeUnused() {
    for (Iterator<Map.Entry<String, Known>> all = known.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<String, Known> each = all.next();
      if (directory.remote(each.getKey()).isEmpty()) {
        each.getValue().egress().close();
        all.remove();
      }
    }
  }

  @Override
  public synchronized void close() {
    known.values().forEach(each -> each.egress().close());
    known.clear();
  }
}
