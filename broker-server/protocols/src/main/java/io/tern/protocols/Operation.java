package io.tern.protocols;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.tern.proto.wire.OperationSpelling;
import io.tern.proto.wire.QueryStyle;
import io.tern.proto.wire.ServiceSpelling;
import java.util.List;

/**
 * One operation of a service: its name and the types it takes and gives. Made by {@link
 * OperationTable}; handlers are found by its key.
 */
public final class Operation {
  private final ServiceSpelling service;
  private final String name;
  private final String key;
  private final OperationSpelling spelling;
  private final Needs needs;
  private final boolean isStreaming;
  private final Message requestPrototype;
  private final Message responsePrototype;
  private final ShapePlan requestPlan;
  private final ShapePlan responsePlan;

  Operation(
      ServiceSpelling service,
      String name,
      OperationSpelling spelling,
      Needs needs,
      boolean isStreaming,
      Message requestPrototype,
      Message responsePrototype) {
    this.service = service;
    this.name = name;
    this.key = key(service.getName(), name);
    this.spelling = spelling;
    this.needs = needs;
    this.isStreaming = isStreaming;
    this.requestPrototype = requestPrototype;
    this.responsePrototype = responsePrototype;
    this.requestPlan =
        ShapePlan.of(requestPrototype.getDescriptorForType(), service.getQueryStyle());
    this.responsePlan =
        ShapePlan.of(responsePrototype.getDescriptorForType(), service.getQueryStyle());
  }

  /** The name of the action, for example SendMessage; two services may have one of that name. */
  public String name() {
    return name;
  }

  /** What no other operation of any service is called, for example sqs.SendMessage. */
  public String key() {
    return key;
  }

  /** The key of the operation of that name in {@link OperationTable#SQS} or SNS. */
  public static String key(String service, String name) {
    return service + "." + name;
  }

  /**
   * The method that takes requests of this type. The audit log finds an operation this way.
   *
   * @throws IllegalArgumentException unless exactly one method in the type's file takes it
   */
  public static MethodDescriptor methodOf(Descriptor request) {
    List<MethodDescriptor> methods =
        request.getFile().getServices().stream()
            .flatMap(service -> service.getMethods().stream())
            .filter(method -> method.getInputType().equals(request))
            .toList();
    if (methods.size() != 1) {
      throw new IllegalArgumentException(
          request.getFullName()
              + " must be the request of exactly one operation, declared in the same .proto file");
    }
    return methods.getFirst();
  }

  /** What credential scopes call its service. */
  public String service() {
    return service.getName();
  }

  /** What its callers must be allowed. */
  public Needs needs() {
    return needs;
  }

  /** Whether it answers with a stream of responses. */
  public boolean isStreaming() {
    return isStreaming;
  }

  public Message requestPrototype() {
    return requestPrototype;
  }

  public Message responsePrototype() {
    return responsePrototype;
  }

  /** Whether AWS Query offers the operation on the path of a queue. */
  boolean isOnQueuePath() {
    return !spelling.getNotOnQueuePath();
  }

  /** Whether its answer has a result element in AWS Query, or a body in Kinesis. */
  public boolean hasResult() {
    return spelling.getEmptyResult() || !responsePlan.members().isEmpty();
  }

  boolean isNested() {
    return service.getQueryStyle() == QueryStyle.NESTED;
  }

  String xmlNamespace() {
    return service.getXmlNamespace();
  }

  public ShapePlan requestPlan() {
    return requestPlan;
  }

  public ShapePlan responsePlan() {
    return responsePlan;
  }

  @Override
  public String toString() {
    return key();
  }
}
