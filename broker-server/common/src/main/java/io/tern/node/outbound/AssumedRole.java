package io.tern.node.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
import io.tern.state.Bytes;
import io.tern.state.limits.AccessLimits;
import java.net.URLEncoder;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A role that an access key assumes. STS is called under the rules of the {@link Egress}.
 *
 * @param externalId empty for none
 * @param url where STS is at the moment
 */
public record AssumedRole(
    String arn,
    String externalId,
    Credentials key,
    Supplier<String> url,
    Egress egress,
    WallClock clock) {

  /** The role's key, which is renewed before it expires. Nothing is sent yet. */
  public CredentialsSource credentials() {
    return new TemporaryCredentials(this::ask, key.region(), clock::monotonicNanos);
  }

  private StsAnswer ask() throws BucketFailure {
    String sts = url.get();
    String form =
        "Action=AssumeRole&Version=2011-06-15&RoleSessionName=tern&RoleArn="
            + URLEncoder.encode(arn, UTF_8)
            + (externalId.isEmpty() ? "" : "&ExternalId=" + URLEncoder.encode(externalId, UTF_8));
    WebExchange.Request request =
        new WebExchange.Request(
            "POST",
            WebAddress.parse(sts).orElseThrow(),
            Map.of("Content-Type", "application/x-www-form-urlencoded", "Accept", "text/xml"),
            Bytes.of(form.getBytes(UTF_8)),
            false);
    WebExchange.Answer answer =
        egress
            .fetch(
                AwsSignature.sign(request, key, "sts", clock.wallMillis()),
                AccessLimits.KEY_SERVICE_MILLIS,
                AccessLimits.MASTER_KEY_TEXT_BYTES)
            .join();
    return switch (answer) {
      case WebExchange.Answered answered ->
          new StsAnswer(
              sts,
              arn,
              answered.status(),
              answered.header("date"),
              new String(answered.body().array(), UTF_8));
      case WebExchange.Unanswered(String reason, _) ->
          throw new BucketFailure("STS at " + sts + ": " + reason, null);
      case WebExchange.Forbidden(String reason) ->
          throw new BucketFailure("STS at " + sts + ": " + reason + "; see --delivery-allow", null);
    };
  }

  /** Without the key. */
  @Override
  public String toString() {
    return arn;
  }
}
