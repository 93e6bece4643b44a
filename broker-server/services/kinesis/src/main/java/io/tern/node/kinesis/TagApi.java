package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.AddTagsToStreamRequest;
import io.tern.proto.kinesis.ListTagsForResourceRequest;
import io.tern.proto.kinesis.ListTagsForResourceResult;
import io.tern.proto.kinesis.ListTagsForStreamRequest;
import io.tern.proto.kinesis.ListTagsForStreamResult;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.kinesis.RemoveTagsFromStreamRequest;
import io.tern.proto.kinesis.Tag;
import io.tern.proto.kinesis.TagResourceRequest;
import io.tern.proto.kinesis.UntagResourceRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** The operations on the tags of streams and consumers. */
final class TagApi {
  private final Streams streams;

  TagApi(Streams streams) {
    this.streams = streams;
  }

  void addTo(OperationHandlers handlers) {
    handlers.add(
        "AddTagsToStream",
        AddTagsToStreamRequest.class,
        (caller, request) ->
            add(caller, StreamResource.of(StreamNames.in(caller, request)), request.getTagsMap()));
    handlers.add(
        "TagResource",
        TagResourceRequest.class,
        (caller, request) ->
            add(caller, StreamResource.ofArn(request.getResourceArn()), request.getTagsMap()));
    handlers.add(
        "RemoveTagsFromStream",
        RemoveTagsFromStreamRequest.class,
        (caller, request) ->
            remove(
                caller,
                StreamResource.of(StreamNames.in(caller, request)),
                request.getTagKeysList()));
    handlers.add(
        "UntagResource",
        UntagResourceRequest.class,
        (caller, request) ->
            remove(
                caller, StreamResource.ofArn(request.getResourceArn()), request.getTagKeysList()));
    handlers.add("ListTagsForStream", ListTagsForStreamRequest.class, this::listForStream);
    handlers.add(
        "ListTagsForResource",
        ListTagsForResourceRequest.class,
        (caller, request) ->
            list(caller, StreamResource.ofArn(request.getResourceArn()), "")
                .thenApply(
                    tags -> ListTagsForResourceResult.newBuilder().addAllTags(tags).build()));
  }

  private CompletableFuture<NoResult> add(
      Caller caller, StreamResource resource, Map<String, String> tags) {
    return change(caller, resource, present -> TagRules.added(resource.stream(), present, tags));
  }

  private CompletableFuture<NoResult> remove(
      Caller caller, StreamResource resource, List<String> keys) {
    return change(caller, resource, present -> TagRules.removed(resource.stream(), present, keys));
  }

  private CompletableFuture<NoResult> change(
      Caller caller, StreamResource resource, UnaryOperator<Map<String, String>> change) {
    return StreamApi.edit(
        streams,
        caller,
        resource.stream(),
        (current, next) -> resource.setTags(current, next, change.apply(resource.tags(current))));
  }

  private CompletableFuture<ListTagsForStreamResult> listForStream(
      Caller caller, ListTagsForStreamRequest request) {
    int most = DescribeApi.pageSize(request.getLimit(), StreamLimits.TAGS);
    StreamResource stream = StreamResource.of(StreamNames.in(caller, request));
    return list(caller, stream, request.getExclusiveStartTagKey())
        .thenApply(tags ->
            ListTagsForStreamResult.newBuilder()
                .addAllTags(tags.subList(0, Math.min(most, tags.size())))
                .setHasMoreTags(tags.size() > most)
                .build());
  }

  private CompletableFuture<List<Tag>> list(Caller caller, StreamResource resource, String after) {
    return streams
        .directory()
        .fresh(resource.stream(), caller.home())
        .thenApply(stream ->
            new TreeMap<>(resource.tags(stream))
                .tailMap(after, false).entrySet().stream()
                    .map(tag ->
                        Tag.newBuilder().setKey(tag.getKey()).setValue(tag.getValue()).build())
                    .toList());
  }
}
