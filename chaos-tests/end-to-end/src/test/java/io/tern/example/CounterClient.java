package io.tern.example;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Calls {@link CounterService} as an AWS SDK would. The key is also its secret. */
record CounterClient(URI endpoint, String key) {
  static final String ARN = "arn:aws:counter:us-east-1:000000000000:";

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** The status and the body of the answer. */
  String add(String name, long amount) {
    return call("Add", "{\"ResourceARN\":\"%s\",\"Amount\":%d}".formatted(ARN + name, amount));
  }

  String get(String name) {
    return call("Get", "{\"ResourceARN\":\"%s\"}".formatted(ARN + name));
  }

  /** The answer that reports this total. */
  static String total(String name, long value) {
    return "200 {\"ResourceARN\":\"%s\",\"Value\":%d}".formatted(ARN + name, value);
  }

  String call(String operation, String body) {
    SdkHttpRequest unsigned =
        SdkHttpRequest.builder()
            .uri(endpoint)
            .method(SdkHttpMethod.POST)
            .putHeader("Content-Type", "application/x-amz-json-1.1")
            .putHeader("X-Amz-Target", "Counter_20260101." + operation)
            .build();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(endpoint)
            .timeout(Duration.ofMinutes(1))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    AwsV4HttpSigner.create()
        .sign(signing ->
            signing
                .identity(AwsCredentialsIdentity.create(key, key))
                .request(unsigned)
                .payload(ContentStreamProvider.fromUtf8String(body))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "counter")
                .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1"))
        .request()
        .forEachHeader((name, values) -> request.header(name, values.getFirst()));
    HttpResponse<String> answer =
        HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    return answer.statusCode() + " " + answer.body();
  }
}
