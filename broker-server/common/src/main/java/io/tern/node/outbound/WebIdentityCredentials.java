package io.tern.node.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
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
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The temporary key that STS gives for a web identity. It is renewed after half of its life, and
 * used to its end while STS fails. Made by {@link AwsAccess}; safe for any thread.
 */
final class WebIdentityCredentials implements CredentialsSource {
  private static final Duration DEFAULT_LIFE = Duration.ofHours(1);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private record Key(Credentials credentials, long askedNanos, long lifeNanos) {}

  private final AwsAccess access;
  private final String role;
  private final Path tokenFile;
  private final LongSupplier nanos;
  private final URI sts;
  private final @Nullable SSLContext tls;
  private final ReentrantLock renewal = new ReentrantLock();
  private volatile @Nullable Key key;
  private @Nullable IOException failure;
  private long failedNanos;

  WebIdentityCredentials(AwsAccess access, String role, Path tokenFile, LongSupplier nanos)
      throws IOException {
    this.access = access;
    this.role = role;
    this.tokenFile = tokenFile;
    this.nanos = nanos;
    this.tls = access.tls();
    try {
      this.sts = HttpRequest.newBuilder(URI.create(access.url("sts"))).build().uri();
    } catch (IllegalArgumentException mistake) {
      throw new IOException(
          "AWS_ENDPOINT_URL_STS, or the region, does not give a URL for STS", mistake);
    }
  }

  @Override
  public Credentials current() throws IOException {
    Key known = key;
    if (known == null || ageNanos(known) >= known.lifeNanos()) {
      renewal.lock();
    } else if (ageNanos(known) < known.lifeNanos() / 2 || !renewal.tryLock()) {
      return known.credentials();
    }
    try {
      return renewed().credentials();
    } catch (IOException unavailable) {
      if (known == null || ageNanos(known) >= known.lifeNanos()) {
        throw unavailable;
      }
      return known.credentials();
    } finally {
      renewal.unlock();
    }
  }

  private long ageNanos(Key known) {
    return nanos.getAsLong() - known.askedNanos();
  }

  /** Those who waited for the lock share the result, so STS gets one request at a time. */
  private Key renewed() throws IOException {
    Key known = key;
    if (known != null && ageNanos(known) < known.lifeNanos() / 2) {
      return known;
    }
    if (failure != null && nanos.getAsLong() - failedNanos < RETRY_PAUSE.toNanos()) {
      throw failure;
    }
    try {
      Key fresh = assumeRole();
      key = fresh;
      return fresh;
    } catch (BucketFailure refused) {
      failure = refused;
      failedNanos = nanos.getAsLong();
      throw refused;
    }
  }

  private Key assumeRole() throws IOException {
    long askedNanos = nanos.getAsLong();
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
    Credentials credentials =
        new Credentials(
            element(answer, "AccessKeyId"),
            element(answer, "SecretAccessKey"),
            access.region(),
            element(answer, "SessionToken"));
    return new Key(credentials, askedNanos, life(answer).toNanos());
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

  /** By the clock of STS if it tells its time, because this machine's may be wrong. */
  private static Duration life(HttpResponse<String> answer) {
    try {
      Instant now =
          answer
              .headers()
              .firstValue("Date")
              .map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from))
              .orElseGet(() -> Instant.ofEpochMilli(WallClock.system().wallMillis()));
      Duration life = Duration.between(now, Instant.parse(find(answer, "Expiration").orElse("")));
      return Duration.ofSeconds(Math.clamp(life.toSeconds(), 1, DEFAULT_LIFE.toSeconds()));
    } catch (DateTimeParseException unknown) {
      return DEFAULT_LIFE;
    }
  }

  /** The failure has no status, which a caller would take for the bucket's. */
  private String element(HttpResponse<String> answer, String name) throws BucketFailure {
    return find(answer, name)
        .orElseThrow(() ->
            new BucketFailure(
                "STS at %s answers %d for the role %s (%s)"
                    .formatted(
                        sts,
                        answer.statusCode(),
                        role,
                        BucketListing.errorCode(answer.body()).orElse("no " + name)),
                0,
                "",
                WebExchange.isTemporary(answer.statusCode(), answer.body())));
  }

  private static Optional<String> find(HttpResponse<String> answer, String name) {
    return Pattern.compile("<" + name + ">\\s*([!-;=-~]+)\\s*<")
        .matcher(answer.body())
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }
}
