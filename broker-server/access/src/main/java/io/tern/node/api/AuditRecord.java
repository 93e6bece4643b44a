package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.AuditEvent;
import io.tern.proto.access.AccessChange;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.proto.access.RemoveAccessResult;
import io.tern.proto.console.AuditedChange;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.TopicName;
import io.tern.state.limits.ControlLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call that was answered.
 *
 * @param arn what the call is about; null unless its service says so
 * @param role null unless the call asks for one
 * @param parameters logged beside the target
 */
record AuditRecord(
    AuditedCall call,
    Caller caller,
    Message request,
    @Nullable String arn,
    AuditEvent.Types types,
    @Nullable AssumedRole role,
    Map<String, String> parameters,
    String requestId,
    @Nullable TernException error)
    implements AuditEvent {
  /** Here the name of a field says what kind of resource it names. Others give a name or an ARN. */
  private static final Set<String> NAMED_BY_FIELD = Set.of("sqs", "sns", "sts", "tern");

  @Override
  public Map<String, Object> members() {
    Map<String, Object> members =
        AuditEvent.of(caller.identity(), call.service(), call.operation());
    if (!requestId.isEmpty()) {
      members.put("requestID", requestId);
    }
    if (error != null) {
      members.put("errorCode", error.code().queryCode());
      // Other errors repeat what the caller sent: receipt handles, passwords in URLs.
      members.put(
          "errorMessage",
          error.decidedBy().isEmpty() ? error.code().text() : AuditLog.inLine(error.detail()));
      members.put("decidedBy", error.decidedBy());
    }
    Map<String, String> asked = new LinkedHashMap<>(parameters);
    asked.put("target", AuditLog.target(request, arn));
    members.put("requestParameters", asked);
    if (role != null) {
      role.addTo(members);
    }
    call.right(request)
        .ifPresent(right -> {
          members.put("action", right.action());
          members.put("resources", AuditEvent.resources(resource(right), types));
        });
    members.put("readOnly", call.isReadOnly());
    members.put("managementEvent", !call.isData());
    members.put("eventCategory", call.isData() ? "Data" : "Management");
    return members;
  }

  /**
   * As the audit trail keeps it, if it has changed anything. Refused calls, sessions and the
   * bookkeeping of imports are many, and would push the changes out of the trail.
   */
  Optional<AuditedChange.Builder> change(@Nullable Message response) {
    if (error != null
        || !call.isChange()
        || call.service().equals("sts")
        || call.operation().endsWith("Applied")
        || (request instanceof ApplyAccessRequest apply && apply.getDryRun())) {
      return Optional.empty();
    }
    return switch (response) {
      case ApplyAccessResult applied -> ofAccess(applied.getChangesList());
      case RemoveAccessResult removed -> ofAccess(removed.getChangesList());
      case null, default -> Optional.of(ofResource());
    };
  }

  private Optional<AuditedChange.Builder> ofAccess(List<AccessChange> changes) {
    Stream<String> names = changes.stream().map(each -> each.getObject().getName());
    Stream<String> details =
        changes.stream()
            .map(each ->
                (each.getObject().getKind() + "=" + each.getChange()).toLowerCase(Locale.ROOT));
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(change(names.collect(Collectors.joining(" ")), details));
  }

  private AuditedChange.Builder ofResource() {
    Optional<String> resource =
        call.right(request)
            .filter(right -> !right.field().isEmpty())
            .map(this::resource)
            .filter(text -> !text.isEmpty())
            .or(() -> Optional.ofNullable(arn))
            .or(() -> AuditLog.named(request));
    return change(
        resource.orElse(""),
        resource.isEmpty() && parameters.isEmpty()
            ? Stream.of(AuditLog.fieldNames(request))
            : parameters.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()));
  }

  private AuditedChange.Builder change(String resource, Stream<String> details) {
    return change(caller, call.operation(), resource, details);
  }

  static AuditedChange.Builder change(
      Caller caller, String operation, String resource, Stream<String> details) {
    Stream<String> account =
        caller.identity().isGuest() ? Stream.of("account=" + caller.account()) : Stream.of();
    return AuditedChange.newBuilder()
        .setOperation(operation)
        .setResource(cut(resource))
        .setUser(cut(caller.identity().principal().arn()))
        .setAccessKey(cut(caller.identity().accessKey()))
        .setAddress(cut(caller.identity().origin().address()))
        .setDetails(cut(Stream.concat(account, details).collect(Collectors.joining(" "))));
  }

  private static String cut(String text) {
    return AuditLog.inLine(
        text.substring(0, Math.min(text.length(), ControlLimits.AUDIT_CHARACTERS)));
  }

  private String resource(Needs.Right right) {
    String text = arn == null ? right.named(request) : arn;
    if (!NAMED_BY_FIELD.contains(call.service())) {
      return text.isEmpty() || Arn.begins(text)
          ? text
          : Arn.of(call.service(), caller.region(), caller.account(), call.resourcePrefix() + text);
    }
    try {
      return switch (right.field()) {
        case "queue_url", "queue_name" ->
            QueueDirectory.arn(caller, QueueAddress.parse(text, caller.account()));
        case "name" -> Arn.of(new TopicName(caller.region(), caller.account(), text));
        case "task_handle" -> TaskHandle.parse(text).sourceArn();
        case "" -> call.service().equals("tern") ? Arn.CLUSTER : "";
        default -> text;
      };
    } catch (TernException namesNothing) {
      return "";
    }
  }
}
