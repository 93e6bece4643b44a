package io.tern.support.rpc;

/** Where a node serves the gRPC API. */
public record Endpoint(String host, int port) {
  static final int DEFAULT_PORT = 9328;

  /**
   * Reads {@code host:port}, {@code host}, {@code [address]:port} of IPv6, or a port of this
   * machine. As a URL it may begin with {@code http://}.
   *
   * @throws IllegalArgumentException saying what is wrong with it
   */
  public static Endpoint parse(String text) {
    String host = text.strip().replaceFirst("^(?i:http)://", "").replaceFirst("(?<=.)/$", "");
    if (host.matches("\\d{1,5}")) {
      host = "127.0.0.1:" + host;
    }
    String port = "";
    int bracket = host.lastIndexOf(']');
    int colon = host.lastIndexOf(':');
    if (colon > bracket) {
      port = host.substring(colon + 1);
      host = host.substring(0, colon);
    }
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    } else if (host.indexOf(':') >= 0) {
      throw wrong(text);
    }
    if (host.isEmpty() || host.indexOf('/') >= 0) {
      throw wrong(text);
    }
    if (port.isEmpty()) {
      return new Endpoint(host, DEFAULT_PORT);
    }
    if (!port.matches("\\d{1,5}")
        || Integer.parseInt(port) < 1
        || Integer.parseInt(port) > 65_535) {
      throw wrong(text);
    }
    return new Endpoint(host, Integer.parseInt(port));
  }

  private static IllegalArgumentException wrong(String text) {
    return new IllegalArgumentException(
        "\"" + text + "\" is not a valid endpoint; write it as host:port");
  }

  @Override
  public String toString() {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
