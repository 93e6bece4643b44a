package io.tern.node.lambda;

import com.google.protobuf.Message;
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
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The tags of mappings. */
record TagApi(Mappings mappings) {
  void addTo(OperationHandlers handlers) {
    handlers.add("ListTags", ListTagsRequest.class, this::list);
    handlers.add(
        "TagResource",
        TagResourceRequest.class,
        (caller, request) -> edit(caller, request.getResource(), request));
    handlers.add(
        "UntagResource",
        UntagResourceRequest.class,
        (caller, request) -> edit(caller, request.getResource(), request));
  }

  private CompletableFuture<ListTagsResult> list(Caller caller, ListTagsRequest request) {
    return find(caller, request.getResource())
        .thenApply(mapping -> ListTagsResult.newBuilder().putAllTags(mapping.tags()).build());
  }

  private CompletableFuture<NoResult> edit(Caller caller, String arn, Message request) {
    return find(caller, arn)
        .thenCompose(_ ->
            mappings
                .directory()
                .edit(
                    caller,
                    arn,
                    mapping -> {
                      Map<String, String> tags =
                          MappingSettings.tags(mapping.getTagsMap(), request);
                      mapping.clearTags().putAllTags(tags);
                    }))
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
        .upToDate(caller.home())
        .thenApply(_ ->
            directory
                .known(arn)
                .orElseThrow(
                    () -> LambdaError.NOT_FOUND.with("Event source mapping not found: " + arn)));
  }
}
