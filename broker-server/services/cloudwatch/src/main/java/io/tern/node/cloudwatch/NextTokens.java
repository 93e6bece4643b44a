package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.node.alarms.CloudWatchError;
import io.tern.node.targets.Members;
import io.tern.proto.cloudwatch.DescribeAlarmHistoryRequest;
import io.tern.proto.cloudwatch.DescribeAlarmsRequest;
import io.tern.proto.cloudwatch.GetMetricDataRequest;
import io.tern.protocols.TernException;

/**
 * Checks the tokens of the operations that have the error InvalidNextToken, which a leader could
 * not send back.
 */
final class NextTokens {
  private static final String INVALID = "The NextToken is not valid.";

  private NextTokens() {}

  static void check(Message request) {
    if (!isValid(request)) {
      throw CloudWatchError.NEXT_TOKEN.with(INVALID);
    }
  }

  private static boolean isValid(Message request) {
    return switch (request) {
      case GetMetricDataRequest get -> hasPosition(get.getNextToken(), "|-?\\d{1,12}");
      case DescribeAlarmHistoryRequest history ->
          hasPosition(history.getNextToken(), "|[0-9a-f]{32}");
      case DescribeAlarmsRequest alarms -> hasPosition(alarms.getNextToken(), "(?s).*");
      default -> true;
    };
  }

  private static boolean hasPosition(String token, String pattern) {
    try {
      return Members.position(token).matches(pattern);
    } catch (TernException _) {
      return false;
    }
  }
}
