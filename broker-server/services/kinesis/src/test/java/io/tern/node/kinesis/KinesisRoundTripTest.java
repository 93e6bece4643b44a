package io.tern.node.kinesis;

import static io.tern.property.Generators.elementOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.tern.property.Input;
import io.tern.property.Property;
import io.tern.proto.kinesis.GetRecordsResult;
import io.tern.protocols.AnyMessage;
import io.tern.protocols.CborReader;
import io.tern.protocols.CborWriter;
import io.tern.protocols.DocumentWriter;
import io.tern.protocols.JsonReader;
import io.tern.protocols.JsonScanner;
import io.tern.protocols.JsonWriter;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ShapePlan;
import io.tern.protocols.TernException;
import io.tern.protocols.WireBody;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Both encodings carry every message, the JSON is what Jackson reads, and the direct path for
 * records agrees with the general one, which a dynamic message takes.
 */
class KinesisRoundTripTest {
  private static final OperationTable TABLE = KinesisCalls.WIRE.table();
  private static final RequestConstraints CONSTRAINTS = new RequestConstraints(TABLE);

  @Property
  void everyMessageSurvives(Input in) throws InvalidProtocolBufferException {
    Operation operation = in.draw(elementOf(List.copyOf(TABLE.operations())));
    AnyMessage any = new AnyMessage(in.seed());
    survives(any, operation.requestPrototype(), operation.requestPlan());
    survives(any, operation.responsePrototype(), operation.responsePlan());
  }

  @Property
  void recordsSurviveOnBothPaths(Input in) throws InvalidProtocolBufferException {
    AnyMessage any = new AnyMessage(in.seed());
    Operation put = operation("PutRecords");
    Operation get = operation("GetRecords");
    Message request = survives(any, put.requestPrototype(), put.requestPlan());
    survives(any, put.responsePrototype(), put.responsePlan());
    survives(any, get.responsePrototype(), get.responsePlan());
    Message dynamic = dynamic(request);
    assertThat(outcome(() -> checked(request))).isEqualTo(outcome(() -> checked(dynamic)));
  }

  @Property
  void damagedRequestsHaveTheSameOutcomeOnBothPaths(Input in) {
    Operation put = operation("PutRecords");
    ShapePlan plan = put.requestPlan();
    Message direct = put.requestPrototype();
    Message general = DynamicMessage.getDefaultInstance(direct.getDescriptorForType());
    Random random = new Random(in.seed());
    Message request = new AnyMessage(in.seed()).of(direct, plan);
    byte[] json = written(new JsonWriter(), plan, request);
    byte[] cbor = written(new CborWriter(), plan, request);
    json[random.nextInt(json.length)] = (byte) random.nextInt(128);
    cbor[random.nextInt(cbor.length)] = (byte) random.nextInt();

    assertThat(outcome(() -> new JsonScanner(json).read(plan, direct)))
        .isEqualTo(outcome(() -> new JsonScanner(json).read(plan, general)));
    assertThat(outcome(() -> new CborReader(cbor).read(plan, direct)))
        .isEqualTo(outcome(() -> new CborReader(cbor).read(plan, general)));
  }

  @Test
  void deferredBlobsGiveTheSameBytesInSlicesOfAnySize() {
    Random random = new Random(1);
    GetRecordsResult.Builder result = GetRecordsResult.newBuilder().setNextShardIterator("next");
    for (int length : new int[] {256, 0, 255, 257, 1_000, 65_536, 65_537, 1_001, 300_000, 258}) {
      byte[] data = new byte[length];
      random.nextBytes(data);
      result.addRecordsBuilder().setData(ByteString.copyFrom(data)).setPartitionKey("k");
    }
    ShapePlan plan = operation("GetRecords").responsePlan();
    for (Supplier<DocumentWriter> writers :
        List.<Supplier<DocumentWriter>>of(JsonWriter::new, CborWriter::new)) {
      byte[] expected = written(writers.get(), plan, result.build());
      DocumentWriter out = writers.get();
      out.deferBlobs(writers.get());
      out.shape(plan, result.build());
      WireBody body = out.toBody();
      assertThat(out.size).isLessThan(expected.length - 65_536);
      assertThat(body.toByteArray()).isEqualTo(expected);
      for (int bytes : new int[] {1, 100, 4_096, 131_072, 1 << 20}) {
        assertThat(joined(body, bytes)).isEqualTo(expected);
        assertThat(joined(new WireBody(expected), bytes)).isEqualTo(expected);
      }
    }
  }

  private static byte[] joined(WireBody body, int sliceBytes) {
    ByteBuffer all = ByteBuffer.allocate(body.length());
    Supplier<WireBody> slices = body.slices(sliceBytes);
    while (all.hasRemaining()) {
      WireBody slice = slices.get();
      all.put(slice.array(), 0, slice.length());
    }
    return all.array();
  }

  @Test
  void blobsOfEveryLengthAreThoseOfTheJdk() {
    Random random = new Random(1);
    JsonWriter out = new JsonWriter();
    for (int length = 0; length < 6_400; length += length % 96 < 4 ? 1 : 46) {
      byte[] blob = new byte[length];
      random.nextBytes(blob);
      out.size = 0;
      out.blob(ByteString.copyFrom(blob));
      byte[] json = out.toByteArray();
      assertThat(new String(json, StandardCharsets.US_ASCII))
          .isEqualTo('"' + Base64.getEncoder().encodeToString(blob) + '"');
      assertThat(new JsonScanner(json).blob()).isEqualTo(ByteString.copyFrom(blob));
    }
  }

  private static Message survives(AnyMessage any, Message prototype, ShapePlan plan)
      throws InvalidProtocolBufferException {
    Message message = any.of(prototype, plan);
    byte[] json = written(new JsonWriter(), plan, message);
    byte[] cbor = written(new CborWriter(), plan, message);
    assertThat(new JsonScanner(json).read(plan, prototype)).isEqualTo(message);
    assertThat(new JsonReader().read(json, plan, prototype)).isEqualTo(message);
    assertThat(new CborReader(cbor).read(plan, prototype)).isEqualTo(message);
    assertThat(written(new JsonWriter(), plan, dynamic(message))).isEqualTo(json);
    assertThat(written(new CborWriter(), plan, dynamic(message))).isEqualTo(cbor);
    return message;
  }

  private static Message dynamic(Message message) throws InvalidProtocolBufferException {
    return DynamicMessage.parseFrom(message.getDescriptorForType(), message.toByteString());
  }

  private static byte[] written(DocumentWriter out, ShapePlan plan, Message message) {
    out.shape(plan, message);
    return out.toByteArray();
  }

  private static Message checked(Message request) {
    CONSTRAINTS.accept(request);
    return request;
  }

  private static Object outcome(Supplier<Message> step) {
    try {
      return step.get().toByteString();
    } catch (TernException refusal) {
      return refusal.detail();
    }
  }

  private static Operation operation(String name) {
    return Objects.requireNonNull(TABLE.byAction(name));
  }
}
