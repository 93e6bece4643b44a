package io.tern.protocols;

import java.util.List;
import java.util.stream.Stream;

/**
 * One HTTP answer as the edge writes it, independent of the HTTP library.
 *
 * @param headers all but Content-Type and what the HTTP library adds itself
 */
public record WireResponse(int status, String contentType, List<Header> headers, WireBody content) {

  /** One header of an answer. */
  public record Header(String name, String value) {}

  /**
   * @param body shared, not copied; nobody writes to it
   */
  public WireResponse(int status, String contentType, List<Header> headers, byte[] body) {
    this(status, contentType, headers, new WireBody(body));
  }

  public static Header requestId(String id) {
    return new Header("x-amzn-RequestId", id);
  }

  /** The content as an array of its own length. */
  public byte[] body() {
    return content.toByteArray();
  }

  /** With these headers too. */
  public WireResponse with(List<Header> more) {
    return new WireResponse(
        status, contentType, Stream.concat(headers.stream(), more.stream()).toList(), content);
  }
}
