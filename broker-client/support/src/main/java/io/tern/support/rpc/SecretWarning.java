package io.tern.support.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.proto.links.PutRemoteRequest;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Warns when the secret of an access key crosses the network unencrypted: a signature protects a
 * call from changes, not from being read. For {@link Session}.
 */
final class SecretWarning implements ClientInterceptor {
  private final PrintWriter errors;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  SecretWarning(PrintWriter errors) {
    this.errors = errors;
  }

  /** Whether others on the network can read such a connection. */
  static boolean isExposed(InetSocketAddress node, ChannelCredentials transport) {
    InetAddress address = node.getAddress();
    return transport instanceof InsecureChannelCredentials
        && address != null
        && !address.isLoopbackAddress()
        && !address.isAnyLocalAddress();
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onMessage(A answer) {
                if (answer instanceof ApplyAccessResult result) {
                  warnOf(result.getMadeList(), next);
                }
                super.onMessage(answer);
              }
            },
            headers);
      }

      @Override
      public void sendMessage(Q request) {
        if (request instanceof ApplyAccessRequest apply) {
          warnOf(apply.getDeclaration().getKeysList(), next);
        } else if (request instanceof PutRemoteRequest put
            && !put.getSecret().getSecretAccessKey().isEmpty()) {
          warn(next);
        }
        super.sendMessage(request);
      }
    };
  }

  private void warnOf(List<AccessKey> keys, Channel node) {
    if (keys.stream().anyMatch(key -> !key.getSecret().isEmpty())) {
      warn(node);
    }
  }

  private void warn(Channel node) {
    if (!hasWarned.getAndSet(true)) {
      errors.println(
          "tern: the connection to "
              + node.authority()
              + " is not encrypted, so others on the network can read the secrets of these access"
              + " keys; use TLS with --ca");
    }
  }
}
