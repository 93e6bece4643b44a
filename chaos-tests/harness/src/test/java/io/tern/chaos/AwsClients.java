package io.tern.chaos;

import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.core.retry.RetryPolicy;
import software.amazon.awssdk.core.retry.conditions.RetryOnStatusCodeCondition;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;

/**
 * Makes every AWS SDK client of the tests, always with an explicit endpoint, region and key. It
 * uses only what the SDK that speaks AWS Query has too.
 */
public final class AwsClients {
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

  private AwsClients() {}

  /** An access key whose secret equals its ID. */
  public static AwsCredentials key(String id) {
    return AwsBasicCredentials.create(id, id);
  }

  /** Points a builder at a server, with the key "test". */
  public static <B extends AwsClientBuilder<B, ?>> B at(B builder, URI endpoint) {
    return at(builder, endpoint, key("test"));
  }

  public static <B extends AwsClientBuilder<B, ?>> B at(
      B builder, URI endpoint, AwsCredentials key) {
    return builder
        .endpointOverride(endpoint)
        .region(Region.US_EAST_1)
        .credentialsProvider(StaticCredentialsProvider.create(key));
  }

  /** A blocking client, with the key "test". */
  public static <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(
      B builder, URI endpoint) {
    return client(builder, endpoint, key("test"));
  }

  public static <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(
      B builder, URI endpoint, AwsCredentials key) {
    return at(builder, endpoint, key)
        .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(READ_TIMEOUT))
        .build();
  }

  /** Retries only while a partition has no leader, which a busy machine can cause at any time. */
  @SuppressWarnings("deprecation") // The newer way to say this is not in the older SDK.
  public static RetryPolicy untilElected() {
    return RetryPolicy.builder()
        .retryCondition(RetryOnStatusCodeCondition.create(503))
        .numRetries(5)
        .build();
  }
}
