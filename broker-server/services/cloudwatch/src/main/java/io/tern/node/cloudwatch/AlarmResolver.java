package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.alarms.Alarm;
import io.tern.node.alarms.AlarmName;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.service.Definitions;
import io.tern.node.targets.Members;
import io.tern.proto.cloudwatch.PutMetricAlarmRequest;
import io.tern.protocols.Needs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Finds the alarms of a request. One that names none needs its permission on {@code alarm:*}. */
record AlarmResolver(Definitions<Alarm> alarms) implements ResourceResolver {
  @Override
  public CompletableFuture<Resources> resolve(Needs.Right right, Caller caller, Message request) {
    List<AlarmName> named = AlarmName.of(caller, request);
    List<AlarmName> checked =
        named.isEmpty() ? List.of(new AlarmName(caller.region(), caller.account(), "*")) : named;
    return alarms
        .upToDate(caller.home())
        .thenApply(_ ->
            Resources.of(
                checked.stream()
                    .map(name -> alarms.about(right.action(), name).with(conditionKeys(request)))
                    .toList()));
  }

  private static Map<String, List<String>> conditionKeys(Message request) {
    if (!(request instanceof PutMetricAlarmRequest put)) {
      return Map.of();
    }
    return Map.of(
        "cloudwatch:alarmactions",
        Stream.of(
                put.getAlarmActionsList(),
                put.getOkActionsList(),
                put.getInsufficientDataActionsList())
            .flatMap(List::stream)
            .distinct()
            .toList());
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return AlarmName.ofArn(arn).map(name -> alarms.about(action, name));
  }

  @Override
  public Optional<String> auditedArn(Caller caller, Message request) {
    return Members.text(request, "resource_arn").isEmpty()
        ? AlarmName.of(caller, request).stream().findFirst().map(AlarmName::arn)
        : Optional.empty();
  }
}
