package io.tern.node.lambda;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.mappings.LambdaError;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.MappingDirectory;
import io.tern.node.mappings.Mappings;
import io.tern.proto.lambda.ListTagsRequest;
import io.tern.proto.lambda.ListTagsResult;
import io.tern.proto.lambda.NoResult;
import io.tern.proto.lambda.TagResourceRequest;
import io.tern.proto.lambda.UntagResourceRequest;
import io.tern.proto.mappings.MappingDefinition;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The tags of mappings. */
record TagApi(Mappings mappings) {
  void addTo(OperationHandlers handlers) {
    handlers.add("ListTags", ListTagsRequest.class, this::list);
    handlers.add(
        "TagResource",
        TagResourceRequest.class,
        (caller, request) ->
            edit(
                caller,
                request.getResource(),
                mapping -> mapping.putAllTags(request.getTagsMap())));
    handlers.add(
        "UntagResource",
        UntagResourceRequest.class,
        (caller, request) ->
            edit(
                caller,
                request.getResource(),
                mapping -> request.getTagKeysList().forEach(mapping::removeTags)));
  }

  private CompletableFuture<ListTagsResult> list(Caller caller, ListTagsRequest request) {
    return find(caller, request.getResource())
        .thenApply(mapping ->
            ListTagsResult.newBuilder().putAllTags(mapping.definition().getTagsMap()).build());
  }

  private CompletableFuture<NoResult> edit(
      Caller caller, String arn, Consumer<MappingDefinition.Builder> change) {
    return find(caller, arn)
        .thenCompose(_ ->
            mappings
                .directory()
                .edit(
                    caller,
                    arn,
                    change.andThen(mapping -> MappingSettings.checkTags(mapping.getTagsMap()))))
        .thenCompose(mapping -> caller.bringHome(mappings.awaitLeaders(mapping)))
        .thenApply(_ -> NoResult.getDefaultInstance());
  }

  private CompletableFuture<Mapping> find(Caller caller, String arn) {
    if (!arn.startsWith(MappingDirectory.arn(caller, ""))) {
      throw LambdaError.NOT_FOUND.with(
          arn + " is not an event source mapping of this account and region.");
    }
    MappingDirectory directory = mappings.directory();
    return directory
        .upToDate(caller)
        .thenApply(_ ->
            directory
                .known(arn)
                .orElseThrow(
                    () -> LambdaError.NOT_FOUND.with("Event source mapping not found: " + arn)));
  }
}
