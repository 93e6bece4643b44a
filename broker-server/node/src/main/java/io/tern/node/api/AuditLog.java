package io.tern.node.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.proto.cluster.BackupStep;
import io.tern.proto.console.TakeOutRequest;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Optional;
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
  private static final List<String> TARGETS = List.of("name", "node_id", "mode", "role_arn");

  private AuditLog() {}

  /**
   * A call was answered.
   *
   * @param requestId that the caller was told; empty over gRPC
   * @param error null when it did what it should
   */
  public static void answered(
      Caller caller, Message request, String requestId, @Nullable TernException error) {
    AuditedCall call = AuditedCall.of(request);
    if (call.isChange() || DATA.isInfoEnabled()) {
      String result = error == null ? "done" : error.code().shape();
      LOG.info(
          "operation={} target={} caller={} result={}",
          call.operation(),
          target(request),
          inLine(caller.senderId()),
          result,
          new AuditRecord(call, caller, request, requestId, error));
    }
  }

  /** The same for the console, which asks for figures and settings every few seconds. */
  public static void answeredUnlessPolled(
      Caller caller, Message request, @Nullable TernException error) {
    if (!AuditedCall.of(request).isReadOnly()) {
      answered(caller, request, "", error);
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
        inLine(caller.senderId()));
  }

  /** Which messages a call has moved or deleted; its own line says only that it was answered. */
  public static void takenOut(Caller caller, TakeOutRequest request, List<Long> numbers) {
    LOG.info(
        "messages taken out queue={} part={} numbers={} to={} caller={}",
        inLine(request.getQueueUrl()),
        request.getPart(),
        numbers.stream().map(String::valueOf).collect(Collectors.joining(",")),
        inLine(request.getTo()),
        inLine(caller.senderId()));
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
        new AuditRecord(AuditedCall.of(request), caller, request, "", null));
  }

  /**
   * In the words of the caller. A call about the whole cluster or account has the names of what it
   * sets instead, without the values: some are secret.
   */
  static String target(Message request) {
    Optional<Needs.Right> right =
        AuditedCall.of(request).right(request).filter(first -> !first.of().isEmpty());
    if (right.isPresent()) {
      return inLine(right.get().named(request));
    }
    for (String name : TARGETS) {
      FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
      if (field != null) {
        return inLine(String.valueOf(request.getField(field)));
      }
    }
    return request.getAllFields().keySet().stream()
        .map(FieldDescriptor::getName)
        .collect(Collectors.joining(","));
  }

  /** Also calls that were refused are told: nobody may write lines of his own here. */
  static String inLine(String text) {
    return text.substring(0, Math.min(text.length(), Limits.AUDITED_CHARACTERS))
        .replaceAll("\\p{Cntrl}", "?");
  }
}
