package io.tern.node.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.delivery.TrustedAuthorities;
import io.tern.protocols.JsonValue;
import io.tern.state.limits.AccessLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Calls to KMS or Vault, which are few and wait for their answers; for the master keys there. */
final class KeyService {
  private static final int TOLD_CHARACTERS = 300;
  private static final Pattern URL =
      Pattern.compile("https?://([\\w.-]+|\\[[\\p{XDigit}:]+])(?::([1-9]\\d{0,4}))?(/[\\w./~-]*)?");

  /** The service may answer later. */
  static final class Away extends IOException {
    private static final long serialVersionUID = 1;

    Away(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  private final String url;
  private final @Nullable Path authorities;

  /**
   * @param authorities the file that the options name
   * @param usualAuthorities the one that the service's variable names, or an empty text
   */
  KeyService(String url, @Nullable Path authorities, String usualAuthorities) throws IOException {
    Matcher parts = URL.matcher(url);
    if (!parts.matches() || (parts.group(2) != null && Integer.parseInt(parts.group(2)) > 65_535)) {
      throw new IOException(
          "--master-key-endpoint, or the variable that stands for it, must be the URL of the key"
              + " service, as https://vault.example:8200");
    }
    this.url = url.replaceFirst("/+$", "");
    this.authorities =
        authorities != null || usualAuthorities.isEmpty() ? authorities : Path.of(usualAuthorities);
  }

  String url() {
    return url;
  }

  /** The body of a good answer. */
  String post(String path, Map<String, String> headers, String body) throws IOException {
    HttpURLConnection call = (HttpURLConnection) URI.create(url + path).toURL().openConnection();
    call.setConnectTimeout(AccessLimits.KEY_SERVICE_MILLIS);
    call.setReadTimeout(AccessLimits.KEY_SERVICE_MILLIS);
    call.setInstanceFollowRedirects(false);
    call.setDoOutput(true);
    for (Map.Entry<String, String> header : headers.entrySet()) {
      // Java's own complaint would quote the value.
      if (!header.getValue().matches("[ -~]*")) {
        throw new IOException(
            "what was given for " + header.getKey() + " is not one line of ASCII");
      }
      call.setRequestProperty(header.getKey(), header.getValue());
    }
    if (authorities != null && call instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(trusting(authorities));
    }
    try {
      String answer = exchange(call, body);
      check(call.getResponseCode(), answer);
      return answer;
    } finally {
      call.disconnect();
    }
  }

  private String exchange(HttpURLConnection call, String body) throws IOException {
    try {
      try (OutputStream out = call.getOutputStream()) {
        out.write(body.getBytes(UTF_8));
      }
      boolean isGood = call.getResponseCode() == HttpURLConnection.HTTP_OK;
      try (InputStream in = isGood ? call.getInputStream() : call.getErrorStream()) {
        return in == null
            ? ""
            : new String(in.readNBytes(AccessLimits.MASTER_KEY_TEXT_BYTES), UTF_8);
      }
    } catch (IOException failure) {
      throw failure.getCause() instanceof CertificateException
          ? new IOException(
              "the certificate of "
                  + url
                  + " is not trusted, see --master-key-ca: "
                  + failure.getMessage(),
              failure)
          : new Away(url + " does not answer: " + failure.getMessage(), failure);
    }
  }

  private void check(int status, String answer) throws IOException {
    if (status != HttpURLConnection.HTTP_OK) {
      String told = answer.substring(0, Math.min(answer.length(), TOLD_CHARACTERS));
      // A complaint about a signature goes on to quote the request, with the session's token.
      String line =
          url
              + " answers "
              + status
              + " "
              + told.replaceAll("\\s+", " ").replaceFirst("The Canonical String.*", "").strip();
      throw status >= 500 || status == 429 || answer.contains("ThrottlingException")
          ? new Away(line, null)
          : new IOException(line);
    }
  }

  /** The text under these names in an answer of JSON. */
  String text(String answer, String... names) throws IOException {
    JsonValue value = JsonValue.parse(answer).orElse(null);
    for (String name : names) {
      value = value instanceof JsonValue.Members object ? object.members().get(name) : null;
    }
    if (value instanceof JsonValue.Text(String text)) {
      return text;
    }
    throw new IOException("the answer of " + url + " has no " + String.join(".", names));
  }

  /** The same, of base64. */
  byte[] bytes(String answer, String... names) throws IOException {
    try {
      return Base64.getDecoder().decode(text(answer, names));
    } catch (IllegalArgumentException other) {
      throw new IOException("the answer of " + url + " has no base64 where it should", other);
    }
  }

  private static SSLSocketFactory trusting(Path file) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, TrustedAuthorities.with(file).getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException | IOException unusable) {
      throw new IOException("--master-key-ca: no certificates can be read from " + file, unusable);
    }
  }
}
