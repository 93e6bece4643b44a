package io.tern.protocols;

import com.google.protobuf.Message;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.ErrorCode;
import java.util.List;

/**
 * The entry to the wire protocols: HTTP requests to messages of the API and back. One instance
 * serves all connections; the edge owns it.
 */
public final class WireCodec {
  private final ServiceChoice services;
  private final List<WireProtocol> ownProtocols;

  /**
   * @param services the first answers the requests that no service claims
   * @throws IllegalArgumentException when two have the same name or target prefix
   */
  public WireCodec(List<ServiceWire> services) {
    this.services = new ServiceChoice(services);
    this.ownProtocols =
        services.stream().flatMap(service -> service.ownProtocols().stream()).toList();
  }

  /** The protocol in which the request is made and must be answered; never throws. */
  public WireProtocol protocolOf(WireRequest request) {
    for (int i = 0; i < ownProtocols.size(); i++) {
      WireProtocol protocol = ownProtocols.get(i);
      if (protocol.claims(request)) {
        return protocol;
      }
    }
    String target = request.header("x-amz-target");
    return !target.isEmpty() || request.hasContentType("application/x-amz-json")
        ? services.ofJson(request, target)
        : services.ofQuery(request);
  }

  /** Whether the request takes so long to read that an event loop should not do it. */
  public boolean isSlowToRead(WireRequest request) {
    int bytes = request.body().length;
    boolean mayBeLarge =
        bytes > ConnectionLimits.SMALL_REQUEST_BYTES
            || !request.header("content-encoding").isEmpty();
    return bytes > ConnectionLimits.EVENT_LOOP_BODY_BYTES
        || (mayBeLarge && protocolOf(request).isSlowToDecode());
  }

  /**
   * Reads a request.
   *
   * @throws TernException when it is not a well-formed call of a known operation; nothing else
   */
  public Decoded decode(WireRequest request) {
    WireProtocol protocol = protocolOf(request);
    if (request.body().length > protocol.requestBytes()) {
      throw new TernException(
          ErrorCode.REQUEST_ENTITY_TOO_LARGE,
          "The request body is longer than " + protocol.requestBytes() + " bytes.");
    }
    return protocol.decode(request);
  }

  /** Renders the answer of a handler, or the error that says why it cannot be rendered. */
  public WireResponse render(Decoded request, Message response, String requestId) {
    try {
      return request.protocol().render(request.operation(), response, requestId);
    } catch (TernException error) {
      return renderError(request.protocol(), error, requestId);
    }
  }

  /** Renders an error, also one of a request that could not be decoded. */
  public WireResponse renderError(WireProtocol protocol, TernException error, String requestId) {
    return protocol.renderError(error, requestId);
  }
}
