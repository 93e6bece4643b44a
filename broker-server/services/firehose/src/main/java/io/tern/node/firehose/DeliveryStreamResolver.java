package io.tern.node.firehose;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.deliverystreams.DeliveryStreamDirectory;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.deliverystreams.FirehoseError;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import io.tern.proto.firehose.ProcessorParameter;
import io.tern.proto.firehose.UpdateDestinationRequest;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.protocols.Needs.Right;
import io.tern.state.Arn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds what a request is about, for the permission check. Tern does not assume the roles in a
 * configuration, so the caller must have the permissions that the delivery stream will use.
 *
 * @param streams the resolver of Kinesis
 * @param hasGateway whether the node has --firehose-bucket or --firehose-url
 */
record DeliveryStreamResolver(
    DeliveryStreamDirectory directory, ResourceResolver streams, boolean hasGateway)
    implements ResourceResolver {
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
      return Resources.found(about(right.action(), name));
    }
    return directory
        .upToDate(caller.home())
        .thenApply(_ -> {
          List<AccessRequest> needed = new ArrayList<>(List.of(about(right.action(), name)));
          if (request instanceof CreateDeliveryStreamRequest create) {
            if (create.getTagsCount() > 0) {
              needed.add(about("firehose:TagDeliveryStream", name));
            }
            if (create.hasKinesisStreamSourceConfiguration()) {
              needed.add(
                  reading(
                      caller, create.getKinesisStreamSourceConfiguration().getKinesisStreamArn()));
            }
          } else if (request instanceof UpdateDestinationRequest) {
            // Whoever chooses the destination can read the source.
            directory
                .known(name)
                .flatMap(DeliveryStream::sourceArn)
                .map(arn -> reading(caller, arn))
                .ifPresent(needed::add);
          }
          addFunctions(caller, request, needed);
          return Resources.of(needed);
        });
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return DeliveryStreamName.ofArn(arn).map(name -> about(action, name));
  }

  /** Where the node's options stand in for a missing delivery stream, no permission is needed. */
  private CompletableFuture<Resources> subscribed(
      String action, Caller caller, DeliveryStreamName name) {
    return directory
        .upToDate(caller.home())
        .thenApply(_ ->
            Resources.of(
                hasGateway && directory.known(name).isEmpty()
                    ? List.of()
                    : List.of(about(action, name))));
  }

  private AccessRequest reading(Caller caller, String streamArn) {
    return streams
        .byArn("kinesis:GetRecords", caller, streamArn)
        .orElseThrow(
            () -> FirehoseError.INVALID_ARGUMENT.with(streamArn + " is not the ARN of a stream."));
  }

  private static void addFunctions(Caller caller, Object member, List<AccessRequest> needed) {
    switch (member) {
      case ProcessorParameter parameter when parameter.getParameterName().equals("LambdaArn") -> {
        String function = parameter.getParameterValue();
        String owner = Arn.parse("lambda", function).map(Arn::account).orElse(caller.account());
        needed.add(AccessRequest.of("lambda:InvokeFunction", function, owner));
      }
      case Message message -> addFunctions(caller, message.getAllFields().values(), needed);
      case Collection<?> members -> members.forEach(each -> addFunctions(caller, each, needed));
      default -> {}
    }
  }

  private AccessRequest about(String action, DeliveryStreamName name) {
    return new AccessRequest(
        action,
        name.arn(),
        name.account(),
        null,
        directory.known(name).map(stream -> stream.definition().getTagsMap()).orElse(Map.of()),
        Map.of());
  }
}
