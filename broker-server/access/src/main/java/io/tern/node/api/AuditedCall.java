package io.tern.node.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.tern.proto.wire.WireProto;
import io.tern.protocols.Needs;
import io.tern.protocols.Operation;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * What the audit log knows of an operation, from its description.
 *
 * @param resourcePrefix what stands before the name of a resource in its ARN
 * @param isData whether it is the daily work with single messages
 * @param isReadOnly whether it only looks
 */
record AuditedCall(
    String service,
    String operation,
    Needs needs,
    String resourcePrefix,
    boolean isData,
    boolean isReadOnly) {
  private static final Pattern DATA =
      Pattern.compile("sqs:(Send|Receive|Delete|Change)Message\\w*|sns:Publish");

  /** An operation of another name is taken for one that changes something. */
  private static final Pattern LOOKS =
      Pattern.compile("\\w+:(Get(?!SessionToken)|List|Describe|Check|Review|Query|Scan)\\w*");

  /** Remembers what follows from a descriptor: one entry for each operation that was called. */
  private static final Map<Descriptor, AuditedCall> BY_REQUEST = new ConcurrentHashMap<>();

  /** The operation that takes such requests, of any service. */
  static AuditedCall of(Message request) {
    Descriptor type = request.getDescriptorForType();
    AuditedCall known = BY_REQUEST.get(type);
    return known != null
        ? known
        : BY_REQUEST.computeIfAbsent(type, _ -> described(Operation.methodOf(type)));
  }

  private static AuditedCall described(MethodDescriptor method) {
    Needs needs = Needs.of(method);
    String action =
        needs.rights().isEmpty()
            ? method.getService().getName().toLowerCase(Locale.ROOT) + ":" + method.getName()
            : needs.rights().getFirst().action();
    return new AuditedCall(
        action.substring(0, action.indexOf(':')),
        method.getName(),
        needs,
        method.getService().getOptions().getExtension(WireProto.service).getResourcePrefix(),
        // It needs the rights of a consumer, but is somebody's act.
        (DATA.matcher(action).matches() && !method.getName().equals("TakeOut"))
            || method.getOptions().getExtension(WireProto.operation).getDataEvent(),
        LOOKS.matcher(action).matches());
  }

  boolean isChange() {
    return !isData && !isReadOnly;
  }

  /** IAM's operations are all logged, also those that only read. */
  boolean isOfIam() {
    return service.equals("iam");
  }

  /** The first right that the request needs, which says what it is about. */
  Optional<Needs.Right> right(Message request) {
    return needs.rights().stream().filter(right -> right.isNeeded(request)).findFirst();
  }
}
