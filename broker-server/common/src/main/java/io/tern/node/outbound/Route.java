package io.tern.node.outbound;

import com.google.common.base.Throwables;
import io.netty.handler.proxy.ProxyConnectException;
import io.tern.node.outbound.WebExchange.Unanswered;
import java.net.ConnectException;
import java.net.UnknownHostException;

/**
 * One way to connect to a host.
 *
 * @param server an address that the rules permit, or a name that the operator chose and that the
 *     proxy resolves
 */
record Route(String server, boolean isProxied) {
  /** How a request ends for which this route gave no connection. */
  Unanswered failure(Throwable cause) {
    if (!isProxied) {
      return Unanswered.notSent("no connection: " + Egress.reason(cause));
    }
    return new Unanswered(
        "no connection through the proxy: " + Egress.reason(cause),
        Throwables.getCausalChain(cause).stream().anyMatch(Route::isOfProxy)
            ? Unanswered.Kind.NO_PROXY
            : Unanswered.Kind.NOT_SENT);
  }

  /** A proxy's other refusals, such as 403 and 502, may be about the one host. */
  private static boolean isOfProxy(Throwable failure) {
    return switch (failure) {
      case ProxyConnectException refusal ->
          String.valueOf(refusal.getMessage()).contains("status: 407");
      case ConnectException _, UnknownHostException _ -> true;
      default -> false;
    };
  }
}
