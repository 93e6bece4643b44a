package io.tern.node.outbound;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.protocols.signature.CanonicalRequest;
import io.tern.protocols.signature.HeaderNames;
import io.tern.protocols.signature.Sha256;
import io.tern.protocols.signature.SignatureScope;
import io.tern.protocols.signature.SignedMoment;
import io.tern.state.Bytes;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Signs a request as AWS's Signature Version 4 says, with the digest of the whole body. */
public final class AwsSignature {
  private static final int DAY_CHARACTERS = 8;

  /** Not signed: whoever passes a request on may write his own part into it. */
  private static final String TRACE = "x-amzn-trace-id";

  private AwsSignature() {}

  /** The headers of a POST that the caller sends by itself: those given, and the proof. */
  public static Map<String, String> ofPost(
      String url,
      Map<String, String> headers,
      Bytes body,
      Credentials credentials,
      String service,
      long nowMillis) {
    WebAddress address =
        WebAddress.parse(url).orElseThrow(() -> new IllegalArgumentException("no URL: " + url));
    return sign(
            new WebExchange.Request("POST", address, headers, body, true),
            credentials,
            service,
            nowMillis)
        .headers();
  }

  /**
   * The request with the headers that prove who sends it.
   *
   * @param service {@code s3}, whose paths are signed as they stand, or another
   */
  public static WebExchange.Request sign(
      WebExchange.Request request, Credentials credentials, String service, long nowMillis) {
    return sign(request, Sha256.digest(request.body().array()), credentials, service, nowMillis);
  }

  /**
   * Signs and sends a request without blocking. Without a key at the moment, it counts as not sent.
   * Cancelling the answer cancels the exchange.
   *
   * @param credentials null to send it unsigned
   */
  public static CompletableFuture<WebExchange.Answer> send(
      WebExchange.Request request,
      @Nullable CredentialsSource credentials,
      Function<Credentials, WebExchange.Request> signer,
      Function<WebExchange.Request, CompletableFuture<WebExchange.Answer>> sender) {
    if (credentials == null) {
      return sender.apply(request);
    }
    CompletableFuture<WebExchange.Answer> answer = new CompletableFuture<>();
    var _ =
        credentials
            .currentAsync()
            .thenCompose(key -> {
              CompletableFuture<WebExchange.Answer> sent =
                  answer.isDone() ? answer : sender.apply(signer.apply(key));
              var _ = answer.whenComplete((_, _) -> sent.cancel(false));
              return sent;
            })
            .exceptionally(failure -> WebExchange.Unanswered.notSent(Egress.reason(failure)))
            .thenAccept(answer::complete);
    return answer;
  }

  /** The same for a body that the caller sends by itself, and that has this SHA-256. */
  static WebExchange.Request sign(
      WebExchange.Request request,
      String bodyDigest,
      Credentials credentials,
      String service,
      long nowMillis) {
    String moment = SignedMoment.text(nowMillis / 1_000);
    Map<String, String> headers = new LinkedHashMap<>(request.headers());
    headers.put("X-Amz-Date", moment);
    headers.put("X-Amz-Content-Sha256", bodyDigest);
    if (!credentials.sessionToken().isEmpty()) {
      headers.put("X-Amz-Security-Token", credentials.sessionToken());
    }
    SortedMap<String, String> signed = signed(request.address().authority(), headers);
    HeaderNames names = HeaderNames.of(String.join(";", signed.keySet()));
    SignatureScope scope =
        new SignatureScope(moment.substring(0, DAY_CHARACTERS), credentials.region(), service);
    String target = request.address().target();
    int question = target.indexOf('?');
    String path = question < 0 ? target : target.substring(0, question);
    String canonical =
        CanonicalRequest.of(
            request.method(),
            service.equals("s3") ? path : CanonicalRequest.path(path),
            CanonicalRequest.query(question < 0 ? "" : target.substring(question + 1)),
            names,
            name -> signed.getOrDefault(name, ""),
            bodyDigest);
    headers.put(
        "Authorization",
        "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(
                SignatureScope.ALGORITHM,
                credentials.accessKey(),
                scope.text(),
                names.text(),
                scope.sign(scope.key(credentials.secretKey()), moment, canonical)));
    return new WebExchange.Request(
        request.method(), request.address(), headers, request.body(), request.isTrusted());
  }

  private static SortedMap<String, String> signed(String host, Map<String, String> headers) {
    SortedMap<String, String> signed = new TreeMap<>();
    signed.put("host", host);
    headers.forEach(
        (name, value) -> signed.put(name.toLowerCase(Locale.ROOT), CanonicalRequest.value(value)));
    signed.remove(TRACE);
    return signed;
  }
}
