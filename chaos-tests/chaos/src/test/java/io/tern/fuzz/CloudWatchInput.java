package io.tern.fuzz;

import io.tern.node.cloudwatch.CloudWatchProtocol;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import java.util.List;
import java.util.Map;

/** Bodies of PutMetricData in each format, as they are and as gzip. For {@link Fuzz}. */
final class CloudWatchInput {
  private static final WireCodec CODEC = new WireCodec(List.of(CloudWatchProtocol.wire()));
  private static final String SERVICE = "GraniteServiceVersion20100801";

  private CloudWatchInput() {}

  static void read(byte[] body) {
    for (String encoding : List.of("", "gzip")) {
      read("/", "", encoding, body);
      read("/", SERVICE + ".PutMetricData", encoding, body);
      read("/", SERVICE + ".GetMetricData", encoding, body);
      read("/service/" + SERVICE + "/operation/PutMetricData", "", encoding, body);
    }
  }

  private static void read(String path, String target, String encoding, byte[] body) {
    Map<String, String> headers = Map.of("x-amz-target", target, "content-encoding", encoding);
    WireRequest request = new WireRequest("POST", path, "", headers::get, body);
    try {
      var _ = CODEC.decode(request);
    } catch (TernException refused) {
      if (CODEC.protocolOf(request).renderError(refused, "id").status() >= 500) {
        throw refused;
      }
    }
  }
}
