package io.tern.node.outbound;

import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.state.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Signs requests to a bucket for those who send them by themselves: backups. */
public final class BucketSignature {
  /** Buckets whose objects are locked take none without it. */
  public static final String CHECKSUM = "Content-MD5";

  private static final int ERROR_BYTES = 4_096;

  private BucketSignature() {}

  /** Whether the same request may succeed a little later although it was refused. */
  public static boolean mayPass(int status, byte[] body) {
    String text = new String(body, 0, Math.min(body.length, ERROR_BYTES), StandardCharsets.UTF_8);
    return WebExchange.outcomeOfService(new WebExchange.Answered(status, text, "", List.of()))
        instanceof Outcome.Retry;
  }

  /** The value of {@link #CHECKSUM}. */
  public static String checksum(byte[] body) {
    try {
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(body));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /**
   * The headers that the request needs besides Host and Content-Length.
   *
   * @param extra further headers, which are signed too
   * @throws IllegalArgumentException if the URL is none
   */
  public static Map<String, String> headers(
      String method,
      String url,
      Map<String, String> extra,
      byte[] body,
      Credentials credentials,
      long nowMillis) {
    WebAddress address =
        WebAddress.parse(url).orElseThrow(() -> new IllegalArgumentException("no URL: " + url));
    Map<String, String> headers = new LinkedHashMap<>(extra);
    if (method.equals("PUT")) {
      headers.put(CHECKSUM, checksum(body));
    }
    WebExchange.Request request =
        new WebExchange.Request(method, address, headers, Bytes.of(body), true);
    return AwsSignature.sign(request, credentials, "s3", nowMillis).headers();
  }
}
