package io.tern.node.firehose;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.deliverystreams.DeliveryStreamDirectory;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.protocols.Needs.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds what a request is about, for the permission check. What the delivery stream itself does is
 * checked by {@link io.tern.node.api.ConnectorAccess}.
 */
record DeliveryStreamResolver(DeliveryStreamDirectory directory) implements ResourceResolver {
  @Override
  public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    if (request instanceof SubscribeRequest subscribe) {
      return DeliveryStreamName.ofArn(subscribe.getEndpoint())
          .map(name -> subscribed(right.action(), caller, name))
          .orElse(Resources.NONE);
    }
    DeliveryStreamName name = DeliveryStreamName.of(caller, right.named(request));
    // Puts use the mirror as it is. All others wait for it, and so must their permission check.
    if (right.action().startsWith("firehose:PutRecord") && directory.known(name).isPresent()) {
      return Resources.found(directory.about(right.action(), name));
    }
    return directory
        .upToDate(caller.home())
        .thenApply(_ -> {
          List<AccessRequest> needed =
              new ArrayList<>(List.of(directory.about(right.action(), name)));
          if (request instanceof CreateDeliveryStreamRequest create && create.getTagsCount() > 0) {
            needed.add(directory.about("firehose:TagDeliveryStream", name));
          }
          return Resources.of(needed);
        });
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return DeliveryStreamName.ofArn(arn).map(name -> directory.about(action, name));
  }

  private CompletableFuture<Resources> subscribed(
      String action, Caller caller, DeliveryStreamName name) {
    return directory
        .upToDate(caller.home())
        .thenApply(_ -> Resources.of(List.of(directory.about(action, name))));
  }
}
