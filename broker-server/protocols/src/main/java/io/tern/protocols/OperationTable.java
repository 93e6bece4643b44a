package io.tern.protocols;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sqs.SqsGrpc;
import io.tern.proto.sts.StsGrpc;
import io.tern.proto.wire.QueryStyle;
import io.tern.proto.wire.ServiceSpelling;
import io.tern.proto.wire.WireProto;
import io.tern.state.limits.Limits;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All operations of one service, derived from its Protobuf description: nothing is listed by hand.
 * The codecs look operations up here; the endpoints compare their handlers with it.
 */
public final class OperationTable {
  /** What the services are called in credential scopes and in the keys of operations. */
  public static final String SQS = "sqs";

  public static final String SNS = "sns";
  public static final String STS = "sts";

  /** Of the services that only Tern has. */
  public static final String TERN = "tern";

  private final io.grpc.ServiceDescriptor grpc;
  private final ServiceSpelling service;
  private final Map<String, Operation> byAction;
  private final Map<String, Operation> byTarget;

  private OperationTable(
      io.grpc.ServiceDescriptor grpc,
      ServiceSpelling service,
      Map<String, Operation> byAction,
      Map<String, Operation> byTarget) {
    this.grpc = grpc;
    this.service = service;
    this.byAction = Collections.unmodifiableMap(byAction);
    this.byTarget = Collections.unmodifiableMap(byTarget);
  }

  /** The 23 operations of SQS. */
  public static OperationTable sqs() {
    return of(SqsGrpc.getServiceDescriptor());
  }

  /** The 42 operations of SNS. */
  public static OperationTable sns() {
    return of(SnsGrpc.getServiceDescriptor());
  }

  /** Those of STS that SDKs and tools call by themselves. */
  public static OperationTable sts() {
    return of(StsGrpc.getServiceDescriptor());
  }

  /** What people ask who look after queues. */
  public static OperationTable console() {
    return of(ConsoleGrpc.getServiceDescriptor());
  }

  /** Those of any service that a .proto describes. */
  public static OperationTable of(io.grpc.ServiceDescriptor descriptor) {
    Map<String, Operation> byAction = new LinkedHashMap<>();
    Map<String, Operation> byTarget = new LinkedHashMap<>();
    ServiceSpelling service = ServiceSpelling.getDefaultInstance();
    for (MethodDescriptor<?, ?> method : descriptor.getMethods()) {
      var description = protoMethod(method);
      service = spelling(description.getService());
      Operation operation =
          new Operation(
              service,
              description.getName(),
              description.getOptions().getExtension(WireProto.operation),
              Needs.of(description),
              description.isServerStreaming(),
              prototype(method.getRequestMarshaller()),
              prototype(method.getResponseMarshaller()));
      byAction.put(operation.name(), operation);
      byTarget.put(service.getTargetPrefix() + "." + operation.name(), operation);
    }
    return new OperationTable(descriptor, service, byAction, byTarget);
  }

  private static com.google.protobuf.Descriptors.MethodDescriptor protoMethod(
      MethodDescriptor<?, ?> method) {
    if (method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier supplier) {
      return supplier.getMethodDescriptor();
    }
    throw new IllegalArgumentException(
        method.getFullMethodName() + " is not described by a .proto");
  }

  private static ServiceSpelling spelling(ServiceDescriptor service) {
    return service.getOptions().getExtension(WireProto.service);
  }

  private static Message prototype(MethodDescriptor.Marshaller<?> marshaller) {
    if (marshaller instanceof PrototypeMarshaller<?> typed
        && typed.getMessagePrototype() instanceof Message message) {
      return message;
    }
    throw new IllegalArgumentException("A marshaller without a Protobuf prototype");
  }

  /** The same service without the operations that read or write users' data. */
  public OperationTable withoutDataEvents() {
    var rest =
        io.grpc.ServiceDescriptor.newBuilder(grpc.getName())
            .setSchemaDescriptor(grpc.getSchemaDescriptor());
    for (MethodDescriptor<?, ?> method : grpc.getMethods()) {
      if (!protoMethod(method).getOptions().getExtension(WireProto.operation).getDataEvent()) {
        rest.addMethod(method);
      }
    }
    return of(rest.build());
  }

  /** All operations in the order of the service's description. */
  public Collection<Operation> operations() {
    return byAction.values();
  }

  /** Finds the operation of an Action parameter of AWS Query. */
  public @Nullable Operation byAction(String action) {
    return byAction.get(action);
  }

  /** Finds the operation of an X-Amz-Target header of AWS JSON. */
  public @Nullable Operation byTarget(String target) {
    return byTarget.get(target);
  }

  /** The service as gRPC knows it; its methods are called like the operations. */
  public io.grpc.ServiceDescriptor grpc() {
    return grpc;
  }

  /** The namespace of XML answers, for those that belong to no operation. */
  String xmlNamespace() {
    return service.getXmlNamespace();
  }

  /** What credential scopes call the service. */
  public String service() {
    return service.getName();
  }

  /** How long a request may be, over HTTP and over gRPC. */
  public int requestBytes() {
    return Math.max(service.getRequestBytes(), Limits.REQUEST_BYTES);
  }

  /** Whether AWS has an operation of this name that Tern refuses. */
  public boolean isUnsupported(String name) {
    return service.getUnsupportedOperationsList().contains(name);
  }

  /** What stands before the dot in X-Amz-Target; empty when the service has none. */
  public String targetPrefix() {
    return service.getTargetPrefix();
  }

  /** The Version parameter of its AWS Query. */
  String version() {
    return service.getVersion();
  }

  /** Whether its AWS Query is written like that of SNS. */
  boolean isNested() {
    return service.getQueryStyle() == QueryStyle.NESTED;
  }
}
