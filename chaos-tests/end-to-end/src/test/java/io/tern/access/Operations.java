package io.tern.access;

import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.cloudwatch.CloudWatchGrpc;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.ConsoleSessionGrpc;
import io.tern.proto.dynamodb.DynamoDbGrpc;
import io.tern.proto.events.EventsGrpc;
import io.tern.proto.firehose.FirehoseGrpc;
import io.tern.proto.iam.IamGrpc;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.lambda.LambdaGrpc;
import io.tern.proto.links.LinksGrpc;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.scheduler.SchedulerGrpc;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sqs.SqsGrpc;
import io.tern.proto.sts.StsGrpc;
import io.tern.proto.trace.TraceGrpc;
import io.tern.proto.webhooks.WebhooksGrpc;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The operations of all services, named as in doors.txt. */
final class Operations {
  static final List<ServiceDescriptor> SERVICES =
      List.of(
          AccessGrpc.getServiceDescriptor(),
          CloudWatchGrpc.getServiceDescriptor(),
          ClusterGrpc.getServiceDescriptor(),
          ConsoleGrpc.getServiceDescriptor(),
          ConsoleSessionGrpc.getServiceDescriptor(),
          DynamoDbGrpc.getServiceDescriptor(),
          EventsGrpc.getServiceDescriptor(),
          FirehoseGrpc.getServiceDescriptor(),
          IamGrpc.getServiceDescriptor(),
          KinesisGrpc.getServiceDescriptor(),
          LambdaGrpc.getServiceDescriptor(),
          LinksGrpc.getServiceDescriptor(),
          MessagingGrpc.getServiceDescriptor(),
          SchedulerGrpc.getServiceDescriptor(),
          SnsGrpc.getServiceDescriptor(),
          SqsGrpc.getServiceDescriptor(),
          StsGrpc.getServiceDescriptor(),
          TraceGrpc.getServiceDescriptor(),
          WebhooksGrpc.getServiceDescriptor());

  private static final Map<String, MethodDescriptor<?, ?>> METHODS =
      SERVICES.stream()
          .flatMap(service -> service.getMethods().stream())
          .collect(Collectors.toUnmodifiableMap(Operations::name, method -> method));

  private static final WireCodec CODEC =
      new WireCodec(List.of(ServiceWire.sqs(), ServiceWire.sns(), ServiceWire.sts()));

  private Operations() {}

  private static String name(MethodDescriptor<?, ?> method) {
    String service = String.valueOf(method.getServiceName()).replaceFirst(".*\\.(Console\\B)?", "");
    return service.toLowerCase(Locale.ROOT) + " " + method.getBareMethodName();
  }

  static Set<String> names() {
    return METHODS.keySet();
  }

  static MethodDescriptor<?, ?> method(String operation) {
    return Objects.requireNonNull(METHODS.get(operation), operation);
  }

  /** Whether its requests are written as parameters of AWS Query. */
  static boolean isOfQuery(String operation) {
    return operation.matches("(s[qnt]s|iam) .*");
  }

  static boolean isJson(String request) {
    return request.startsWith("{\"");
  }

  /** Calls it in the protocol in which its request is written. */
  static Told call(Visitor who, String operation, String request) {
    if (isJson(request)) {
      return who.callTable(String.valueOf(method(operation).getBareMethodName()), request);
    }
    return isOfQuery(operation)
        ? who.call(operation, parameters(request))
        : who.grpc(method(operation), request.split(" ; ", -1));
  }

  static String[] parameters(String request) {
    return request.isEmpty() ? new String[0] : request.split(" ", -1);
  }

  /** A request of AWS Query in Protobuf's text format. */
  static String asText(String operation, String... parameters) {
    String form = Visitor.form(operation, parameters);
    return CODEC
        .decode(new WireRequest("GET", "/", form, _ -> null, new byte[0]))
        .request()
        .toString();
  }
}
