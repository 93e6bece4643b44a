package io.tern.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs POST requests without a query by AWS Signature Version 4. {@link CallSigner} uses it for
 * gRPC, and the command {@code tern} for SQS and SNS over HTTP.
 */
public final class RequestSigner {
  private static final String KEYED = "HmacSHA256";
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final int DAY_CHARACTERS = 8;

  private final String accessKey;
  private final String secretKey;
  private final String sessionToken;
  private final String region;

  /**
   * @param sessionToken of temporary credentials; empty for others
   */
  public RequestSigner(String accessKey, String secretKey, String sessionToken, String region) {
    this.accessKey = accessKey;
    this.secretKey = secretKey;
    this.sessionToken = sessionToken;
    this.region = region;
  }

  /**
   * Returns the headers to send: those given, the time, the session token and the signature.
   *
   * @param host as the transport will send it
   * @param path without characters that need an escape
   * @param headers with names in lower case
   */
  public Map<String, String> sign(
      String service, String host, String path, Map<String, String> headers, byte[] body) {
    String moment = MOMENT.format(Instant.ofEpochMilli(Ticker.wallMillis()));
    TreeMap<String, String> all = new TreeMap<>(headers);
    all.put("host", host);
    all.put("x-amz-date", moment);
    if (!sessionToken.isEmpty()) {
      all.put("x-amz-security-token", sessionToken);
    }
    String names = String.join(";", all.keySet());
    StringBuilder canonical = new StringBuilder("POST\n").append(path).append("\n\n");
    all.forEach((name, value) -> canonical.append(name).append(':').append(value).append('\n'));
    canonical.append('\n').append(names).append('\n').append(digest(body));
    String scope =
        String.join("/", moment.substring(0, DAY_CHARACTERS), region, service, "aws4_request");
    byte[] key = ("AWS4" + secretKey).getBytes(UTF_8);
    for (String part : scope.split("/", -1)) {
      key = keyed(key, part);
    }
    String signed =
        String.join(
            "\n", "AWS4-HMAC-SHA256", moment, scope, digest(canonical.toString().getBytes(UTF_8)));
    all.remove("host");
    all.put(
        "authorization",
        "AWS4-HMAC-SHA256 Credential="
            + (accessKey + "/" + scope)
            + (", SignedHeaders=" + names)
            + (", Signature=" + hex(keyed(key, signed))));
    return all;
  }

  static String digest(byte[] bytes) {
    try {
      return hex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every Java has SHA-256", impossible);
    }
  }

  private static byte[] keyed(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(KEYED);
      mac.init(new SecretKeySpec(key, KEYED));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every Java has " + KEYED, impossible);
    }
  }

  private static String hex(byte[] bytes) {
    StringBuilder text = new StringBuilder(2 * bytes.length);
    for (byte b : bytes) {
      text.append(Character.forDigit(b >> 4 & 15, 16)).append(Character.forDigit(b & 15, 16));
    }
    return text.toString();
  }
}
