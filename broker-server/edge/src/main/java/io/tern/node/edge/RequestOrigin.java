package io.tern.node.edge;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.netty.util.NetUtil;
import io.tern.node.access.Origin;
import io.tern.node.config.TernConfig;
import io.tern.protocols.TernException;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.ErrorCode;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a request comes from, and where its caller reaches this cluster: from the connection, or
 * from the X-Forwarded headers of a proxy that is trusted.
 */
record RequestOrigin(HttpServerRequest request, TernConfig.Identity identity) {
  /** Stands for a forwarded address that is none. */
  private static final String UNREADABLE = "unreadable";

  /** Some proxies add the caller's port, and then put IPv6 into brackets. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?<v4>\\d{1,3}(?:\\.\\d{1,3}){3})(?::\\d{1,5})?"
              + "|\\[(?<bracketed>[\\p{XDigit}:.]+)(?:%[\\w.-]+)?](?::\\d{1,5})?"
              + "|(?<v6>[\\p{XDigit}:.]+)(?:%[\\w.-]+)?");

  private static final Pattern PORT = Pattern.compile("[1-9]\\d{0,4}");

  private static final AttributeKey<Resolved> LAST = AttributeKey.valueOf("tern.origin");

  /**
   * {@link RequestOrigin#origin} and {@link RequestOrigin#baseUrl}, for requests with this scheme
   * and host.
   */
  record Resolved(@Nullable String scheme, String host, Origin origin, String baseUrl) {}

  /** Without a proxy, a connection's requests usually have the same, so it keeps the last. */
  Resolved resolve() {
    String scheme = request.scheme();
    String host = host();
    String agent = Objects.requireNonNullElse(request.getHeader(HttpHeaders.USER_AGENT), "");
    if (identity.behindProxy()
        || request.headers().contains(HttpHeaders.REFERER)
        || host.length() + agent.length() > ConnectionLimits.REPEATED_CHARACTERS
        || !(request.connection() instanceof HttpServerConnection connection)) {
      return new Resolved(scheme, host, origin(), baseUrl());
    }
    Attribute<Resolved> kept = connection.channelHandlerContext().channel().attr(LAST);
    Resolved last = kept.get();
    if (last == null
        || !Objects.equals(last.scheme(), scheme)
        || !last.host().equals(host)
        || !last.origin().userAgent().equals(agent)) {
      last = new Resolved(scheme, host, origin(), baseUrl());
      kept.set(last);
    }
    return last;
  }

  /** Refuses a caller whose address no policy could match: a Deny by address would miss it. */
  static void requireAddress(Origin origin) {
    if (origin.address().equals(UNREADABLE)) {
      throw new TernException(
          ErrorCode.ACCESS_DENIED,
          "The last element of X-Forwarded-For is not an IP address. The proxy must append the"
              + " caller's address to it.");
    }
  }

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
    if (host.isEmpty()) {
      return host();
    }
    String port = first(forwarded("x-forwarded-port"));
    // Either default: a proxy behind a balancer that ends TLS says https and its own port 80.
    boolean isNeeded =
        !hasPort(host) && PORT.matcher(port).matches() && !port.equals("80") && !port.equals("443");
    return isNeeded ? host + ":" + port : host;
  }

  /** Whether a page with this host and port is the node's own, as its caller knows it. */
  boolean isKnownAs(String authority) {
    return authority.equalsIgnoreCase(knownHost()) || authority.equalsIgnoreCase(namedHost());
  }

  private String namedHost() {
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
        remoteAddress(),
        isSecure(),
        agent == null ? "" : agent,
        hosts(),
        request.sslSession(),
        Objects.requireNonNullElse(request.getHeader(HttpHeaders.REFERER), ""));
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
      if (!port.isEmpty() && !hasPort(known)) {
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
    } else if (!hasPort(host)) {
      hosts.add(host + usual);
    }
  }

  /** The caller's address. Before the last one a caller may have written anything into the list. */
  String remoteAddress() {
    String known = forwarded("x-forwarded-for");
    String caller = known.substring(known.lastIndexOf(',') + 1).strip();
    return caller.isEmpty() ? connected() : addressIn(caller);
  }

  private static String addressIn(String element) {
    Matcher parts = ADDRESS.matcher(element);
    if (!parts.matches()) {
      return UNREADABLE;
    }
    String v4 = parts.group("v4");
    if (v4 != null) {
      return NetUtil.isValidIpV4Address(v4) ? v4 : UNREADABLE;
    }
    String v6 = parts.group(element.startsWith("[") ? "bracketed" : "v6");
    return NetUtil.isValidIpV6Address(v6) ? v6 : UNREADABLE;
  }

  private static boolean hasPort(String host) {
    return host.lastIndexOf(':') > host.lastIndexOf(']');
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
