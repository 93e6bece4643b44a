package io.tern.node.mappings;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tern.node.outbound.FunctionResult;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * What one call of a function means for its records. Whatever is not certainly a success fails all
 * of them.
 *
 * @param failed the ids of the records that must come again
 * @param ran false if the function did not get them
 * @param status of HTTP, and the error as Lambda reports it, for the failure destination
 * @param problem for people; empty if nothing failed
 * @param lackedRoom whether a limit of this node has prevented the call
 */
public record CallOutcome(
    Set<String> failed,
    boolean ran,
    int status,
    String functionError,
    String problem,
    boolean lackedRoom) {
  private static final int OK = 200;

  /**
   * Reads the result of a call with the records of these ids.
   *
   * @param reportsItems whether the mapping has ReportBatchItemFailures
   */
  public static CallOutcome of(FunctionResult result, Set<String> ids, boolean reportsItems) {
    return switch (result) {
      case FunctionResult.Failed failure ->
          new CallOutcome(
              ids,
              failure.cause().ran(),
              failure.status(),
              failure.functionError(),
              failure.reason(),
              failure.cause() == FunctionResult.Cause.NO_ROOM);
      case FunctionResult.Returned(Bytes response) ->
          reportsItems ? reported(response, ids) : returned(Set.of(), "");
    };
  }

  private static CallOutcome returned(Set<String> failed, String problem) {
    return new CallOutcome(failed, true, OK, "", failed.isEmpty() ? "" : problem, false);
  }

  private static CallOutcome reported(Bytes response, Set<String> ids) {
    Set<String> failed = new HashSet<>();
    try (JsonParser parser = JsonDocument.parser(response)) {
      readResponse(parser, ids, failed);
      require(parser, parser.nextToken() == null, "is not one JSON document");
    } catch (Invalid invalid) {
      return returned(ids, "the response " + invalid.getOriginalMessage());
    } catch (IOException notJson) {
      return returned(ids, "the response is not valid JSON");
    }
    return returned(
        failed,
        "the function reported %d of %d records as failed".formatted(failed.size(), ids.size()));
  }

  private static void readResponse(JsonParser parser, Set<String> ids, Set<String> failed)
      throws IOException {
    JsonToken first = parser.nextToken();
    if (first != JsonToken.START_OBJECT) {
      require(
          parser,
          first == null
              || first == JsonToken.VALUE_NULL
              || (first == JsonToken.VALUE_STRING && parser.getTextLength() == 0)
              || (first == JsonToken.START_ARRAY && parser.nextToken() == JsonToken.END_ARRAY),
          "is not a JSON object");
      return;
    }
    // In any case: some of AWS's own examples capitalize the names.
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      JsonToken value = parser.nextToken();
      if (!name.equalsIgnoreCase("batchItemFailures") || value == JsonToken.VALUE_NULL) {
        parser.skipChildren();
        continue;
      }
      require(parser, value == JsonToken.START_ARRAY, "has batchItemFailures that are not a list");
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        String id = readIdentifier(parser);
        require(
            parser, ids.contains(id), "has an itemIdentifier that is missing or not in the batch");
        failed.add(id);
      }
    }
  }

  private static String readIdentifier(JsonParser parser) throws IOException {
    String id = "";
    if (parser.currentToken() == JsonToken.START_OBJECT) {
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        boolean isText = parser.nextToken() == JsonToken.VALUE_STRING;
        if (isText && name.equalsIgnoreCase("itemIdentifier")) {
          id = parser.getText();
        }
        parser.skipChildren();
      }
    }
    return id;
  }

  private static void require(JsonParser parser, boolean holds, String mistake) throws Invalid {
    if (!holds) {
      throw new Invalid(parser, mistake);
    }
  }

  /** Valid JSON, but no valid response. */
  private static final class Invalid extends JsonParseException {
    private static final long serialVersionUID = 1;

    Invalid(JsonParser parser, String mistake) {
      super(parser, mistake);
    }
  }
}
