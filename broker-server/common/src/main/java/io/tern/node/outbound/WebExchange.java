package io.tern.node.outbound;

import io.netty.handler.codec.DateFormatter;
import io.tern.state.Bytes;
import io.tern.state.limits.DeliveryLimits;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** One HTTP request that {@link Egress} is to make, and how it may end. */
public final class WebExchange {
  private static final int REQUEST_TIMEOUT = 408;
  private static final int CONFLICT = 409;
  private static final Pattern PASSING =
      Pattern.compile(
          "RequestTimeout|BadDigest|SlowDown|Throttl|TooManyRequests|OperationAborted"
              + "|IDPCommunicationError|LimitExceeded");
  private static final Pattern OLD_SIGNATURE =
      Pattern.compile(
          "RequestTimeTooSkewed|ExpiredToken|TokenRefreshRequired|security token included in the request is expired");
  private static final Pattern ERROR_OR_PAGE = Pattern.compile("(?i)<(Error|html|!doctype)\\b");

  private WebExchange() {}

  /**
   * What to send.
   *
   * @param headers besides Host and Content-Length
   * @param isTrusted true when the operator chose the host, so that it may be anywhere
   */
  public record Request(
      String method,
      WebAddress address,
      Map<String, String> headers,
      Bytes body,
      boolean isTrusted) {}

  /** What came of it. */
  public sealed interface Answer {}

  /**
   * The receiver answered.
   *
   * @param text the first bytes of the body, as one line
   * @param headers by their names in lower case
   * @param body whole after {@link Egress#fetch}, else its first bytes
   */
  public record Answered(int status, String text, Map<String, List<String>> headers, Bytes body)
      implements Answer {
    /** The first value of the header with this name in lower case, or empty. */
    public String header(String name) {
      return headers.getOrDefault(name, List.of("")).getFirst();
    }

    /** What Retry-After asks for, in seconds or from the answer's Date on; 0 if nothing. */
    public long retryAfterMillis() {
      String after = header("retry-after").strip();
      Date until = DateFormatter.parseHttpDate(after);
      Date now = DateFormatter.parseHttpDate(header("date"));
      long millis =
          after.matches("[0-9]{1,15}")
              ? 1_000 * Long.parseLong(after)
              : until == null || now == null
                  ? 0
                  : until.toInstant().toEpochMilli() - now.toInstant().toEpochMilli();
      return Math.clamp(millis, 0, DeliveryLimits.RETRY_AFTER_MILLIS);
    }

    /** The outcome of a provider's 429 or 5xx. A 429 may be about one recipient. */
    public Outcome.Retry retry(String reason, long leastMillis) {
      Outcome.Scope scope = status == 429 ? Outcome.Scope.EITHER : Outcome.Scope.DESTINATION;
      return new Outcome.Retry(status, reason, scope, Math.max(leastMillis, retryAfterMillis()));
    }
  }

  /** No answer that can be used. */
  public record Unanswered(String reason, Kind kind) implements Answer {
    /** What went wrong. Except in the first two cases, the request may have been received. */
    public enum Kind {
      NOT_SENT,
      /** The forward proxy cannot be reached, or refuses this node's credentials. */
      NO_PROXY,
      BROKEN,
      LATE,
      TOO_LARGE,
      /** The node has too many requests or large responses. That must not count as an attempt. */
      NO_ROOM
    }

    static Unanswered notSent(String reason) {
      return new Unanswered(reason, Kind.NOT_SENT);
    }
  }

  /** The host is at an address that must not be connected to. Nothing was sent. */
  public record Forbidden(String reason) implements Answer {}

  /** What an answer means for a delivery. */
  public static Outcome outcome(Answer answer) {
    return switch (answer) {
      case Answered(int status, String text, _, _) when status >= 200 && status < 300 ->
          new Outcome.Delivered(status, text);
      case Answered(int status, String text, _, _) when status == 429 || status >= 500 ->
          new Outcome.Retry(status, answeredWith(status, text));
      case Answered(int status, String text, _, _) ->
          new Outcome.Refused(status, answeredWith(status, text));
      case Unanswered(String reason, Unanswered.Kind kind) ->
          kind == Unanswered.Kind.NO_PROXY
              ? new Outcome.Blocked(0, reason)
              : new Outcome.Retry(0, reason);
      case Forbidden(String reason) -> new Outcome.Forbidden(reason);
    };
  }

  /**
   * The same for functions and buckets, with which only their own SDKs speak otherwise: these try
   * again what was in conflict, too slow, damaged on its way, or signed with a key that expired.
   */
  public static Outcome outcomeOfService(Answer answer) {
    return answer instanceof Answered(int status, String text, _, _)
            && status >= 400
            && (isTemporary(status, text) || OLD_SIGNATURE.matcher(text).find())
        ? new Outcome.Retry(status, answeredWith(status, text))
        : outcome(answer);
  }

  /** Whether AWS's SDKs would send the same request again after this error of any service. */
  public static boolean isTemporary(int status, String text) {
    return status >= 500
        || status == 429
        || status == REQUEST_TIMEOUT
        || status == CONFLICT
        || PASSING.matcher(text).find();
  }

  /**
   * What the answer to the PUT of an object means. S3 may report an error with the status 200, and
   * a proxy may answer in its place. Some simple stores send no ETag, so a plain 200 without any
   * words also counts as stored.
   */
  public static Outcome outcomeOfUpload(Answer answer) {
    Outcome outcome = outcomeOfService(answer);
    if (outcome instanceof Outcome.Delivered && answer instanceof Answered put) {
      boolean isStored =
          put.header("etag").isEmpty()
              ? put.status() == 200 && put.text().chars().noneMatch(Character::isLetter)
              : !ERROR_OR_PAGE.matcher(put.text()).find();
      return isStored
          ? outcome
          : new Outcome.Retry(
              put.status(), "the answer does not confirm that the object is stored");
    }
    return outcome;
  }

  private static String answeredWith(int status, String text) {
    return "the endpoint answered " + status + (text.isEmpty() ? "" : ": " + text);
  }
}
