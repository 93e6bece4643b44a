package io.tern.chaos;

import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.retry.RetryPolicy;
import software.amazon.awssdk.core.retry.conditions.RetryOnStatusCodeCondition;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * The AWS SDK for Java's client of SNS, pointed at a Tern server. It tries again while a partition
 * has no leader, as all SDKs do: on a busy machine there may be an election at any time.
 */
public final class SnsSdkClient {
  private SnsSdkClient() {}

  /** A client of that node in the region that tests use. */
  public static SnsClient of(URI endpoint) {
    return of(endpoint, Region.US_EAST_1);
  }

  /** One that tries once: a publish that failed after all is never there twice. */
  @SuppressWarnings("deprecation")
  public static SnsClient once(URI endpoint) {
    return of(endpoint, Region.US_EAST_1, RetryPolicy.none());
  }

  @SuppressWarnings("deprecation") // As SdkClient says it.
  public static SnsClient of(URI endpoint, Region region) {
    return of(
        endpoint,
        region,
        RetryPolicy.builder()
            .retryCondition(RetryOnStatusCodeCondition.create(503))
            .numRetries(5)
            .build());
  }

  @SuppressWarnings("deprecation")
  private static SnsClient of(URI endpoint, Region region, RetryPolicy retries) {
    return SnsClient.builder()
        .endpointOverride(endpoint)
        .region(region)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")))
        .httpClientBuilder(
            UrlConnectionHttpClient.builder()
                .connectionTimeout(Duration.ofSeconds(2))
                .socketTimeout(Duration.ofSeconds(15)))
        .overrideConfiguration(config -> config.retryPolicy(retries))
        .build();
  }
}
