package io.tern.conformance;

import io.grpc.ClientInterceptor;
import io.tern.chaos.ClusterSpec;
import io.tern.client.CallSigner;
import io.tern.protocols.signature.CanonicalRequest;
import io.tern.protocols.signature.HeaderNames;
import io.tern.protocols.signature.Sha256;
import io.tern.protocols.signature.SignatureScope;
import io.tern.protocols.signature.SignedMoment;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * With -Dtern.access=closed every conformance case is asked of a closed cluster, by the key that
 * all clients of these tests have: nothing may be different from an open one.
 */
public final class ClosedRun {
  private static final String KEY = "test";

  private ClosedRun() {}

  /** Whether the cases are asked of a closed cluster. */
  public static boolean isOn() {
    return System.getProperty("tern.access", "").equals("closed");
  }

  static ClusterSpec spec(ClusterSpec usual) {
    return isOn()
        ? usual.withFlags("--access", "closed", "--root-access-key", KEY, "--root-secret-key", KEY)
        : usual;
  }

  static List<ClientInterceptor> signers() {
    return isOn() ? List.of(new CallSigner(KEY, KEY, "")) : List.of();
  }

  /** The request as it is, signed if it has to be; links that people follow are not signed. */
  public static HttpRequest signed(HttpRequest.Builder request, String service, String body) {
    HttpRequest plain = request.build();
    if (!isOn() || plain.headers().firstValue("Authorization").isPresent()) {
      return plain;
    }
    URI uri = plain.uri();
    String moment = SignedMoment.text(System.currentTimeMillis() / 1_000);
    SignatureScope scope = new SignatureScope(moment.substring(0, 8), "us-east-1", service);
    Map<String, String> headers = new TreeMap<>();
    headers.put("host", uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort()));
    headers.put("x-amz-date", moment);
    plain
        .headers()
        .firstValue("X-Amz-Target")
        .ifPresent(target -> headers.put("x-amz-target", target));
    HeaderNames names = HeaderNames.of(String.join(";", headers.keySet()));
    String canonical =
        CanonicalRequest.of(
            plain.method(),
            CanonicalRequest.path(uri.getRawPath()),
            CanonicalRequest.query(Optional.ofNullable(uri.getRawQuery()).orElse("")),
            names,
            name -> headers.getOrDefault(name, ""),
            Sha256.digest(body.getBytes(StandardCharsets.UTF_8)));
    return request
        .header("X-Amz-Date", moment)
        .header(
            "Authorization",
            "AWS4-HMAC-SHA256 Credential="
                + KEY
                + "/"
                + scope.text()
                + ", SignedHeaders="
                + names.text()
                + ", Signature="
                + scope.sign(scope.key(KEY), moment, canonical))
        .build();
  }
}
