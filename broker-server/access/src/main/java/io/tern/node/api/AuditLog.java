package io.tern.node.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.node.access.AuditEvent;
import io.tern.node.access.Origin;
import io.tern.node.access.WebIdentity;
import io.tern.proto.cluster.BackupStep;
import io.tern.proto.console.AuditedChange;
import io.tern.proto.console.ResetApplicationRequest;
import io.tern.proto.console.ResetPosition;
import io.tern.proto.console.TakeOutRequest;
import io.tern.protocols.ClaimedOperation;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.limits.Limits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who changed what: one line for each call that changes definitions, permissions or the cluster, or
 * deletes many messages at once. Called where calls are answered, over HTTP and over gRPC.
 */
public final class AuditLog {
  private static final Logger LOG = LoggerFactory.getLogger("audit");

  /** Whether calls are told that only send, receive or look; see {@code --audit-data}. */
  private static final Logger DATA = LoggerFactory.getLogger("audit.data");

  /** Fields that say what a call is about whose rights name none. */
  private static final List<String> TARGETS =
      List.of("name", "node_id", "mode", "role_arn", "reader", "queue_url");

  private static final String CALL = "operation={} target={} caller={} result={} key={}";
  private static final String CALL_FOR_ROLE =
      CALL + " session={} issuedKey={} sourceIdentity={} subject={}";

  /**
   * What the services say about requests and their resources.
   *
   * @param ofRequest see {@link ResourceResolver#auditedArn}
   * @param trail takes the calls that have changed something
   */
  public record Arns(
      BiFunction<Caller, Message, Optional<String>> ofRequest,
      AuditEvent.Types types,
      Function<Message, Map<String, String>> fields,
      Consumer<AuditedChange.Builder> trail) {}

  private AuditLog() {}

  /**
   * A call was answered.
   *
   * @param response null when it failed
   * @param requestId that the caller was told; empty over gRPC
   * @param error null when it did what it should
   */
  public static void answered(
      Arns arns,
      Caller caller,
      Message request,
      @Nullable Message response,
      String requestId,
      @Nullable TernException error) {
    AuditedCall call = AuditedCall.of(request);
    if (!call.isChange() && !call.isOfIam() && !DATA.isInfoEnabled()) {
      return;
    }
    String arn = arns.ofRequest().apply(caller, request).orElse(null);
    AssumedRole role = AssumedRole.of(request, response).orElse(null);
    List<Object> values =
        new ArrayList<>(
            List.of(
                call.operation(),
                target(request, arn),
                inLine(caller.senderId()),
                error == null ? "done" : error.code().shape(),
                word(caller.identity().accessKey())));
    if (role != null) {
      String subject = caller.identity().webIdentity().map(WebIdentity::subject).orElse("");
      values.addAll(
          List.of(role.sessionName(), role.accessKey(), role.sourceIdentity(), word(subject)));
    }
    StringBuilder line = new StringBuilder(role == null ? CALL : CALL_FOR_ROLE);
    Map<String, String> fields = new LinkedHashMap<>(IamAuditFields.of(call, request, response));
    if (caller.identity().isGuest()) {
      fields.put("inAccount", caller.account());
    }
    arns.fields().apply(request).forEach((name, value) -> fields.put(name, word(value)));
    fields.forEach((name, value) -> {
      line.append(' ').append(name).append("={}");
      values.add(value);
    });
    AuditRecord record =
        new AuditRecord(call, caller, request, arn, arns.types(), role, fields, requestId, error);
    values.add(record);
    LOG.info(line.toString(), values.toArray());
    record.change(response).ifPresent(arns.trail());
  }

  /** The same for the console, which asks for figures and settings every few seconds. */
  public static void answeredUnlessPolled(
      Arns arns, Caller caller, Message request, @Nullable TernException error) {
    if (!AuditedCall.of(request).isReadOnly()) {
      answered(arns, caller, request, null, "", error);
    }
  }

  /** One user, key, role or policy is another now; the call that did it may change many. */
  public static void accessChanged(Caller caller, String change, ResourceKey key) {
    LOG.info(
        "access={} kind={} account={} name={} caller={}",
        change,
        key.kind(),
        key.account(),
        key.name(),
        inLine(caller.senderId()),
        detail(
            caller, eventName(change, key), Map.of("account", key.account(), "name", key.name())));
  }

  /** See {@link GuestAudit}. */
  static void actedAsGuest(Caller caller, AuditedChange.Builder event) {
    LOG.info(
        "operation={} target={} caller={} {}",
        event.getOperation(),
        word(event.getResource()),
        inLine(caller.senderId()),
        event.getDetails(),
        detail(
            caller,
            event.getOperation(),
            Map.of("target", event.getResource(), "details", event.getDetails())));
  }

  /** A node has become a member, and so receives all definitions, keys and messages. */
  public static void nodeJoined(String name, String address) {
    AuditEvent event =
        () -> {
          Map<String, Object> members =
              AuditEvent.of(
                  Origin.of(address),
                  new ClaimedOperation(ClaimedOperation.TERN, "JoinCluster", "us-east-1"));
          members.put("eventType", "AwsServiceEvent");
          members.put("userIdentity", Map.of("type", "AWSService", "invokedBy", "tern"));
          members.put("requestParameters", Map.of("node", word(name)));
          return members;
        };
    LOG.info("a node joined the cluster node={} address={}", word(name), word(address), event);
  }

  /** In the manner of IAM: CreateUser, UpdateRole, DeleteAccessKey. */
  private static String eventName(String change, ResourceKey key) {
    StringBuilder name =
        new StringBuilder(
            switch (change) {
              case "created" -> "Create";
              case "removed" -> "Delete";
              default -> "Update";
            });
    for (String word : key.kind().name().replace("ACCESS_POLICY", "POLICY").split("_", -1)) {
      name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
    }
    return name.toString();
  }

  /** One of the things that a call did, beside the event of the call itself. */
  private static AuditEvent detail(Caller caller, String name, Map<String, Object> parameters) {
    return () -> {
      Map<String, Object> members = AuditEvent.of(caller.identity(), ClaimedOperation.TERN, name);
      members.put("requestParameters", parameters);
      members.put("readOnly", false);
      members.put("managementEvent", true);
      members.put("eventCategory", "Management");
      return members;
    };
  }

  /** Which messages a call has moved or deleted; its own line says only that it was answered. */
  public static void takenOut(Caller caller, TakeOutRequest request, List<Long> numbers) {
    LOG.info(
        "messages taken out queue={} part={} numbers={} to={} caller={}",
        inLine(request.getQueueUrl()),
        request.getPart(),
        numbers.stream().map(String::valueOf).collect(Collectors.joining(",")),
        inLine(request.getTo()),
        inLine(caller.senderId()),
        detail(
            caller,
            "TakeOutMessages",
            Map.of(
                "target",
                inLine(request.getQueueUrl()),
                "part",
                request.getPart(),
                "numbers",
                numbers,
                "to",
                inLine(request.getTo()))));
  }

  /** Where a reset puts an application; the line of the call names only its table. */
  public static void applicationReset(
      Caller caller, ResetApplicationRequest request, String streamArn, String tableArn) {
    ResetPosition position = request.getPosition();
    String to =
        position.getKind() == ResetPosition.Kind.TIME
            ? Instant.ofEpochMilli(position.getMillis()).toString()
            : position.getKind().name();
    LOG.info(
        "checkpoints reset table={} stream={} to={} force={} caller={}",
        tableArn,
        streamArn,
        to,
        request.getForce(),
        inLine(caller.senderId()),
        detail(
            caller,
            "ResetCheckpoints",
            Map.of(
                "target", tableArn, "stream", streamArn, "to", to, "force", request.getForce())));
  }

  /**
   * A backup changes nothing, but takes every message with it.
   *
   * @param node that it copies from
   */
  public static void backupBegun(String node, Caller caller) {
    BackupStep request = BackupStep.getDefaultInstance();
    LOG.info(
        "operation={} target={} caller={} result={}",
        "BackUpPartition",
        node,
        inLine(caller.senderId()),
        "begun",
        new AuditRecord(
            AuditedCall.of(request),
            caller,
            request,
            null,
            AuditEvent.Types.NONE,
            null,
            Map.of(),
            "",
            null));
  }

  /** The ARN that the service has found, if it has. */
  static String target(Message request, @Nullable String arn) {
    return arn == null ? target(request) : inLine(arn);
  }

  /**
   * In the words of the caller. A call about the whole cluster or account has the names of what it
   * sets instead, without the values: some are secret.
   */
  static String target(Message request) {
    return named(request).orElseGet(() -> fieldNames(request));
  }

  /** The resource that a request names, if it is about one. */
  static Optional<String> named(Message request) {
    Optional<Needs.Right> right =
        AuditedCall.of(request).right(request).filter(each -> !each.of().isEmpty());
    if (right.isPresent()) {
      return Optional.of(inLine(right.get().named(request)));
    }
    // A request may begin with the whole definition that it creates.
    FieldDescriptor first = request.getDescriptorForType().findFieldByNumber(1);
    Message subject =
        first != null
                && request.getField(first) instanceof Message part
                && part.getDescriptorForType().findFieldByName("name") != null
            ? part
            : request;
    for (String name : TARGETS) {
      FieldDescriptor field = subject.getDescriptorForType().findFieldByName(name);
      if (field != null) {
        return Optional.of(inLine(String.valueOf(subject.getField(field))));
      }
    }
    return Optional.empty();
  }

  static String fieldNames(Message request) {
    return request.getAllFields().keySet().stream()
        .map(FieldDescriptor::getName)
        .collect(Collectors.joining(","));
  }

  /** For a field that others follow: nobody may write fields of their own either. */
  static String word(String text) {
    return inLine(text).replace(' ', '?');
  }

  /** Also calls that were refused are told: nobody may write lines of his own here. */
  public static String inLine(String text) {
    return text.substring(0, Math.min(text.length(), Limits.AUDITED_CHARACTERS))
        .replaceAll("\\p{Cntrl}", "?");
  }
}
