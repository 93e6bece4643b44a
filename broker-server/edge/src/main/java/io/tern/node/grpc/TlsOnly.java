package io.tern.node.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.tern.node.peers.GrpcTls;
import io.tern.node.tls.PortTls;
import org.jspecify.annotations.Nullable;

/**
 * Refuses each call that comes without TLS. Of a closed connection its caller would learn nothing.
 */
final class TlsOnly implements ServerInterceptor {
  private TlsOnly() {}

  /** The server of clients with TLS, if there is any; after all other interceptors were added. */
  static NettyServerBuilder asConfigured(NettyServerBuilder server, @Nullable PortTls tls) {
    if (tls == null) {
      return server;
    }
    GrpcTls.serve(server, new PortTls(tls.certificates(), /* takesPlain= */ true));
    return tls.takesPlain() ? server : server.intercept(new TlsOnly());
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (GrpcCallers.isSecure(call)) {
      return next.startCall(call, headers);
    }
    call.close(
        Status.FAILED_PRECONDITION.withDescription(
            "This port takes TLS only: pass --ca to the tern command, or call tls() in"
                + " the Java client"),
        new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
