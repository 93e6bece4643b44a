package io.tern.node.grpc;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.tern.node.access.AccountChoice;
import io.tern.node.access.Authenticator;
import io.tern.node.access.Identity;
import io.tern.node.access.Origin;
import io.tern.node.api.Caller;
import io.tern.node.config.TernConfig;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.iam.IamGrpc;
import io.tern.proto.sts.StsGrpc;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.state.limits.ErrorCode;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** What the {@link Authenticator} and the operations want to know of who calls over gRPC. */
final class GrpcCallers {
  /** The access key that messages name as their sender. */
  static final Metadata.Key<String> ACCESS_KEY =
      Metadata.Key.of("tern-access-key", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> TRACE =
      Metadata.Key.of("x-amzn-trace-id", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> USER_AGENT =
      Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> ACCOUNT =
      Metadata.Key.of(AccountChoice.HEADER, Metadata.ASCII_STRING_MARSHALLER);

  /** These services take the caller for a member of the account that it acts in. */
  private static final Set<String> OF_CREDENTIALS =
      Set.of(IamGrpc.SERVICE_NAME, StsGrpc.SERVICE_NAME);

  private final TernConfig.Identity node;

  /** What credential scopes call the service of this port. */
  private static final String SERVICE = "tern";

  private static final byte[] NO_BODY = {};

  private final Authenticator authenticator;
  private final int awsPort;

  GrpcCallers(TernConfig config, Authenticator authenticator) {
    this.node = config.identity();
    this.authenticator = authenticator;
    this.awsPort = config.listen().port();
  }

  /** The caller, with the loop that everything of this call runs on. */
  Caller caller(
      ServerCall<?, ?> call, Metadata headers, Executor home, CompletableFuture<Void> gone) {
    return new Caller(
        AuthenticationInterceptor.current(),
        baseUrl(call),
        headers.get(TRACE),
        RequestTrace.NONE,
        false,
        home,
        gone);
  }

  /**
   * Who makes the call; fails when the cluster is closed and the credentials do not prove it. The
   * signature covers the method and headers, and {@link SignedMessages} sees to the message.
   */
  CompletableFuture<Identity> identity(ServerCall<?, ?> call, Metadata headers, Executor home) {
    CompletableFuture<Identity> caller = authenticate(call, headers, home);
    String account = Objects.requireNonNullElse(headers.get(ACCOUNT), "");
    return account.isEmpty()
        ? caller
        : caller.thenCompose(identity -> inAccount(call, identity, account, home));
  }

  private CompletableFuture<Identity> inAccount(
      ServerCall<?, ?> call, Identity caller, String account, Executor home) {
    if (caller.hasSignatureWithout(ACCOUNT.name())) {
      throw new TernException(
          ErrorCode.INCOMPLETE_SIGNATURE, "The signature must cover " + ACCOUNT.name() + ".");
    }
    if (OF_CREDENTIALS.contains(String.valueOf(call.getMethodDescriptor().getServiceName()))) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE, "IAM and STS cannot be called in another account.");
    }
    return authenticator.accounts().whenCurrent(caller, account, home);
  }

  private CompletableFuture<Identity> authenticate(
      ServerCall<?, ?> call, Metadata headers, Executor home) {
    Origin origin =
        new Origin(
            remoteAddress(call),
            isSecure(call),
            Objects.requireNonNullElse(headers.get(USER_AGENT), ""),
            List.of(Objects.requireNonNullElse(call.getAuthority(), "")),
            call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
    String named = accessKey(headers);
    if (!named.isEmpty() && headers.get(AUTHORIZATION) == null && authenticator.isOpen()) {
      return CompletableFuture.completedFuture(authenticator.named(named, origin));
    }
    return authenticator
        .authenticate(
            new WireRequest(
                "POST",
                "/" + call.getMethodDescriptor().getFullMethodName(),
                "",
                headers(headers),
                NO_BODY),
            origin,
            home)
        .thenApply(identity -> {
          authenticator.checkService(identity, SERVICE);
          return identity;
        });
  }

  static boolean isSecure(ServerCall<?, ?> call) {
    return call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null;
  }

  private static String accessKey(Metadata headers) {
    return Objects.requireNonNullElse(headers.get(ACCESS_KEY), "");
  }

  /** The metadata of a call as headers of a request. */
  static WireRequest.Headers headers(Metadata metadata) {
    return name -> {
      try {
        return metadata.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
      } catch (IllegalArgumentException noName) {
        // A signature may list any names.
        return null;
      }
    };
  }

  private static String remoteAddress(ServerCall<?, ?> call) {
    SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    return remote instanceof InetSocketAddress address && address.getAddress() != null
        ? address.getAddress().getHostAddress()
        : "unknown";
  }

  /** Queue URLs are of HTTP: the host is the one that the caller knows, the port is not. */
  private String baseUrl(ServerCall<?, ?> call) {
    return node.baseUrl().isEmpty()
        ? (isSecure(call) ? "https://" : "http://") + hostOf(call.getAuthority()) + ":" + awsPort
        : node.baseUrl();
  }

  /** The host of an authority, without the port; that of IPv6 keeps its brackets. */
  static String hostOf(@Nullable String authority) {
    if (authority == null || authority.isEmpty()) {
      return "localhost";
    }
    int colon = authority.lastIndexOf(':');
    boolean inBrackets = colon < authority.lastIndexOf(']');
    return colon < 0 || inBrackets ? authority : authority.substring(0, colon);
  }
}
