package io.tern.node.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.state.limits.AccessLimits;
import io.tern.support.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Exchanges a web identity's token for a role's key. Made by {@link AwsAccess}. */
final class WebIdentity implements TemporaryCredentials.Sts {
  private final String role;
  private final Path tokenFile;
  private final URI sts;
  private final @Nullable SSLContext tls;

  WebIdentity(AwsAccess access, String role, Path tokenFile) throws IOException {
    this.role = role;
    this.tokenFile = tokenFile;
    this.tls = access.tls();
    try {
      this.sts = HttpRequest.newBuilder(URI.create(access.url("sts"))).build().uri();
    } catch (IllegalArgumentException mistake) {
      throw new IOException(
          "AWS_ENDPOINT_URL_STS, or the region, does not give a URL for STS", mistake);
    }
  }

  @Override
  public StsAnswer ask() throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(sts)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Accept", "text/xml")
            .POST(HttpRequest.BodyPublishers.ofString(form()))
            .build();
    HttpResponse<String> answer;
    try (HttpClient http = Bucket.client(tls)) {
      answer =
          Bucket.await(
              http.sendAsync(
                  request,
                  BodyHandlers.limiting(
                      BodyHandlers.ofString(), AccessLimits.MASTER_KEY_TEXT_BYTES)),
              Duration.ofMillis(AccessLimits.KEY_SERVICE_MILLIS).toSeconds(),
              "the call of STS at " + sts);
    }
    return new StsAnswer(
        sts.toString(),
        role,
        answer.statusCode(),
        answer.headers().firstValue("Date").orElse(""),
        answer.body());
  }

  private String form() throws IOException {
    String token;
    try (InputStream in = Files.newInputStream(tokenFile)) {
      token = TextFile.decode(in.readNBytes(AccessLimits.MASTER_KEY_TEXT_BYTES)).strip();
    } catch (CharacterCodingException noText) {
      throw new IOException(
          "AWS_WEB_IDENTITY_TOKEN_FILE: " + tokenFile + " " + TextFile.MUST_BE_UTF_8, noText);
    } catch (IOException unreadable) {
      throw new IOException(
          "AWS_WEB_IDENTITY_TOKEN_FILE: " + tokenFile + " cannot be read", unreadable);
    }
    return "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleSessionName=tern&RoleArn="
        + URLEncoder.encode(role, UTF_8)
        + "&WebIdentityToken="
        + URLEncoder.encode(token, UTF_8);
  }
}
