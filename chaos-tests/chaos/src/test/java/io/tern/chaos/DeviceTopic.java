package io.tern.chaos;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.tern.client.TernClient;
import io.tern.proto.sns.CreatePlatformApplicationRequest;
import io.tern.proto.sns.CreatePlatformEndpointRequest;
import io.tern.proto.sns.CreatePlatformEndpointResult;
import io.tern.proto.sns.CreateTopicRequest;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.proto.sns.SubscribeResult;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A topic and a platform application for numbered devices, which register over gRPC in bulk. */
public final class DeviceTopic {

  private final Supplier<TernClient> connect;
  private final IntFunction<String> tokens;
  private final String arn;
  private final String application;

  public DeviceTopic(Supplier<TernClient> connect, String name) {
    this(connect, name, "GCM", Map.of("PlatformCredential", "unused"), PushGateway::token);
  }

  /** Each use takes a new client, whose connections do not back off after a node's restart. */
  public DeviceTopic(
      Supplier<TernClient> connect,
      String name,
      String platform,
      Map<String, String> credentials,
      IntFunction<String> tokens) {
    this.tokens = tokens;
    this.connect = connect;
    try (TernClient client = connect.get()) {
      this.arn =
          client
              .call(
                  SnsGrpc.getCreateTopicMethod(),
                  CreateTopicRequest.newBuilder().setName(name).build())
              .getTopicArn();
      CreatePlatformApplicationRequest request =
          CreatePlatformApplicationRequest.newBuilder()
              .setName(name)
              .setPlatform(platform)
              .putAllAttributes(credentials)
              .build();
      this.application =
          client
              .call(SnsGrpc.getCreatePlatformApplicationMethod(), request)
              .getPlatformApplicationArn();
    }
  }

  DeviceTopic(TernCluster cluster) {
    this(() -> ClusterClients.PLAIN.tern(cluster.grpcTargets()), "everyone");
  }

  public String arn() {
    return arn;
  }

  public String application() {
    return application;
  }

  /** Returns the ARNs of the devices from {@code first} to just before {@code end}. */
  public List<String> createEndpoints(int first, int end) {
    return callAll(
        SnsGrpc.getCreatePlatformEndpointMethod(),
        IntStream.range(first, end)
            .mapToObj(device ->
                CreatePlatformEndpointRequest.newBuilder()
                    .setPlatformApplicationArn(application)
                    .setToken(tokens.apply(device))
                    .build()),
        CreatePlatformEndpointResult::getEndpointArn);
  }

  /** Returns the ARNs of the subscriptions, in the same order. */
  @CanIgnoreReturnValue
  public List<String> subscribe(List<String> endpoints) {
    return callAll(
        SnsGrpc.getSubscribeMethod(),
        endpoints.stream()
            .map(endpoint ->
                SubscribeRequest.newBuilder()
                    .setTopicArn(arn)
                    .setProtocol("application")
                    .setEndpoint(endpoint)
                    .build()),
        SubscribeResult::getSubscriptionArn);
  }

  private <Q extends Message, A extends Message> List<String> callAll(
      MethodDescriptor<Q, A> method, Stream<Q> requests, Function<A, String> arnOf) {
    try (TernClient client = connect.get()) {
      return BulkCalls.all(client, method, requests).stream().map(arnOf).toList();
    }
  }
}
