package io.tern.chaos;

import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.core.retry.RetryPolicy;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * The AWS SDK for Java, pointed at a Tern server the way a user would. For every suite. Only what
 * an SDK that speaks AWS Query has too is used.
 */
public final class SdkClient {
  private SdkClient() {}

  /** A client that tries once: what the server answers is what the test sees. */
  public static SqsClient of(URI endpoint) {
    return of(endpoint, Duration.ofSeconds(30));
  }

  @SuppressWarnings("deprecation") // The newer way to say this is not in the older SDK.
  public static SqsClient of(URI endpoint, Duration readTimeout) {
    return of(endpoint, readTimeout, RetryPolicy.none(), Region.US_EAST_1);
  }

  /** A patient client that works in another region. */
  public static SqsClient in(URI endpoint, Region region) {
    return of(endpoint, Duration.ofSeconds(30), AwsClients.untilElected(), region);
  }

  /** A client that tries again as the SDK does by itself. */
  @SuppressWarnings("deprecation")
  public static SqsClient usual(URI endpoint) {
    return of(endpoint, Duration.ofSeconds(30), RetryPolicy.defaultRetryPolicy(), Region.US_EAST_1);
  }

  /**
   * A client that tries again while a partition has no leader, as all SDKs do by default. For cases
   * about meaning: on a machine that is too busy there may be an election at any time.
   */
  public static SqsClient patient(URI endpoint) {
    return in(endpoint, Region.US_EAST_1);
  }

  @SuppressWarnings("deprecation")
  private static SqsClient of(
      URI endpoint, Duration readTimeout, RetryPolicy retries, Region region) {
    return AwsClients.at(SqsClient.builder(), endpoint)
        .region(region)
        .httpClientBuilder(
            UrlConnectionHttpClient.builder()
                .connectionTimeout(Duration.ofSeconds(2))
                .socketTimeout(readTimeout))
        .overrideConfiguration(config -> config.retryPolicy(retries))
        .build();
  }
}
