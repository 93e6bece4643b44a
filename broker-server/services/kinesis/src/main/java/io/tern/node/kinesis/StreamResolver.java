package io.tern.node.kinesis;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamDirectory;
import io.tern.node.streams.StreamName;
import io.tern.proto.kinesis.GetRecordsRequest;
import io.tern.proto.streams.StreamDefinition;
import io.tern.protocols.Needs.Right;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the stream that a request is about, for the permission check. */
record StreamResolver(StreamDirectory directory) implements ResourceResolver {

  @Override
  public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    StreamName name =
        request instanceof GetRecordsRequest read
            ? ShardIterators.claimedStream(read.getShardIterator())
            : StreamNames.of(caller, text(request, "stream_name"), text(request, "stream_arn"));
    return directory.known(name).isPresent()
        ? Resources.found(about(right.action(), name))
        : directory
            .upToDate(caller.home())
            .thenCompose(_ -> Resources.found(about(right.action(), name)));
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return StreamName.ofArn(arn).map(name -> about(action, name));
  }

  private AccessRequest about(String action, StreamName name) {
    StreamDefinition stream =
        directory
            .known(name)
            .map(KinesisStream::definition)
            .orElse(StreamDefinition.getDefaultInstance());
    return new AccessRequest(
        action,
        name.arn(),
        name.account(),
        stream.getPolicy().isEmpty() ? null : stream.getPolicy(),
        stream.getTagsMap(),
        Map.of());
  }

  private static String text(Message request, String name) {
    FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
    return field == null ? "" : (String) request.getField(field);
  }
}
