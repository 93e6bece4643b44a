package io.tern.protocols;

import com.google.protobuf.Message;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.TextLimits;
import org.jspecify.annotations.Nullable;

/**
 * An error a caller is told, in the shell what {@code Reply.Rejected} is in the core. Thrown by the
 * codecs and by every handler; it is an answer, not a fault, and so has no stack trace.
 */
public class TernException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final String CUT = " ... ";

  private final transient ApiError code;
  private final String detail;
  private final String decidedBy;
  private final transient @Nullable Message members;

  /** An error about which the row of the code says enough. */
  public TernException(ApiError code) {
    this(code, "");
  }

  /**
   * @param detail the text for the caller; when empty, the text of the code in the caller's
   *     protocol
   */
  public TernException(ApiError code, String detail) {
    this(code, detail, "");
  }

  /**
   * @param decidedBy the policy that refuses, for the log; callers are not told
   */
  public TernException(ApiError code, String detail, String decidedBy) {
    this(code, brief(detail), decidedBy, null);
  }

  private TernException(ApiError code, String detail, String decidedBy, @Nullable Message members) {
    super(detail.isEmpty() ? code.text() : detail, null, false, false);
    this.code = code;
    this.detail = detail;
    this.decidedBy = decidedBy;
    this.members = members;
  }

  /** An error whose text is not cut, because AWS's is longer. The caller limits its length. */
  public static TernException uncut(ApiError code, String detail) {
    return new TernException(code, detail, "", null);
  }

  /** The same error with more members than its text, for a protocol that can render them. */
  public TernException withMembers(Message more) {
    return new TernException(code, detail, decidedBy, more);
  }

  public @Nullable Message members() {
    return members;
  }

  /**
   * An error may repeat what the caller sent, however long that is: the beginning and the end say
   * what is wrong.
   */
  private static String brief(String text) {
    if (text.length() <= TextLimits.ERROR_CHARACTERS) {
      return text;
    }
    int end = TextLimits.ERROR_CHARACTERS / 2;
    int rest = text.length() - end + CUT.length();
    return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end)
        + CUT
        + text.substring(Character.isLowSurrogate(text.charAt(rest)) ? rest + 1 : rest);
  }

  public ApiError code() {
    return code;
  }

  public String detail() {
    return detail;
  }

  /** The detail, or else the usual text of the error as which a service reports this one. */
  public String textAs(ApiError spoken) {
    return detail.isEmpty() ? spoken.text() : detail;
  }

  /** Empty but for refusals by a policy. */
  public String decidedBy() {
    return decidedBy;
  }
}
