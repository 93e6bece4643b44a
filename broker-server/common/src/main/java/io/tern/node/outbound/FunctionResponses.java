package io.tern.node.outbound;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tern.node.outbound.FunctionResult.Cause;
import io.tern.node.outbound.FunctionResult.Failed;
import io.tern.node.outbound.WebExchange.Answer;
import io.tern.node.outbound.WebExchange.Answered;
import io.tern.node.outbound.WebExchange.Forbidden;
import io.tern.node.outbound.WebExchange.Unanswered;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides from a response whether a function succeeded. AWS's runtime interface emulator reports
 * errors and timeouts with the status 200 and no header, so the body counts too.
 */
public final class FunctionResponses {
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();
  private static final String UNHANDLED = "Unhandled";
  private static final String TIMED_OUT = "Task timed out after";
  private static final Pattern INVOKE_API =
      Pattern.compile(".*/2015-03-31/functions/[^/]+/invocations(\\?.*)?");

  /** Runtimes write at least two of these for an error. */
  private static final Set<String> ERROR_MEMBERS =
      Set.of("errorType", "errorMessage", "stackTrace", "trace");

  private static final String SERVICE_ERROR = "x-amzn-errortype";

  /** A type goes into the log, so it must look like the name of a class. */
  private static final Pattern ERROR_TYPE =
      Pattern.compile("\"errorType\"\\s*:\\s*\"([A-Za-z][A-Za-z.]{0,63})\"");

  private static final Pattern SERVICE_TYPE = Pattern.compile("\\w{1,64}Exception");

  private static final int REASON_CHARACTERS = 300;

  private FunctionResponses() {}

  /** What the answer from that address means. */
  public static FunctionResult result(WebAddress address, Answer answer) {
    return switch (answer) {
      case Answered answered -> result(INVOKE_API.matcher(address.target()).matches(), answered);
      case Forbidden(String reason) -> new Failed(Cause.FORBIDDEN, 0, "", reason);
      case Unanswered(String reason, Unanswered.Kind kind) ->
          switch (kind) {
            case NO_ROOM -> new Failed(Cause.NO_ROOM, 0, "", reason);
            case NOT_SENT, NO_PROXY -> new Failed(Cause.UNAVAILABLE, 0, "", reason);
            case BROKEN -> new Failed(Cause.FUNCTION_ERROR, 0, UNHANDLED, reason);
            case LATE -> new Failed(Cause.TIMEOUT, 0, UNHANDLED, reason);
            case TOO_LARGE -> new Failed(Cause.RESPONSE_TOO_LARGE, 0, UNHANDLED, reason);
          };
    };
  }

  private static FunctionResult result(boolean isInvokeApi, Answered answer) {
    String functionError = answer.header("x-amz-function-error");
    if (!functionError.isEmpty()) {
      return failed(Cause.FUNCTION_ERROR, answer, shortened(functionError), "the function failed");
    }
    int status = answer.status();
    // From the Invoke API, 202 and 204 mean that the function has not run.
    if (isInvokeApi ? status != 200 : status / 100 != 2) {
      Cause cause =
          isInvokeApi && isServiceError(answer) ? Cause.UNAVAILABLE : cause(isInvokeApi, status);
      return failed(cause, answer, cause.ran() ? UNHANDLED : "", "the endpoint answered " + status);
    }
    if (answer.text().startsWith(TIMED_OUT)) {
      return failed(Cause.TIMEOUT, answer, UNHANDLED, "the function timed out");
    }
    return isErrorDocument(answer.body().array())
        ? failed(Cause.FUNCTION_ERROR, answer, UNHANDLED, "the function failed")
        : new FunctionResult.Returned(answer.body());
  }

  /**
   * Lambda names its own errors in a header, and has not run the function then. Throttling has a
   * cause of its own, and a payload that is too large would be refused for ever.
   */
  private static boolean isServiceError(Answered answer) {
    return !answer.header(SERVICE_ERROR).isEmpty()
        && answer.status() != 429
        && answer.status() != 413;
  }

  private static Cause cause(boolean isInvokeApi, int status) {
    return switch (status) {
      case 429 -> Cause.THROTTLED;
      case 401, 403, 404, 503 -> Cause.UNAVAILABLE;
      // The emulator refuses a second call at once in this way.
      case 400 -> isInvokeApi ? Cause.UNAVAILABLE : Cause.FUNCTION_ERROR;
      default -> status < 400 ? Cause.UNAVAILABLE : Cause.FUNCTION_ERROR;
    };
  }

  private static boolean isErrorDocument(byte[] body) {
    Set<String> found = new HashSet<>();
    try (JsonParser parser = JSON.createParser(body)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return false;
      }
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        JsonToken value = parser.nextToken();
        if (value != JsonToken.VALUE_NULL && ERROR_MEMBERS.contains(name)) {
          found.add(name);
          if (found.size() > 1
              || (value == JsonToken.VALUE_STRING && parser.getText().contains(TIMED_OUT))) {
            return true;
          }
        }
        parser.skipChildren();
      }
      return false;
    } catch (IOException notJson) {
      // A runtime that dies leaves half a document.
      return !found.isEmpty();
    }
  }

  private static Failed failed(Cause cause, Answered answer, String functionError, String what) {
    String reason = Quotes.added(what + errorType(answer), shortened(answer.text()));
    return new Failed(cause, answer.status(), functionError, reason);
  }

  private static String errorType(Answered answer) {
    Matcher ofService = SERVICE_TYPE.matcher(answer.header(SERVICE_ERROR));
    if (ofService.lookingAt()) {
      return " with " + ofService.group();
    }
    Matcher ofFunction = ERROR_TYPE.matcher(answer.text());
    return ofFunction.find() ? " with " + ofFunction.group(1) : "";
  }

  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= REASON_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, REASON_CHARACTERS)) + "...";
  }
}
