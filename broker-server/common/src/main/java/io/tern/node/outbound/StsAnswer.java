package io.tern.node.outbound;

import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What STS answered when it was asked for a role's key.
 *
 * @param date the header of that name, or empty
 */
record StsAnswer(String url, String role, int status, String date, String body) {
  private static final Duration DEFAULT_LIFE = Duration.ofHours(1);

  Credentials credentials(String region) throws BucketFailure {
    return new Credentials(
        element("AccessKeyId"), element("SecretAccessKey"), region, element("SessionToken"));
  }

  /** By the clock of STS if it tells its time, because this machine's may be wrong. */
  Duration life() {
    try {
      Instant now =
          date.isEmpty()
              ? Instant.ofEpochMilli(WallClock.system().wallMillis())
              : DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from);
      Duration life = Duration.between(now, Instant.parse(find("Expiration").orElse("")));
      return Duration.ofSeconds(Math.clamp(life.toSeconds(), 1, DEFAULT_LIFE.toSeconds()));
    } catch (DateTimeParseException unknown) {
      return DEFAULT_LIFE;
    }
  }

  /** The failure has no status, which a caller would take for the bucket's. */
  private String element(String name) throws BucketFailure {
    return find(name)
        .orElseThrow(() ->
            new BucketFailure(
                "STS at %s answers %d for the role %s (%s)"
                    .formatted(
                        url, status, role, BucketListing.errorCode(body).orElse("no " + name)),
                0,
                "",
                WebExchange.isTemporary(status, body)));
  }

  private Optional<String> find(String name) {
    return Pattern.compile("<" + name + ">\\s*([!-;=-~]+)\\s*<")
        .matcher(body)
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }

  /** The body has secrets. */
  @Override
  public String toString() {
    return "StsAnswer[" + status + "]";
  }
}
