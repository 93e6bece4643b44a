package io.tern.definitions.setup;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import io.tern.proto.firehose.DeliveryStreamDescription;
import io.tern.proto.firehose.DescribeDeliveryStreamRequest;
import io.tern.proto.firehose.DestinationDescription;
import io.tern.proto.firehose.ListTagsForDeliveryStreamRequest;
import io.tern.proto.firehose.ProcessorParameter;
import io.tern.proto.firehose.StartDeliveryStreamEncryptionRequest;
import io.tern.proto.firehose.Tag;
import io.tern.proto.firehose.TagDeliveryStreamRequest;
import io.tern.proto.firehose.UpdateDestinationRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates a delivery stream, or gives an existing one its destination and tags. For the commands
 * and for imports.
 *
 * @param source the name or ARN of the Kinesis stream that it reads; empty for direct put
 */
public record DeliveryStreamSetup(CreateDeliveryStreamRequest request, String source)
    implements Setup {
  /** The API requires roles, and Tern does not assume them. */
  public static final String ANY_ROLE = "arn:aws:iam::000000000000:role/unused";

  @Override
  public Kind kind() {
    return Kind.DELIVERY_STREAM;
  }

  @Override
  public String name() {
    return request.getDeliveryStreamName();
  }

  @Override
  public Found apply(Session session, boolean dryRun) {
    Optional<DeliveryStreamDescription> present = find(session, name());
    if (present.isEmpty() && !dryRun) {
      var _ = create(session);
    }
    return present
        .map(found -> Found.differing(update(session, found, dryRun)))
        .orElse(Found.NOTHING);
  }

  /** The request may hold secrets. */
  @Override
  public String toString() {
    return title();
  }

  /** Empty if there is no such delivery stream. */
  public static Optional<DeliveryStreamDescription> find(Session session, String name) {
    return Failures.unlessMissing(() ->
        session
            .firehose()
            .describeDeliveryStream(
                DescribeDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name).build())
            .getDeliveryStreamDescription());
  }

  /** Creates it, and returns its ARN. */
  public String create(Session session) {
    CreateDeliveryStreamRequest.Builder create = request.toBuilder();
    if (!source.isEmpty()) {
      String arn =
          source.startsWith("arn:")
              ? source
              : new RemoteStream(session, source).summary().getStreamArn();
      String role = request.getKinesisStreamSourceConfiguration().getRoleArn();
      create
          .setDeliveryStreamType("KinesisStreamAsSource")
          .getKinesisStreamSourceConfigurationBuilder()
          .setKinesisStreamArn(arn)
          .setRoleArn(role.isEmpty() ? ANY_ROLE : role);
    }
    return session.firehose().createDeliveryStream(create.build()).getDeliveryStreamArn();
  }

  /**
   * Whether the existing delivery stream differs. Unless this is a dry run, it is changed. Secrets
   * cannot be compared, so they always count as a difference.
   *
   * @throws CommandFailure if it has another source
   */
  private boolean update(Session session, DeliveryStreamDescription present, boolean dryRun) {
    String arn = present.getSource().getKinesisStreamSourceDescription().getKinesisStreamArn();
    if (!source.equals(arn) && !source.equals(arn.substring(arn.indexOf('/') + 1))) {
      throw CommandFailure.refused(
          title() + " has another source, which cannot be changed; delete it first");
    }
    Optional<UpdateDestinationRequest> update = destinationUpdate(present);
    boolean lacksTags =
        request.getTagsCount() > 0 && !tags(session, name()).containsAll(request.getTagsList());
    if (update.isPresent() && !dryRun) {
      session.firehose().updateDestination(update.get());
    }
    if (lacksTags && !dryRun) {
      session
          .firehose()
          .tagDeliveryStream(
              TagDeliveryStreamRequest.newBuilder()
                  .setDeliveryStreamName(name())
                  .addAllTags(request.getTagsList())
                  .build());
    }
    var encryption = request.getDeliveryStreamEncryptionConfigurationInput();
    boolean lacksEncryption =
        !covers(
            as(encryption.newBuilderForType(), present.getDeliveryStreamEncryptionConfiguration()),
            encryption);
    if (lacksEncryption && !dryRun) {
      session
          .firehose()
          .startDeliveryStreamEncryption(
              StartDeliveryStreamEncryptionRequest.newBuilder()
                  .setDeliveryStreamName(name())
                  .setDeliveryStreamEncryptionConfigurationInput(encryption)
                  .build());
    }
    return update.isPresent() || lacksTags || lacksEncryption;
  }

  public static List<Tag> tags(Session session, String name) {
    return session
        .firehose()
        .listTagsForDeliveryStream(
            ListTagsForDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name).build())
        .getTagsList();
  }

  private Optional<UpdateDestinationRequest> destinationUpdate(DeliveryStreamDescription present) {
    DestinationDescription described = present.getDestinations(0);
    UpdateDestinationRequest.Builder update =
        UpdateDestinationRequest.newBuilder()
            .setDeliveryStreamName(name())
            .setCurrentDeliveryStreamVersionId(present.getVersionId())
            .setDestinationId(described.getDestinationId());
    for (Map.Entry<FieldDescriptor, Object> member : request.getAllFields().entrySet()) {
      String field = member.getKey().getName();
      FieldDescriptor updated =
          UpdateDestinationRequest.getDescriptor()
              .findFieldByName(field.replace("_configuration", "_update"));
      if (updated != null && member.getValue() instanceof Message wanted) {
        FieldDescriptor shown =
            DestinationDescription.getDescriptor()
                .findFieldByName(field.replace("_configuration", "_description"));
        if (shown == null
            || !covers(
                as(wanted.newBuilderForType(), (Message) described.getField(shown)), wanted)) {
          return Optional.of(
              update.setField(updated, as(update.newBuilderForField(updated), wanted)).build());
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the stored value has all that is wanted. The node adds defaults, also to parameters.
   */
  static boolean covers(Object stored, Object wanted) {
    if (stored instanceof Message has && wanted instanceof Message wants) {
      return wants.getAllFields().entrySet().stream()
          .allMatch(each -> covers(has.getField(each.getKey()), each.getValue()));
    }
    if (stored instanceof List<?> has && wanted instanceof List<?> wants) {
      return (has.size() == wants.size() || wants.getFirst() instanceof ProcessorParameter)
          && wants.stream().allMatch(each -> has.stream().anyMatch(one -> covers(one, each)));
    }
    return stored.equals(wanted);
  }

  /** The shapes of a destination have the same field numbers. */
  public static Message as(Message.Builder shape, Message message) {
    try {
      return shape.mergeFrom(message.toByteString()).build();
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
