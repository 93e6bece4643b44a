package io.tern.node.kubernetes;

import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;

/**
 * The API of Kubernetes, as far as {@code tern cluster zone} and {@link IssuerKeys} need it.
 *
 * @param url without a path
 * @param account the folder in which Kubernetes puts the token of a pod, and whom to trust
 */
public record ApiServer(URI url, Path account) {
  private static final int TIMEOUT_MILLIS = 10_000;

  /** Far more than the names and labels of a machine. */
  private static final int ANSWER_BYTES = 1 << 20;

  /** Only labels and annotations have texts under such a key. */
  private static final Pattern ZONE =
      Pattern.compile("\"topology\\.kubernetes\\.io/zone\"\\s*:\\s*\"([-._A-Za-z0-9]+)\"");

  /**
   * The zone that the machine's label names; empty when it has none.
   *
   * @throws CommandFailure when Kubernetes refuses
   */
  public Optional<String> zoneOf(String machine) throws IOException {
    Matcher label = ZONE.matcher(metadata(machine));
    return label.find() ? Optional.of(label.group(1)) : Optional.empty();
  }

  private String metadata(String machine) throws IOException {
    return page(
        "/api/v1/nodes/" + URLEncoder.encode(machine, StandardCharsets.UTF_8),
        "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1",
        "the machine \"" + machine + "\"");
  }

  /**
   * The keys that tokens of service accounts are signed with.
   *
   * @throws CommandFailure when Kubernetes refuses
   */
  String keys() throws IOException {
    return page("/openid/v1/jwks", "application/jwk-set+json", "its keys");
  }

  private String page(String path, String type, String what) throws IOException {
    URI page = url.resolve(path);
    HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    String token = TextFile.read(account.resolve("token")).strip();
    connection.setRequestProperty("Authorization", "Bearer " + token);
    connection.setRequestProperty("Accept", type);
    if (connection instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(HttpFetcher.trusting(TextFile.read(account.resolve("ca.crt"))));
    }
    int status = status(connection);
    if (status != HttpURLConnection.HTTP_OK) {
      throw CommandFailure.refused("Kubernetes answers " + status + " when asked for " + what);
    }
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readNBytes(ANSWER_BYTES), StandardCharsets.UTF_8);
    }
  }

  private int status(HttpURLConnection connection) {
    try {
      return connection.getResponseCode();
    } catch (IOException away) {
      throw new CommandFailure(
          Exit.UNREACHABLE,
          "Kubernetes does not answer at " + url + ": " + away.getMessage(),
          away);
    }
  }
}
