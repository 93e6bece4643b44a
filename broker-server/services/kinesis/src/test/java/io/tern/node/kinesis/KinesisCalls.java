package io.tern.node.kinesis;

import io.tern.protocols.ServiceWire;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Builds and decodes the requests of the tests of Kinesis' protocols. */
final class KinesisCalls {
  static final String JSON = "application/x-amz-json-1.1";
  static final String CBOR = "application/x-amz-cbor-1.1";
  static final ServiceWire WIRE = KinesisProtocol.wire();
  static final WireCodec CODEC = new WireCodec(List.of(ServiceWire.sqs(), WIRE));

  private KinesisCalls() {}

  static WireRequest request(String contentType, String operation, byte[] body) {
    Map<String, String> headers =
        Map.of("content-type", contentType, "x-amz-target", "Kinesis_20131202." + operation);
    return new WireRequest("POST", "/", "", headers::get, body);
  }

  /** Apostrophes stand for quotes. */
  static WireRequest json(String operation, String document) {
    return request(JSON, operation, document.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  static WireRequest cbor(String operation, String items) {
    return request(CBOR, operation, bytes(items));
  }

  /** Reads hexadecimal digits, with texts between apostrophes. */
  static byte[] bytes(String items) {
    StringBuilder digits = new StringBuilder();
    String[] parts = items.split("'", -1);
    for (int i = 0; i < parts.length; i++) {
      byte[] text = parts[i].getBytes(StandardCharsets.UTF_8);
      digits.append(i % 2 == 0 ? parts[i].replace(" ", "") : HexFormat.of().formatHex(text));
    }
    return HexFormat.of().parseHex(digits);
  }
}
