package io.tern.node.training;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tern.proto.kinesis.CreateStreamRequest;
import io.tern.proto.kinesis.GetRecordsRequest;
import io.tern.proto.kinesis.GetShardIteratorRequest;
import io.tern.proto.kinesis.GetShardIteratorResult;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.kinesis.PutRecordsRequest;
import io.tern.protocols.CborReader;
import io.tern.protocols.CborWriter;
import io.tern.protocols.DocumentReader;
import io.tern.protocols.DocumentWriter;
import io.tern.protocols.JsonScanner;
import io.tern.protocols.JsonWriter;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;

/** Writes a batch of records and reads it back, in JSON and CBOR by turns. */
final class StreamExercise implements Exercises.Exercise {
  private static final String STREAM = "records";
  private static final int RECORDS = 70;
  private static final int RECORD_BYTES = 1_000;

  private final OperationTable operations = OperationTable.of(KinesisGrpc.getServiceDescriptor());
  private boolean isCbor;

  StreamExercise(SignedCalls node) throws IOException {
    call(
        node,
        "CreateStream",
        CreateStreamRequest.newBuilder().setStreamName(STREAM).setShardCount(2));
  }

  /** Callers take turns, which also keeps the stream from crowding out the queues. */
  @Override
  public synchronized void run(SignedCalls node) throws IOException {
    isCbor = !isCbor;
    var latest =
        GetShardIteratorRequest.newBuilder()
            .setStreamName(STREAM)
            .setShardId("shardId-000000000000")
            .setShardIteratorType("LATEST");
    String iterator =
        read(node, "GetShardIterator", latest, GetShardIteratorResult.getDefaultInstance())
            .getShardIterator();
    PutRecordsRequest.Builder batch = PutRecordsRequest.newBuilder().setStreamName(STREAM);
    for (int i = 0; i < RECORDS; i++) {
      batch
          .addRecordsBuilder()
          .setPartitionKey("key-" + i)
          .setData(ByteString.copyFrom(new byte[RECORD_BYTES]));
    }
    call(node, "PutRecords", batch);
    call(node, "GetRecords", GetRecordsRequest.newBuilder().setShardIterator(iterator));
  }

  @SuppressWarnings("unchecked") // A reader builds the type of its prototype.
  private <M extends Message> M read(
      SignedCalls node, String name, Message.Builder request, M prototype) throws IOException {
    byte[] answer = call(node, name, request);
    DocumentReader in = isCbor ? new CborReader(answer) : new JsonScanner(answer);
    return (M) in.read(operation(name).responsePlan(), prototype);
  }

  private byte[] call(SignedCalls node, String name, Message.Builder request) throws IOException {
    DocumentWriter out = isCbor ? new CborWriter() : new JsonWriter();
    out.shape(operation(name).requestPlan(), request.build());
    return node.post(
        "kinesis",
        out.toBody().toByteArray(),
        Map.of(
            "content-type",
            "application/x-amz-" + (isCbor ? "cbor" : "json") + "-1.1",
            "x-amz-target",
            operations.targetPrefix() + "." + name));
  }

  private Operation operation(String name) {
    return Objects.requireNonNull(operations.byAction(name));
  }
}
