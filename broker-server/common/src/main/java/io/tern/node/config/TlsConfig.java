package io.tern.node.config;

import io.tern.node.tls.Certificates;
import io.tern.node.tls.PortTls;
import org.jspecify.annotations.Nullable;

/**
 * What proves the node and hides what it says; null where it speaks plain text.
 *
 * @param clients of the ports for HTTP and gRPC
 * @param admin of the admin port
 * @param nodes of the peer port and the Raft port
 * @param calls what it calls other nodes with
 */
public record TlsConfig(
    @Nullable PortTls clients,
    @Nullable PortTls admin,
    @Nullable PortTls nodes,
    @Nullable Certificates calls) {

  /** Plain text everywhere. */
  public static final TlsConfig NONE = new TlsConfig(null, null, null, null);

  /** Whether clients are served with TLS only. */
  public boolean isRequired() {
    return clients != null && !clients.takesPlain();
  }

  public boolean isRequiredOfNodes() {
    return nodes != null && !nodes.takesPlain();
  }

  /** What links to this node begin with. While clients move to TLS, some cannot follow it yet. */
  public String scheme() {
    return isRequired() ? "https://" : "http://";
  }

  /** What links to the admin port begin with. */
  public String adminScheme() {
    return admin == null ? "http://" : "https://";
  }
}
