package io.tern.node.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.outbound.TrustedCertificates;
import io.tern.node.outbound.WebExchange;
import io.tern.protocols.JsonValue;
import io.tern.state.limits.AccessLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Calls to KMS or Vault, which are few and wait for their answers; for the master keys there. */
final class KeyService {
  private static final int TOLD_CHARACTERS = 300;
  private static final Pattern URL =
      Pattern.compile("https?://([\\w.-]+|\\[[\\p{XDigit}:]+])(?::([1-9]\\d{0,4}))?(/[\\w./~-]*)?");

  private static final int TEMPORARY_REDIRECT = 307;

  /** Vault answers 412 while a server has not caught up with the active one. */
  private static final int NOT_CAUGHT_UP = 412;

  private record Response(int status, String location, String body) {}

  /** The service may answer later. */
  static final class Away extends IOException {
    private static final long serialVersionUID = 1;

    Away(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  private final String url;
  private final String option;
  private final @Nullable Path authorities;

  /**
   * @param authoritiesVariable the service's variable that names a file of certificates
   */
  KeyService(String url, KeyAccess access, String authoritiesVariable) throws IOException {
    Matcher parts = URL.matcher(url);
    if (!parts.matches() || (parts.group(2) != null && Integer.parseInt(parts.group(2)) > 65_535)) {
      throw new IOException(
          access.option()
              + "-endpoint, or its environment variable, must be the URL of the key service,"
              + " such as https://vault.example:8200");
    }
    this.url = trimmed(url);
    this.option = access.option();
    String usual = access.variable(authoritiesVariable);
    this.authorities =
        access.authorities() != null || usual.isEmpty() ? access.authorities() : Path.of(usual);
  }

  static String trimmed(String url) {
    return url.replaceFirst("/+$", "");
  }

  String url() {
    return url;
  }

  /** The body of a good answer. */
  String post(String path, Map<String, String> headers, String body) throws IOException {
    return checked(send(URI.create(url + path), headers, body));
  }

  /** The same, following one redirect: a standby of Vault names the active server that way. */
  String postFollowing(String path, Map<String, String> headers, String body) throws IOException {
    URI asked = URI.create(url + path);
    Response response = send(asked, headers, body);
    if (response.status() == TEMPORARY_REDIRECT) {
      response = send(redirected(asked, response.location()), headers, body);
    }
    if (response.status() == TEMPORARY_REDIRECT) {
      throw new Away(url + " redirects to a server that redirects again", null);
    }
    return checked(response);
  }

  /** Where a redirect leads, unless the token would go there with less protection. */
  static URI redirected(URI asked, String location) throws IOException {
    URI target;
    try {
      target = asked.resolve(new URI(location));
    } catch (URISyntaxException malformed) {
      throw new IOException(asked + " redirects to something that is not a URL", malformed);
    }
    if (location.isEmpty() || target.getHost() == null || target.getPort() > 65_535) {
      throw new IOException(asked + " redirects to something that is not a URL");
    }
    if (!"https".equals(target.getScheme()) && !asked.getScheme().equals(target.getScheme())) {
      throw new IOException(asked + " redirects to " + target + ", which is not https");
    }
    return target;
  }

  private Response send(URI target, Map<String, String> headers, String body) throws IOException {
    HttpURLConnection call = (HttpURLConnection) target.toURL().openConnection();
    call.setConnectTimeout(AccessLimits.KEY_SERVICE_MILLIS);
    call.setReadTimeout(AccessLimits.KEY_SERVICE_MILLIS);
    call.setInstanceFollowRedirects(false);
    call.setDoOutput(true);
    for (Map.Entry<String, String> header : headers.entrySet()) {
      // Java's own complaint would quote the value.
      if (!header.getValue().matches("[ -~]*")) {
        throw new IOException("the value for " + header.getKey() + " is not one line of ASCII");
      }
      call.setRequestProperty(header.getKey(), header.getValue());
    }
    if (authorities != null && call instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(trusting(authorities));
    }
    try {
      String answer = exchange(call, body);
      return new Response(
          call.getResponseCode(),
          Objects.requireNonNullElse(call.getHeaderField("Location"), ""),
          answer);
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
                  + " is not trusted, see "
                  + option
                  + "-ca: "
                  + failure.getMessage(),
              failure)
          : new Away(url + " does not answer: " + failure.getMessage(), failure);
    }
  }

  private String checked(Response response) throws IOException {
    int status = response.status();
    String answer = response.body();
    if (status != HttpURLConnection.HTTP_OK) {
      String told = answer.substring(0, Math.min(answer.length(), TOLD_CHARACTERS));
      // A complaint about a signature goes on to quote the request, with the session's token.
      String line =
          url
              + " answers "
              + status
              + " "
              + told.replaceAll("\\s+", " ").replaceFirst("The Canonical String.*", "").strip();
      throw status == NOT_CAUGHT_UP || WebExchange.isTemporary(status, answer)
          ? new Away(line, null)
          : new IOException(line);
    }
    return answer;
  }

  /** The value under these names in an answer of JSON. */
  static @Nullable JsonValue value(String answer, String... names) {
    JsonValue value = JsonValue.parse(answer).orElse(null);
    for (String name : names) {
      value = value instanceof JsonValue.Members object ? object.members().get(name) : null;
    }
    return value;
  }

  /** The text under these names in an answer of JSON. */
  String text(String answer, String... names) throws IOException {
    if (value(answer, names) instanceof JsonValue.Text(String text)) {
      return text;
    }
    throw new IOException("the answer of " + url + " has no " + String.join(".", names));
  }

  /** The same, of base64. */
  byte[] bytes(String answer, String... names) throws IOException {
    try {
      return Base64.getDecoder().decode(text(answer, names));
    } catch (IllegalArgumentException other) {
      throw new IOException(
          "the answer of " + url + " has a value that is not valid base64", other);
    }
  }

  private SSLSocketFactory trusting(Path file) throws IOException {
    try {
      return TrustedCertificates.context(file).getSocketFactory();
    } catch (IOException unusable) {
      throw new IOException(option + "-ca: " + TrustedCertificates.problem(file), unusable);
    }
  }
}
