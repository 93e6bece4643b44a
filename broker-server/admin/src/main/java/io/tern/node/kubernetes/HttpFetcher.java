package io.tern.node.kubernetes;

import io.tern.node.outbound.TrustedCertificates;
import io.tern.topics.envelope.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Short pages of others, read at once. */
final class HttpFetcher {
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int ANSWER_BYTES = 1 << 20;

  private HttpFetcher() {}

  /**
   * The text of a page.
   *
   * @param trusted null for the machine's certificate authorities
   */
  static String read(URI page, @Nullable SSLSocketFactory trusted) throws IOException {
    if (!"https".equals(page.getScheme()) && !"http".equals(page.getScheme())) {
      throw new IOException(page + " is not a valid HTTP or HTTPS URL");
    }
    HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    if (trusted != null && connection instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(trusted);
    }
    if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
      throw new IOException(page + " answers " + connection.getResponseCode());
    }
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readNBytes(ANSWER_BYTES), StandardCharsets.UTF_8);
    }
  }

  /** Connections that trust only the certificates of this PEM text. */
  static SSLSocketFactory trusting(String pem) throws IOException {
    try {
      TrustManagerFactory trust = TrustedCertificates.only(Pem.certificates(pem));
      return TrustedCertificates.context(trust.getTrustManagers()).getSocketFactory();
    } catch (GeneralSecurityException unreadable) {
      throw new IOException(
          "cannot use the CA certificates: " + unreadable.getMessage(), unreadable);
    }
  }
}
