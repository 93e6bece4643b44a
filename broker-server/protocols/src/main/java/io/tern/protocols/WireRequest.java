package io.tern.protocols;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request as the edge read it, independent of the HTTP library. The codec reads it once.
 *
 * @param path the path as sent, still percent-encoded
 * @param rawQuery what follows the question mark, still percent-encoded; empty when there is none
 * @param body shared, not copied; nobody writes to it
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and a copy of every body would be felt.
public record WireRequest(
    String method, String path, String rawQuery, Headers headers, byte[] body) {

  /** Finds the values of a header. */
  @FunctionalInterface
  public interface Headers {
    /**
     * @param name in lower case; the names of the request are compared without regard to case
     */
    @Nullable String first(String name);

    /** All values of the header, in the order in which they came. */
    default List<String> all(String name) {
      String first = first(name);
      return first == null ? List.of() : List.of(first);
    }
  }

  /** The value of the header, empty when the request has none. */
  public String header(String name) {
    String value = headers.first(name);
    return value == null ? "" : value;
  }

  public String contentType() {
    return header("content-type");
  }

  /** Whether the content type begins like this, in any case. */
  public boolean hasContentType(String start) {
    return contentType().regionMatches(true, 0, start, 0, start.length());
  }
}
