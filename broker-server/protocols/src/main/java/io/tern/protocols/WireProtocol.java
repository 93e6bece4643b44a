package io.tern.protocols;

import com.google.protobuf.Message;
import io.tern.state.limits.Limits;

/**
 * One way to put the API on HTTP. Chosen by {@link WireCodec} for each request; a caller is always
 * answered in the protocol of the request, errors included.
 */
public interface WireProtocol {

  /**
   * Whether the request is in this protocol and for its service. Asked of the protocols that
   * services bring themselves, before JSON and Query. Never throws; the body may be absent or cut.
   */
  default boolean claims(WireRequest request) {
    return false;
  }

  /** How long the body of a request may be. */
  default int requestBytes() {
    return Limits.REQUEST_BYTES;
  }

  /** Whether the operation writes bulk data. It must answer with one message, not with events. */
  default boolean writesBulk(WireRequest request) {
    return false;
  }

  /** Whether clients read records or items in bulk. Such answers have a budget of their own. */
  default boolean readsBulk() {
    return false;
  }

  /** Whether decoding a body that is compressed or not small can hold up an event loop. */
  default boolean isSlowToDecode() {
    return false;
  }

  /**
   * An estimate of the heap that the decoded request takes; 0 if it is always about as large as its
   * body.
   */
  default long decodedBytes(WireRequest request) {
    return 0;
  }

  /** A short name for metrics and logs. */
  String label();

  /**
   * Reads operation and request message.
   *
   * @throws TernException when the request is not a well-formed call of a known operation
   */
  Decoded decode(WireRequest request);

  /**
   * @param response of the type of the operation's response prototype
   */
  WireResponse render(Operation operation, Message response, String requestId);

  WireResponse renderError(TernException error, String requestId);
}
