package io.tern.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Signs calls with an access key, as AWS SDKs sign their requests: who calls, whom, when and what
 * for. {@link TernClient.Builder#accessKey} has it done; programs that use gRPC directly intercept
 * their channels with it.
 *
 * <p>The signature of a unary call also covers its message; that of a stream does not.
 */
public final class CallSigner implements ClientInterceptor {
  private static final String CONTENT = "tern-content-sha256";

  private final RequestSigner signer;
  private final Map<String, String> always;

  /**
   * @param sessionToken of temporary credentials; empty for others
   */
  public CallSigner(String accessKey, String secretKey, String sessionToken) {
    this(accessKey, secretKey, sessionToken, "");
  }

  /**
   * @param region whose topics and streams the calls use; empty for the node's region
   */
  public CallSigner(String accessKey, String secretKey, String sessionToken, String region) {
    this(new RequestSigner(accessKey, secretKey, sessionToken, region), Map.of());
  }

  private CallSigner(RequestSigner signer, Map<String, String> always) {
    this.signer = signer;
    this.always = always;
  }

  /**
   * A signer whose calls act in another account, which needs the permission {@code
   * tern:ActInAccount}. Nodes up to 0.4.0 ignore it, and act in the key's own account.
   *
   * @param account its ID or its name
   */
  public CallSigner inAccount(String account) {
    return new CallSigner(
        signer, Map.of("tern-account", URLEncoder.encode(account, StandardCharsets.UTF_8)));
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    String host = options.getAuthority() == null ? next.authority() : options.getAuthority();
    if (method.getType().clientSendsOneMessage()) {
      return new HeldCall<>(
          method,
          options,
          next,
          (headers, message) ->
              sign(
                  String.valueOf(host),
                  method.getFullMethodName(),
                  RequestSigner.digest(message),
                  headers));
    }
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        sign(String.valueOf(host), method.getFullMethodName(), "", headers);
        super.start(listener, headers);
      }
    };
  }

  /**
   * The message's digest is a signed header and not the digest of the body, so that nodes which
   * expect an empty body accept the signature too.
   *
   * @param content the digest of the message; empty for a stream
   */
  private void sign(String host, String method, String content, Metadata headers) {
    Map<String, String> own = new HashMap<>(always);
    if (!content.isEmpty()) {
      own.put(CONTENT, content);
    }
    signer
        .sign("tern", host, "/" + method, own, new byte[0])
        .forEach((name, value) ->
            headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
  }
}
