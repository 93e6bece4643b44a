package io.tern.node.kinesis;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Tags;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.AddTagsToStreamRequest;
import io.tern.proto.kinesis.ListTagsForResourceRequest;
import io.tern.proto.kinesis.ListTagsForResourceResult;
import io.tern.proto.kinesis.ListTagsForStreamRequest;
import io.tern.proto.kinesis.ListTagsForStreamResult;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.kinesis.RemoveTagsFromStreamRequest;
import io.tern.proto.kinesis.TagResourceRequest;
import io.tern.proto.kinesis.UntagResourceRequest;
import io.tern.state.limits.Limits;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The operations on the tags of streams and consumers. */
record TagApi(Streams streams) {

  void addTo(OperationHandlers handlers) {
    handlers.add("AddTagsToStream", AddTagsToStreamRequest.class, this::change);
    handlers.add("TagResource", TagResourceRequest.class, this::change);
    handlers.add("RemoveTagsFromStream", RemoveTagsFromStreamRequest.class, this::change);
    handlers.add("UntagResource", UntagResourceRequest.class, this::change);
    handlers.add("ListTagsForStream", ListTagsForStreamRequest.class, this::listForStream);
    handlers.add(
        "ListTagsForResource",
        ListTagsForResourceRequest.class,
        (caller, request) ->
            tags(caller, request)
                .thenApply(tags -> Tags.list(ListTagsForResourceResult.newBuilder(), tags)));
  }

  private CompletableFuture<NoResult> change(Caller caller, Message request) {
    StreamResource resource = StreamResolver.resourceOf(caller, request);
    return StreamApi.edit(
        streams,
        caller,
        resource.stream(),
        (current, next) ->
            resource.setTags(
                current, next, TagRules.after(resource.stream(), resource.tags(current), request)));
  }

  private CompletableFuture<Message> listForStream(
      Caller caller, ListTagsForStreamRequest request) {
    int most = DescribeApi.pageSize(request.getLimit(), Limits.TAGS);
    String after = request.getExclusiveStartTagKey();
    return tags(caller, request)
        .thenApply(tags -> Tags.page(ListTagsForStreamResult.newBuilder(), tags, after, most));
  }

  private CompletableFuture<Map<String, String>> tags(Caller caller, Message request) {
    StreamResource resource = StreamResolver.resourceOf(caller, request);
    return streams.directory().fresh(resource.stream(), caller.home()).thenApply(resource::tags);
  }
}
