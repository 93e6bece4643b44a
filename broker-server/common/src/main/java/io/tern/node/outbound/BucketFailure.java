package io.tern.node.outbound;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request to a {@link Bucket}, or for its credentials, was refused, or got no answer. The message
 * names the request.
 */
public final class BucketFailure extends IOException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final String code;
  private final boolean isTemporary;

  BucketFailure(String message, int status, String code, boolean isTemporary) {
    super(message);
    this.status = status;
    this.code = code;
    this.isTemporary = isTemporary;
  }

  BucketFailure(String message, @Nullable Throwable cause) {
    super(message, cause);
    this.status = 0;
    this.code = "";
    this.isTemporary =
        Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
            .noneMatch(CertificateException.class::isInstance);
  }

  /** The HTTP status, or 0 if there was no answer. */
  public int status() {
    return status;
  }

  /**
   * Whether the store failed or did not answer, as opposed to answering something else than
   * expected.
   */
  public boolean isOutage() {
    return isTemporary && status / 100 != 2 && status != Bucket.NOT_IMPLEMENTED;
  }

  /** S3's error code, such as {@code AccessDenied}; empty if the answer has none. */
  public String code() {
    return code;
  }

  /** Whether the same request may succeed a little later. */
  public boolean isTemporary() {
    return isTemporary;
  }
}
