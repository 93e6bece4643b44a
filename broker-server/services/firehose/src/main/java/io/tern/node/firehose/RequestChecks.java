package io.tern.node.firehose;

import com.google.protobuf.Message;
import io.tern.node.deliverystreams.FirehoseError;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RequestConstraints;
import java.util.Map;
import java.util.function.Consumer;

/** Checks the constraints of a request. AWS reports two violations with errors of their own. */
record RequestChecks(RequestConstraints constraints) implements Consumer<Message> {
  RequestChecks(OperationTable table) {
    this(RequestConstraints.withoutValues(table, Map.of("RoleARN", FirehoseError.INVALID_ROLE)));
  }

  @Override
  public void accept(Message request) {
    if (request instanceof CreateDeliveryStreamRequest create
        && create.getTagsList().stream().anyMatch(tag -> tag.getKey().startsWith("aws:"))) {
      throw FirehoseError.INVALID_ARGUMENT.with(
          "Some tag keys in the request started with 'aws:'. System tags cannot be modified.");
    }
    constraints.accept(request);
  }
}
