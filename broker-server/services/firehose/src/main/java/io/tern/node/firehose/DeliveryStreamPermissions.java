package io.tern.node.firehose;

import com.google.protobuf.Message;
import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.Permission;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.proto.deliverystreams.DeliveryStreamDefinition;
import io.tern.proto.firehose.Processor;
import io.tern.proto.firehose.ProcessorParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what a delivery stream needs permissions for, apart from the objects that it writes. */
final class DeliveryStreamPermissions {
  static final String READ = "kinesis:GetRecords";

  private DeliveryStreamPermissions() {}

  /**
   * @param before the revision that an update replaces. Keeping its functions needs no Allow.
   */
  static ConnectorNeeds of(DeliveryStream stream, @Nullable DeliveryStream before) {
    DeliveryStreamDefinition definition = stream.definition();
    List<Permission> needed = new ArrayList<>();
    stream
        .sourceArn()
        .ifPresent(
            arn -> needed.add(Permission.of(READ, arn).under(definition.getSource().getRoleArn())));
    List<Permission> kept = before == null ? List.of() : functions(before);
    functions(stream).forEach(each -> needed.add(kept.contains(each) ? each.implied() : each));
    List<String> roles =
        Stream.concat(needed.stream().map(Permission::role), roles(stream.destination()))
            .distinct()
            .toList();
    return new ConnectorNeeds(stream.name().arn(), definition.getGrant(), roles, needed);
  }

  private static List<Permission> functions(DeliveryStream stream) {
    return stream
        .processors()
        .filter(processor -> processor.getType().equals("Lambda"))
        .flatMap(processor -> {
          String role = values(processor, "RoleArn").findFirst().orElse("");
          return values(processor, "LambdaArn")
              .map(function -> Permission.of(Permission.INVOKE, function).under(role));
        })
        .toList();
  }

  private static Stream<String> values(Processor processor, String name) {
    return processor.getParametersList().stream()
        .filter(parameter -> parameter.getParameterName().equals(name))
        .map(ProcessorParameter::getParameterValue);
  }

  private static Stream<String> roles(Message configuration) {
    return configuration.getAllFields().entrySet().stream()
        .flatMap(field ->
            switch (field.getValue()) {
              case Message nested -> roles(nested);
              case String role when field.getKey().getName().equals("role_arn") -> Stream.of(role);
              default -> Stream.empty();
            });
  }
}
