package io.tern.node.scheduler;

import com.google.protobuf.Message;
import io.tern.proto.scheduler.SchedulerGrpc;
import io.tern.protocols.Decoded;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RestJson;
import io.tern.protocols.ServiceChoice;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.SpokenErrors;
import io.tern.protocols.TernException;
import io.tern.protocols.WireProtocol;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scheduler's REST API, in which the method and the path choose the operation. */
public record SchedulerProtocol(OperationTable operations) implements WireProtocol {
  private static final Pattern PATH =
      Pattern.compile("/(schedules|schedule-groups|tags)(?:/(.*))?");

  public static ServiceWire wire() {
    OperationTable table = OperationTable.of(SchedulerGrpc.getServiceDescriptor());
    return ServiceWire.of(table, new SchedulerProtocol(table));
  }

  /** The URL of a queue can have such a path too, but then the request names its operation. */
  @Override
  public boolean claims(WireRequest request) {
    String path = request.path();
    return (path.startsWith("/schedule")
            || (path.startsWith("/tags/") && path.contains("scheduler")))
        && PATH.matcher(path).matches()
        && request.header("x-amz-target").isEmpty()
        && ServiceChoice.action(request).isEmpty();
  }

  @Override
  public String label() {
    return "rest-json";
  }

  @Override
  public Decoded decode(WireRequest request) {
    Matcher path = PATH.matcher(request.path());
    boolean isKnown = path.matches();
    String label = isKnown ? Objects.requireNonNullElse(path.group(2), "") : "";
    Operation operation =
        isKnown
            ? operations.byAction(
                operation(request.method() + " " + path.group(1) + (label.isEmpty() ? "" : "/*")))
            : null;
    if (operation == null) {
      throw new TernException(
          ErrorCode.UNKNOWN_OPERATION,
          "Scheduler has no operation " + request.method() + " " + request.path() + ".");
    }
    return new Decoded(this, operation, RestJson.read(request, operation, label), null);
  }

  private static String operation(String route) {
    return switch (route) {
      case "POST schedules/*" -> "CreateSchedule";
      case "PUT schedules/*" -> "UpdateSchedule";
      case "GET schedules/*" -> "GetSchedule";
      case "DELETE schedules/*" -> "DeleteSchedule";
      case "GET schedules" -> "ListSchedules";
      case "POST schedule-groups/*" -> "CreateScheduleGroup";
      case "GET schedule-groups/*" -> "GetScheduleGroup";
      case "DELETE schedule-groups/*" -> "DeleteScheduleGroup";
      case "GET schedule-groups" -> "ListScheduleGroups";
      case "POST tags/*" -> "TagResource";
      case "DELETE tags/*" -> "UntagResource";
      case "GET tags/*" -> "ListTagsForResource";
      default -> "";
    };
  }

  @Override
  public WireResponse render(Operation operation, Message response, String requestId) {
    return RestJson.answer(200, operation, response, requestId);
  }

  @Override
  public WireResponse renderError(TernException error, String requestId) {
    ApiError code =
        error.code().isThrottling() ? SchedulerError.THROTTLED : SpokenErrors.JSON.of(error.code());
    int status =
        error.code().httpStatus() == 403 && !error.code().isThrottling() ? 403 : code.httpStatus();
    return RestJson.error(
        status,
        code == ErrorCode.INTERNAL_FAILURE ? "InternalServerException" : code.shape(),
        "Message",
        error.textAs(code),
        requestId);
  }
}
