package io.tern.protocols;

import com.google.protobuf.Message;

/** A protocol that can answer with a stream of events, for the operations that return one. */
public interface StreamingProtocol extends WireProtocol {
  /** The status, the headers and the first bytes of a stream. */
  WireResponse renderStart(String requestId);

  /**
   * @param event of the type of the operation's response prototype
   */
  WireBody renderEvent(Operation operation, Message event);

  /** The last bytes of a stream that fails. */
  WireBody renderFailure(TernException error);
}
