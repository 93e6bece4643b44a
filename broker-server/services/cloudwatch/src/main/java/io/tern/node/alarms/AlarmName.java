package io.tern.node.alarms;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.node.targets.Members;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.Optional;

/** Names an alarm. */
public record AlarmName(String region, String account, String name) implements DefinitionName {
  public static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::CloudWatch::Alarm",
          "alarm",
          "cloudwatch",
          "alarm:",
          "cloudwatch:DescribeAlarms",
          "cloudwatch:DescribeAlarms");

  static final String KEY_PREFIX = "alarm/";

  /** The alarms that a request names, by name or by ARN. */
  public static List<AlarmName> of(Caller caller, Message request) {
    String arn = Members.text(request, "resource_arn");
    if (!arn.isEmpty()) {
      return List.of(
          ofArn(arn).orElseThrow(() -> Replies.invalid(arn + " is not the ARN of an alarm.")));
    }
    FieldDescriptor list = request.getDescriptorForType().findFieldByName("alarm_names");
    List<?> names =
        list == null
            ? List.of(Members.text(request, "alarm_name"))
            : (List<?>) request.getField(list);
    return names.stream()
        .map(String.class::cast)
        .filter(each -> !each.isEmpty())
        .distinct()
        .map(each -> new AlarmName(caller.region(), caller.account(), each))
        .toList();
  }

  public static Optional<AlarmName> ofArn(String text) {
    return TYPE.parse(text, (arn, name) -> new AlarmName(arn.region(), arn.account(), name))
        .filter(name -> name.arn().equals(text));
  }

  @Override
  public String arn() {
    return TYPE.arn(region, account, name);
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(
        MetricMachine.STORAGE.number(), region, account, KEY_PREFIX + name);
  }

  @Override
  public TernException notFound() {
    return CloudWatchError.NO_RESOURCE.with("The alarm " + name + " does not exist.");
  }

  @Override
  public TernException alreadyExists() {
    return CloudWatchError.VALIDATION.with("The alarm " + name + " already exists.");
  }
}
