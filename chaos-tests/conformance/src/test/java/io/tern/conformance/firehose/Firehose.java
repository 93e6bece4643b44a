package io.tern.conformance.firehose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tern.chaos.AwsClients;
import io.tern.conformance.Deployment;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.firehose.model.CreateDeliveryStreamRequest;
import software.amazon.awssdk.services.firehose.model.DeliveryStreamDescription;
import software.amazon.awssdk.services.firehose.model.FirehoseException;
import software.amazon.awssdk.services.firehose.model.HttpEndpointDestinationConfiguration;
import software.amazon.awssdk.services.firehose.model.Record;

/** The SDK's Firehose client. Calls go to the nodes in turn. */
final class Firehose {
  static final String ROLE = "arn:aws:iam::000000000000:role/firehose";
  static final String BUCKET = "arn:aws:s3:::streams";
  static final String DESTINATION = "destinationId-000000000001";

  private final List<FirehoseClient> clients;
  private final AtomicInteger calls = new AtomicInteger();

  /**
   * @param key the access key, and also its secret
   */
  Firehose(List<URI> endpoints, String key) {
    this.clients =
        endpoints.stream()
            .map(each -> AwsClients.client(FirehoseClient.builder(), each, AwsClients.key(key)))
            .toList();
  }

  static Firehose of(Deployment deployment) {
    return deployment.once(Firehose.class, each -> new Firehose(each.endpoints(), "test"));
  }

  FirehoseClient next() {
    return clients.get(Math.floorMod(calls.getAndIncrement(), clients.size()));
  }

  /** Returns the ARN. */
  String create(String name, Consumer<CreateDeliveryStreamRequest.Builder> settings) {
    return next()
        .createDeliveryStream(r -> settings.accept(r.deliveryStreamName(name)))
        .deliveryStreamARN();
  }

  DeliveryStreamDescription describe(String name) {
    return next()
        .describeDeliveryStream(r -> r.deliveryStreamName(name))
        .deliveryStreamDescription();
  }

  void put(String name, String text) {
    next().putRecord(r -> r.deliveryStreamName(name).record(record(text)));
  }

  void delete(String name) {
    next().deleteDeliveryStream(r -> r.deliveryStreamName(name));
  }

  static Record record(String text) {
    return Record.builder().data(SdkBytes.fromUtf8String(text)).build();
  }

  static Consumer<CreateDeliveryStreamRequest.Builder> toBucket() {
    return r -> r.extendedS3DestinationConfiguration(s3 -> s3.roleARN(ROLE).bucketARN(BUCKET));
  }

  /** An HTTP endpoint that gets records without a wait. */
  static Consumer<CreateDeliveryStreamRequest.Builder> toEndpoint(String url, String accessKey) {
    return r ->
        r.httpEndpointDestinationConfiguration(
            HttpEndpointDestinationConfiguration.builder()
                .endpointConfiguration(endpoint -> endpoint.url(url).accessKey(accessKey))
                .bufferingHints(hints -> hints.sizeInMBs(1).intervalInSeconds(0))
                .s3Configuration(s3 -> s3.roleARN(ROLE).bucketARN(BUCKET))
                .build());
  }

  static Consumer<CreateDeliveryStreamRequest.Builder> fromStream(String name) {
    return r ->
        r.deliveryStreamType("KinesisStreamAsSource")
            .kinesisStreamSourceConfiguration(source ->
                source
                    .roleARN(ROLE)
                    .kinesisStreamARN("arn:aws:kinesis:us-east-1:000000000000:stream/" + name));
  }

  /** Asserts that a call fails with this code and the status 400, and goes on with its message. */
  static AbstractStringAssert<?> refused(String code, ThrowingCallable call) {
    FirehoseException error = catchThrowableOfType(FirehoseException.class, call);
    assertThat(error).as("the error " + code).isNotNull();
    assertThat(error.awsErrorDetails().errorCode()).as(error.getMessage()).isEqualTo(code);
    assertThat(error.statusCode()).isEqualTo(400);
    return assertThat(error.awsErrorDetails().errorMessage());
  }

  static AbstractStringAssert<?> invalid(ThrowingCallable call) {
    return refused("InvalidArgumentException", call);
  }
}
