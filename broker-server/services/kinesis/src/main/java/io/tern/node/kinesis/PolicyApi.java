package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.DeleteResourcePolicyRequest;
import io.tern.proto.kinesis.GetResourcePolicyRequest;
import io.tern.proto.kinesis.GetResourcePolicyResult;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.kinesis.PutResourcePolicyRequest;
import io.tern.protocols.JsonValue;
import io.tern.protocols.policy.PolicyMistakes;
import io.tern.protocols.policy.PolicyReader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operations on the resource policies of streams and consumers. */
final class PolicyApi {
  private final Streams streams;

  PolicyApi(Streams streams) {
    this.streams = streams;
  }

  void addTo(OperationHandlers handlers) {
    handlers.add("PutResourcePolicy", PutResourcePolicyRequest.class, this::put);
    handlers.add("GetResourcePolicy", GetResourcePolicyRequest.class, this::get);
    handlers.add("DeleteResourcePolicy", DeleteResourcePolicyRequest.class, this::delete);
  }

  private CompletableFuture<NoResult> put(Caller caller, PutResourcePolicyRequest request) {
    StreamResource resource = StreamResource.ofArn(request.getResourceArn());
    return StreamApi.edit(
        streams,
        caller,
        resource.stream(),
        (current, next) -> {
          refusal(request.getPolicy(), resource.policy(current))
              .ifPresent(reason -> {
                throw KinesisError.INVALID_ARGUMENT.with("Policy validation error: " + reason);
              });
          resource.setPolicy(current, next, request.getPolicy());
        });
  }

  /** Unlike a queue's, a bad policy is refused in every access mode: no older program sets one. */
  private static Optional<String> refusal(String policy, String replaced) {
    if (policy.length() > StreamLimits.POLICY_CHARACTERS) {
      return Optional.of(
          "The policy is longer than " + StreamLimits.POLICY_CHARACTERS + " characters.");
    }
    return JsonValue.parse(policy).isEmpty()
        ? Optional.of("This policy contains invalid Json")
        : PolicyMistakes.refusal(policy, replaced, PolicyReader.Owner.RESOURCE);
  }

  private CompletableFuture<GetResourcePolicyResult> get(
      Caller caller, GetResourcePolicyRequest request) {
    StreamResource resource = StreamResource.ofArn(request.getResourceArn());
    return streams
        .directory()
        .fresh(resource.stream(), caller.home())
        .thenApply(resource::policy)
        .thenApply(policy ->
            GetResourcePolicyResult.newBuilder()
                .setPolicy(policy.isEmpty() ? "{}" : policy)
                .build());
  }

  private CompletableFuture<NoResult> delete(Caller caller, DeleteResourcePolicyRequest request) {
    StreamResource resource = StreamResource.ofArn(request.getResourceArn());
    return StreamApi.edit(
        streams,
        caller,
        resource.stream(),
        (current, next) -> {
          if (resource.policy(current).isEmpty()) {
            throw KinesisError.NOT_FOUND.with(
                "No resource policy found for resource ARN " + request.getResourceArn() + ".");
          }
          resource.setPolicy(current, next, "");
        });
  }
}
