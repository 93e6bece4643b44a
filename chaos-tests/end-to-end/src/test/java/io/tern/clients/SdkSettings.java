package io.tern.clients;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterClients;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * The SDK clients that the libraries of this package are given: the SDK's own retries and
 * time-outs, nothing but the address and the keys said.
 */
final class SdkSettings {
  private SdkSettings() {}

  static SqsClient sqs(URI endpoint) {
    return sqs(endpoint, "test");
  }

  static SqsClient sqs(URI endpoint, String secret) {
    return AwsClients.at(SqsClient.builder(), endpoint, AwsBasicCredentials.create("test", secret))
        .httpClient(http())
        .build();
  }

  static SnsClient sns(URI endpoint) {
    return sns(endpoint, "test");
  }

  static SnsClient sns(URI endpoint, String secret) {
    return AwsClients.at(SnsClient.builder(), endpoint, AwsBasicCredentials.create("test", secret))
        .httpClient(http())
        .build();
  }

  static SqsAsyncClient sqsAsync(URI endpoint) {
    return sqsAsync(endpoint, "test");
  }

  static SqsAsyncClient sqsAsync(URI endpoint, String secret) {
    return AwsClients.at(
            SqsAsyncClient.builder(), endpoint, AwsBasicCredentials.create("test", secret))
        .build();
  }

  /** Without retries, so that a record which is stored twice is the server's fault. */
  static KinesisClient kinesis(URI endpoint) {
    return ClusterClients.PLAIN
        .aws(KinesisClient.builder(), endpoint, Duration.ofSeconds(30))
        .build();
  }

  /** Also without retries. */
  static KinesisAsyncClient kinesisAsync(URI endpoint) {
    return AwsClients.at(KinesisAsyncClient.builder(), endpoint)
        .overrideConfiguration(config -> config.retryStrategy(DefaultRetryStrategy.doNotRetry()))
        .build();
  }

  /** As the stand-in wants it: bodies as they are, without the newer checksums. */
  static S3Client s3(URI endpoint) {
    return AwsClients.at(S3Client.builder(), endpoint, AwsClients.key("S3RVER"))
        .httpClient(http())
        .serviceConfiguration(s3 -> s3.pathStyleAccessEnabled(true).chunkedEncodingEnabled(false))
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .build();
  }

  private static SdkHttpClient http() {
    return UrlConnectionHttpClient.builder().socketTimeout(Duration.ofSeconds(30)).build();
  }
}
