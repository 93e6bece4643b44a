package io.tern.chaos;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannelBuilder;
import io.tern.client.CallSigner;
import io.tern.client.ClusterTrust;
import io.tern.client.TernClient;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Makes clients that fit the {@link Security} of one cluster. For workloads, probes and nemeses.
 */
public final class ClusterClients {
  /** For a cluster without authentication and TLS. */
  public static final ClusterClients PLAIN = new ClusterClients(null, null);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** The AWS SDKs sign every request, also for a cluster that does not check it. */
  private static final AwsBasicCredentials ANY_KEY = AwsBasicCredentials.create("test", "test");

  static {
    // The JDK keeps five idle connections for each node, and the workloads have many more threads.
    System.setProperty("http.maxConnections", "100");
  }

  private final @Nullable AwsBasicCredentials key;
  private final @Nullable TlsFiles tls;

  /** By read timeout. Shared, or TLS handshakes would be most of the load on the nodes. */
  private final Map<Duration, SdkHttpClient> http = new ConcurrentHashMap<>();

  /**
   * @param key what calls are signed with; null when the cluster requires no authentication
   * @param tls the certificates of the cluster; null without TLS
   */
  ClusterClients(@Nullable AwsBasicCredentials key, @Nullable TlsFiles tls) {
    this.key = key;
    this.tls = tls;
  }

  private SdkHttpClient newHttpClient(Duration readTimeout) {
    return (tls == null ? UrlConnectionHttpClient.builder() : tls.http())
        .connectionTimeout(CONNECT_TIMEOUT)
        .socketTimeout(readTimeout)
        .build();
  }

  public AwsBasicCredentials key() {
    return key == null ? ANY_KEY : key;
  }

  public SdkHttpClient http(Duration readTimeout) {
    return http.computeIfAbsent(readTimeout, this::newHttpClient);
  }

  /** The environment in which the command tern reaches these nodes. */
  public Map<String, String> environment(Collection<String> grpcTargets) {
    return Map.of(
        "TERN_ENDPOINT",
        String.join(",", grpcTargets),
        "TERN_CA",
        tls == null ? "" : tls.file("ca.crt").toString(),
        "AWS_ACCESS_KEY_ID",
        key().accessKeyId(),
        "AWS_SECRET_ACCESS_KEY",
        key().secretAccessKey(),
        "AWS_REGION",
        "us-east-1");
  }

  /**
   * Points a client of the AWS SDK at one node. It tries each call once, unless the node refuses
   * the time of the signature: the SDK keeps its correction for a clock that has since been set
   * back, and only such a refusal resets it.
   */
  public <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> B aws(
      B builder, URI endpoint, Duration readTimeout) {
    return AwsClients.at(builder, endpoint, key())
        .httpClient(http(readTimeout))
        .overrideConfiguration(c -> c.retryStrategy(retryAfterClockSkew()));
  }

  private static RetryStrategy retryAfterClockSkew() {
    return DefaultRetryStrategy.standardStrategyBuilder()
        .useClientDefaults(false)
        .circuitBreakerEnabled(false)
        .maxAttempts(2)
        .backoffStrategy(BackoffStrategy.retryImmediately())
        .throttlingBackoffStrategy(BackoffStrategy.retryImmediately())
        .retryOnException(
            error -> error instanceof AwsServiceException refusal && refusal.isClockSkewException())
        .build();
  }

  /** A client of SQS at one node; see {@link #aws}. */
  public SqsClient sqs(URI endpoint, Duration readTimeout) {
    return aws(SqsClient.builder(), endpoint, readTimeout).build();
  }

  /** An asynchronous client of SQS at one node, with the SDK's own retries and timeouts. */
  public SqsAsyncClient sqsAsync(URI endpoint) {
    NettyNioAsyncHttpClient.Builder netty = NettyNioAsyncHttpClient.builder();
    return AwsClients.at(SqsAsyncClient.builder(), endpoint, key())
        .httpClientBuilder(tls == null ? netty : netty.tlsTrustManagersProvider(tls::trust))
        .build();
  }

  /** Our Java client, for nodes given as host:port. */
  public TernClient tern(Collection<String> grpcTargets) {
    TernClient.Builder builder = TernClient.builder().endpoints(List.copyOf(grpcTargets));
    if (tls != null) {
      builder.tls(tls.file("ca.crt"));
    }
    if (key != null) {
      builder.accessKey(key.accessKeyId(), key.secretAccessKey());
    }
    return builder.build();
  }

  /** A gRPC channel to one node. */
  public ManagedChannelBuilder<?> channel(String target) {
    ChannelCredentials transport =
        tls == null
            ? InsecureChannelCredentials.create()
            : ClusterTrust.credentials(ClusterTrust.read(tls.file("ca.crt")), List.of(target));
    ManagedChannelBuilder<?> builder = Grpc.newChannelBuilder(target, transport);
    return key == null
        ? builder
        : builder.intercept(new CallSigner(key.accessKeyId(), key.secretAccessKey(), ""));
  }
}
