package io.tern.protocols;

import java.util.List;

/**
 * The envelope of Smithy's protocol RPC v2 CBOR, whose requests go to {@code
 * /service/SERVICE/operation/OPERATION}. Kinesis has an older CBOR protocol of its own.
 */
public final class RpcV2Cbor {
  public static final String OPERATION = "/operation/";

  private static final String HEADER = "smithy-protocol";
  private static final String NAME = "rpc-v2-cbor";

  /** Clients do not read a response without these. */
  public static final List<WireResponse.Header> HEADERS =
      List.of(new WireResponse.Header(HEADER, NAME));

  private RpcV2Cbor() {}

  static boolean isUsedBy(WireRequest request) {
    return request.header(HEADER).equals(NAME);
  }

  /** The operation that the path names. */
  public static String operation(WireRequest request) {
    return request.path().substring(request.path().lastIndexOf('/') + 1);
  }

  public static WireResponse error(int status, String type, String message) {
    return new WireResponse(
        status, "application/cbor", HEADERS, new CborWriter().error(type, message));
  }
}
