package io.tern.node.edge;

import io.tern.node.access.Origin;
import io.tern.node.config.TernConfig;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a request comes from, and where its caller reaches this cluster: from the connection, or
 * from the X-Forwarded headers of a proxy that is trusted.
 */
record RequestOrigin(HttpServerRequest request, TernConfig.Identity identity) {

  /** The start of queue URLs. */
  String baseUrl() {
    if (!identity.baseUrl().isEmpty()) {
      return identity.baseUrl();
    }
    String scheme = first(forwarded("x-forwarded-proto"));
    return (scheme.isEmpty() ? request.scheme() : scheme) + "://" + knownHost();
  }

  /** The host as the caller knows it: that of the first proxy, if there is one. */
  String knownHost() {
    String host = first(forwarded("x-forwarded-host"));
    return host.isEmpty() ? host() : host;
  }

  /** The name, and the port if it is not the usual one, that the request was sent to. */
  String host() {
    String host = request.getHeader(HttpHeaders.HOST);
    if (host == null && request.authority() != null) {
      host = request.authority().toString();
    }
    return host == null ? "localhost" : host;
  }

  /** Where the request comes from, as access control sees it. */
  Origin origin() {
    String agent = request.getHeader(HttpHeaders.USER_AGENT);
    return new Origin(
        remoteAddress(), isSecure(), agent == null ? "" : agent, hosts(), request.sslSession());
  }

  /** Whether the caller came by TLS. */
  boolean isSecure() {
    return request.isSSL() || first(forwarded("x-forwarded-proto")).equalsIgnoreCase("https");
  }

  /**
   * What the caller may have signed as the host: proxies write names of their own into the header,
   * and the usual port is left out by some.
   */
  private List<String> hosts() {
    List<String> hosts = new ArrayList<>(2);
    addHost(hosts, host());
    String known = first(forwarded("x-forwarded-host"));
    if (!known.isEmpty()) {
      addHost(hosts, known);
      String port = first(forwarded("x-forwarded-port"));
      if (!port.isEmpty() && known.indexOf(':') < 0) {
        hosts.add(known + ":" + port);
      }
    }
    return known.isEmpty() ? hosts : hosts.stream().distinct().toList();
  }

  private void addHost(List<String> hosts, String host) {
    hosts.add(host);
    String usual = isSecure() ? ":443" : ":80";
    if (host.endsWith(usual)) {
      hosts.add(host.substring(0, host.length() - usual.length()));
    } else if (host.lastIndexOf(':') <= host.lastIndexOf(']')) {
      hosts.add(host + usual);
    }
  }

  /** The caller's address. Before the last one a caller may have written anything into the list. */
  String remoteAddress() {
    String known = forwarded("x-forwarded-for");
    String caller = known.substring(known.lastIndexOf(',') + 1).strip();
    return caller.isEmpty() ? connected() : caller;
  }

  private String connected() {
    SocketAddress remote = request.remoteAddress();
    String host = remote == null ? null : remote.hostAddress();
    return host == null ? "unknown" : host;
  }

  /** Proxies may add to the header or send one more, which is the same list. */
  private String forwarded(String header) {
    return identity.behindProxy() ? String.join(",", request.headers().getAll(header)) : "";
  }

  private static String first(String list) {
    int comma = list.indexOf(',');
    return (comma < 0 ? list : list.substring(0, comma)).strip();
  }
}
