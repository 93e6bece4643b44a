package io.tern.node.lambda;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ConnectorAccess;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.MappingDirectory;
import io.tern.node.outbound.FunctionArn;
import io.tern.proto.lambda.CreateEventSourceMappingRequest;
import io.tern.proto.lambda.UpdateEventSourceMappingRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.protocols.Needs.Right;
import io.tern.state.Arn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Finds what a request about a mapping needs permissions for. What the mapping itself does is
 * checked by {@link ConnectorAccess}.
 */
record MappingResolver(MappingDirectory directory, ConnectorAccess connectors)
    implements ResourceResolver {
  private static final String FUNCTION_KEY = "lambda:functionarn";

  @Override
  public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    String named = right.named(request);
    if (right.field().equals("function_name")) {
      // The operation refuses a function that is not recognized.
      return connectors.function(MappingSettings.function(caller, named), caller.account()).stream()
          .findFirst()
          .map(Resources::found)
          .orElse(Resources.NONE);
    }
    if (request instanceof SubscribeRequest) {
      // An endpoint that is not the ARN of a function is never called as one.
      return Arn.begins(named)
          ? CompletableFuture.completedFuture(
              Resources.of(connectors.function(named, caller.account())))
          : Resources.NONE;
    }
    String arn = right.field().equals("uuid") ? MappingDirectory.arn(caller, named) : named;
    return directory
        .upToDate(caller.home())
        .thenApply(_ ->
            Resources.of(
                switch (request) {
                  case CreateEventSourceMappingRequest create ->
                      ofCreate(right.action(), caller, create);
                  case UpdateEventSourceMappingRequest update ->
                      ofUpdate(right.action(), caller, arn, update);
                  default -> List.of(about(right.action(), caller, arn));
                }));
  }

  private List<AccessRequest> ofCreate(
      String action, Caller caller, CreateEventSourceMappingRequest request) {
    List<AccessRequest> needed = new ArrayList<>();
    needed.add(
        withFunction(
            AccessRequest.of(action, "*", caller.account()), caller, request.getFunctionName()));
    if (request.getTagsCount() > 0) {
      needed.add(about("lambda:TagResource", caller, MappingDirectory.arn(caller, "*")));
    }

    return needed;
  }

  private List<AccessRequest> ofUpdate(
      String action, Caller caller, String arn, UpdateEventSourceMappingRequest request) {
    List<AccessRequest> needed = new ArrayList<>(List.of(about(action, caller, arn)));
    if (request.hasFunctionName()) {
      needed.add(withFunction(needed.getFirst(), caller, request.getFunctionName()));
    }
    return needed;
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return Mapping.TYPE.parse(arn, (_, _) -> about(action, caller, arn));
  }

  private AccessRequest about(String action, Caller caller, String arn) {
    return directory
        .known(arn)
        .map(mapping ->
            new AccessRequest(
                action,
                arn,
                mapping.account(),
                null,
                mapping.definition().getTagsMap(),
                Map.of(FUNCTION_KEY, names(caller, mapping.function()))))
        .orElseGet(() -> AccessRequest.of(action, arn, caller.account()));
  }

  private AccessRequest withFunction(AccessRequest request, Caller caller, String name) {
    return request.with(
        Map.of(FUNCTION_KEY, names(caller, MappingSettings.function(caller, name))));
  }

  /**
   * The function as it is written, and as the caller's policies would name the one that is called.
   */
  private List<String> names(Caller caller, String function) {
    Stream<String> usual =
        connectors.function(function, caller.account()).stream()
            .limit(1)
            .flatMap(called ->
                FunctionArn.parse(called.resource()).stream()
                    .map(arn -> {
                      String region = called.isInEveryRegion() ? caller.region() : arn.region();
                      return new FunctionArn(
                              Arn.partitionOf(region),
                              region,
                              arn.account(),
                              arn.name(),
                              arn.qualifier())
                          .text();
                    }));
    return Stream.concat(Stream.of(function), usual).distinct().toList();
  }
}
