package io.tern.fuzz;

import io.tern.node.kinesis.KinesisProtocol;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import java.util.List;
import java.util.Map;

/** Bodies of Kinesis requests, read, validated and refused as a node does it. For {@link Fuzz}. */
final class KinesisInput {
  private static final ServiceWire WIRE = KinesisProtocol.wire();
  private static final WireCodec CODEC = new WireCodec(List.of(WIRE));
  private static final RequestConstraints CONSTRAINTS = new RequestConstraints(WIRE.table());
  private static final List<String> OPERATIONS =
      List.of("PutRecords", "CreateStream", "GetShardIterator", "UntagResource");

  private KinesisInput() {}

  static void read(String contentType, byte[] body) {
    for (String operation : OPERATIONS) {
      Map<String, String> headers =
          Map.of("content-type", contentType, "x-amz-target", "Kinesis_20131202." + operation);
      WireRequest request = new WireRequest("POST", "/", "", headers::get, body);
      try {
        CONSTRAINTS.accept(CODEC.decode(request).request());
      } catch (TernException refused) {
        if (CODEC.protocolOf(request).renderError(refused, "id").status() != 400) {
          throw refused;
        }
      }
    }
  }
}
