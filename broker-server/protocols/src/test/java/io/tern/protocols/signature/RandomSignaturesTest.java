package io.tern.protocols.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.protocols.TernException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/**
 * Requests of any form that AWS's signer signed are right, and wrong once a byte of them is
 * another, unless they still mean the same. Changes each of them twenty times;
 * -Dtern.signatures=50000 makes that a million.
 */
class RandomSignaturesTest {
  private static final int TRIES = Integer.getInteger("tern.signatures", 200);
  private static final int CHANGES = 20;
  private static final long SEED = Long.getLong("tern.signatures.seed", 20_261_223);
  private static final String SECRET = "a/secret+key";
  private static final String LETTERS =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  private static final String PATH_LETTERS = LETTERS + "-_~";
  private static final Instant NOW = Instant.parse("2026-12-23T23:59:30Z");

  private static final List<OneByte.Part> PARTS = List.of(OneByte.Part.values());
  private static final Set<OneByte.Part> WRITTEN_IN_MANY_WAYS =
      EnumSet.of(
          OneByte.Part.PATH,
          OneByte.Part.QUERY,
          OneByte.Part.HEADER,
          OneByte.Part.SCOPE,
          OneByte.Part.SIGNATURE);

  private final Random random = new Random(SEED);
  private final Map<OneByte.Part, Integer> harmless = new EnumMap<>(OneByte.Part.class);
  private final RecentClaims claims = new RecentClaims();
  private final SignatureV4 signatures = new SignatureV4();

  @Test
  void whatTheSdkSignsIsRightAndNothingElse() {
    OneByte one = new OneByte(random);
    for (int i = 0; i < TRIES; i++) {
      SignedRequest request = signed(random.nextInt(4) == 0);
      assertThat(statusOf(request, SECRET)).as("%d: %s", i, request).isEqualTo(200);
      assertThat(statusOf(request, anotherSecret())).as("%d: %s", i, request).isEqualTo(403);
      Meaning meaning = Meaning.of(request);
      for (int j = 1; j < CHANGES; j++) {
        OneByte.Part part = PARTS.get(random.nextInt(PARTS.size()));
        SignedRequest other = one.changed(request, part);
        int status = statusOf(other, SECRET);
        if (status == 200) {
          assertThat(meaning.covers(Meaning.of(other)))
              .as("seed %d, request %d: %s as %s", SEED, i, request, other)
              .isTrue();
          harmless.merge(part, 1, Integer::sum);
        } else {
          assertThat(status).as("%d: %s as %s", i, request, other).isBetween(400, 499);
        }
      }
    }
    // How parameters and names are written and ordered, blanks, and slashes that name nothing.
    assertThat(harmless.keySet()).isSubsetOf(WRITTEN_IN_MANY_WAYS);
  }

  private String anotherSecret() {
    int at = random.nextInt(SECRET.length());
    return SECRET.substring(0, at) + (char) (SECRET.charAt(at) + 1) + SECRET.substring(at + 1);
  }

  private static Object outcome(Supplier<?> reading) {
    try {
      return reading.get();
    } catch (TernException refused) {
      return refused.code() + refused.detail();
    }
  }

  /** That of the answer; 200 for a request that is let in. */
  private int statusOf(SignedRequest request, String secret) {
    assertThat(outcome(() -> claims.read(request.wire())))
        .isEqualTo(outcome(() -> ClaimReader.read(request.wire())));
    try {
      Optional<SignatureClaim> claim = claims.read(request.wire());
      if (claim.filter(each -> each.accessKey().equals("AKID")).isEmpty()) {
        // Nobody has that key, or nobody signed.
        return 403;
      }
      SignatureV4.checkTime(claim.get(), NOW.getEpochSecond());
      signatures.verify(request.wire(), claim.get(), secret, List.of(request.host()));
      return 200;
    } catch (TernException refused) {
      return refused.code().httpStatus();
    }
  }

  private SignedRequest signed(boolean inUrl) {
    byte[] body = new byte[inUrl ? 0 : random.nextInt(200)];
    random.nextBytes(body);
    StringBuilder uri = new StringBuilder("http://").append(text(LETTERS, 8)).append(":9324");
    for (int i = random.nextInt(4); i > 0; i--) {
      uri.append('/').append(text(PATH_LETTERS, 6)).append(random.nextBoolean() ? "%20%2B" : "");
    }
    SdkHttpRequest.Builder http =
        SdkHttpRequest.builder()
            .method(inUrl ? SdkHttpMethod.GET : SdkHttpMethod.POST)
            .uri(URI.create(uri.toString()));
    for (int i = random.nextInt(4); i > 0; i--) {
      http.appendRawQueryParameter(i + text(LETTERS, 5), text(PATH_LETTERS + " +&=/?ü€", 8));
    }
    if (!inUrl) {
      http.putHeader("Content-Type", "a/b;  c=\"d  e\"").putHeader("X-" + text(LETTERS, 5), " v ");
    }
    SignRequest.Builder<AwsCredentialsIdentity> toSign =
        SignRequest.builder(AwsCredentialsIdentity.create("AKID", SECRET))
            .request(http.build())
            .payload(ContentStreamProvider.fromByteArray(body))
            .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "sqs")
            .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-west-1")
            .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(NOW, ZoneOffset.UTC));
    if (inUrl) {
      toSign
          .putProperty(
              AwsV4HttpSigner.AUTH_LOCATION, AwsV4FamilyHttpSigner.AuthLocation.QUERY_STRING)
          .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, Duration.ofMinutes(1));
    }
    SdkHttpRequest signed = AwsV4HttpSigner.create().sign(toSign.build()).request();
    TreeMap<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(signed.headers());
    return new SignedRequest(
        signed.method().name(),
        signed.encodedPath(),
        signed.encodedQueryParameters().orElse(""),
        headers,
        body);
  }

  private String text(String letters, int most) {
    StringBuilder text = new StringBuilder();
    for (int i = 1 + random.nextInt(most); i > 0; i--) {
      text.append(letters.charAt(random.nextInt(letters.length())));
    }
    return text.toString();
  }
}
