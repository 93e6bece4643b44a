package io.tern.node.lambda;

import static io.tern.node.mappings.LambdaError.require;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.Tags;
import io.tern.node.mappings.LambdaError;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.MappingLimits;
import io.tern.node.outbound.FunctionClient;
import io.tern.proto.lambda.Destination;
import io.tern.proto.lambda.DestinationConfig;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.lambda.FunctionResponseTypes;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of a mapping: their defaults, how a request changes them, and their rules. */
final class MappingSettings {
  private static final int STREAM_BATCH_SIZE = 100;
  private static final int LEAST_RECORD_AGE_SECONDS = 60;
  private static final String REPORT_FAILURES = "ReportBatchItemFailures";

  /** A name must have more than dots, because it becomes a part of a URL's path. */
  private static final Pattern FUNCTION =
      Pattern.compile(
          "(?:arn:(aws[a-z-]*):lambda:([a-z0-9-]+):)?(?:([0-9]{12}):)?(?:function:)?"
              + "((?!\\.+(?::|$))[\\w.-]{1,170}(?::(?:\\$LATEST|[\\w-]{1,128}))?)");

  /** The members of requests that are no settings, and that the operations read themselves. */
  private static final Set<String> OTHER_MEMBERS =
      Set.of("uuid", "function_name", "enabled", "tags");

  private static final Set<String> OF_STREAMS =
      Set.of(
          "parallelization_factor",
          "destination_config",
          "maximum_record_age_in_seconds",
          "maximum_retry_attempts",
          "bisect_batch_on_function_error",
          "starting_position_timestamp");

  private static final Tags TAGS =
      new Tags(
          _ -> LambdaError.INVALID_PARAMETER.with("Tag keys that begin with aws: are reserved."),
          () ->
              LambdaError.INVALID_PARAMETER.with(
                  "Number of tags exceeds resource tag limit of " + Limits.TAGS + "."));

  private MappingSettings() {}

  /** A URL stays as it is; a name or a partial ARN becomes a whole ARN. */
  static String function(Caller caller, String name) {
    if (name.startsWith("http://") || name.startsWith("https://")) {
      return name;
    }
    Matcher parts = FUNCTION.matcher(name);
    if (!parts.matches()) {
      throw new TernException(
          ErrorCode.VALIDATION_EXCEPTION,
          ("1 validation error detected: Value '%s' at 'functionName' failed to satisfy constraint:"
                  + " Member must be the name or ARN of a function, or an HTTP URL")
              .formatted(name));
    }
    String account = parts.group(3) == null ? caller.account() : parts.group(3);
    return parts.group(1) == null
        ? Arn.of("lambda", caller.region(), account, "function:" + parts.group(4))
        : "arn:%s:lambda:%s:%s:function:%s"
            .formatted(parts.group(1), parts.group(2), account, parts.group(4));
  }

  static EventSourceMappingConfiguration.Builder defaults(boolean isQueue) {
    EventSourceMappingConfiguration.Builder settings =
        EventSourceMappingConfiguration.newBuilder()
            .setMaximumBatchingWindowInSeconds(0)
            .setFunctionResponseTypes(FunctionResponseTypes.getDefaultInstance());
    return isQueue
        ? settings.setBatchSize(Limits.BATCH_ENTRIES).setStateTransitionReason("USER_INITIATED")
        : settings
            .setBatchSize(STREAM_BATCH_SIZE)
            .setStateTransitionReason("User action")
            .setParallelizationFactor(1)
            .setMaximumRecordAgeInSeconds(-1)
            .setMaximumRetryAttempts(-1)
            .setBisectBatchOnFunctionError(false)
            .setTumblingWindowInSeconds(0);
  }

  /**
   * Replaces the settings that a request to create or update has, and checks the result.
   *
   * @throws TernException if it is not valid
   */
  static void apply(Message request, EventSourceMappingConfiguration.Builder settings) {
    request
        .getAllFields()
        .forEach((field, value) -> {
          if (!OTHER_MEMBERS.contains(field.getName())) {
            FieldDescriptor setting =
                settings.getDescriptorForType().findFieldByName(field.getName());
            require(setting != null, "Tern does not support " + field.getJsonName() + ".");
            settings.setField(setting, value);
          }
        });
    removeEmptyStructures(settings);
    require(
        settings.getTumblingWindowInSeconds() == 0,
        "Tern does not support TumblingWindowInSeconds.");
    checkResponseTypes(settings.getFunctionResponseTypes().getValuesList());
    require(
        settings.getFilterCriteria().getFiltersCount() <= MappingLimits.FILTERS,
        "A mapping can have at most " + MappingLimits.FILTERS + " filters.");

    if (Arn.queue(settings.getEventSourceArn()).isPresent()) {
      checkQueue(settings);
    } else {
      checkStream(settings);
    }
  }

  private static void removeEmptyStructures(EventSourceMappingConfiguration.Builder settings) {
    settings
        .getAllFields()
        .forEach((field, value) -> {
          if (value instanceof Message structure
              && structure.getSerializedSize() == 0
              && !(structure instanceof FunctionResponseTypes)) {
            settings.clearField(field);
          }
        });
  }

  private static void checkResponseTypes(List<String> types) {
    if (!types.isEmpty() && !types.equals(List.of(REPORT_FAILURES))) {
      throw new TernException(
          ErrorCode.VALIDATION_EXCEPTION,
          ("1 validation error detected: Value '%s' at 'functionResponseTypes' failed to satisfy"
                  + " constraint: Member must satisfy constraint: [Member must satisfy enum value"
                  + " set: [%s]]")
              .formatted(types, REPORT_FAILURES));
    }
  }

  private static void checkQueue(EventSourceMappingConfiguration.Builder settings) {
    require(
        !settings.hasStartingPosition(), "StartingPosition is not valid for SQS event sources.");
    // Tools send these with every kind of source.
    settings.clearTumblingWindowInSeconds();
    if (!settings.getBisectBatchOnFunctionError()) {
      settings.clearBisectBatchOnFunctionError();
    }
    DestinationConfig destinations = settings.getDestinationConfig();
    if (destinations.getOnFailure().getDestination().isEmpty()
        && destinations.getOnSuccess().getDestination().isEmpty()) {
      settings.clearDestinationConfig();
    }
    for (FieldDescriptor field : settings.getAllFields().keySet()) {
      require(!OF_STREAMS.contains(field.getName()), unsupported(field.getJsonName()));
    }
    boolean isLarge = settings.getBatchSize() > Limits.BATCH_ENTRIES;
    boolean hasWindow = settings.getMaximumBatchingWindowInSeconds() > 0;
    if (Arn.isFifo(settings.getEventSourceArn())) {
      require(!isLarge, "BatchSize can be at most 10 for FIFO queues");
      require(!hasWindow, "Batching window is not supported for FIFO queues");
    }
    require(
        !isLarge || hasWindow,
        "Maximum batch window in seconds must be greater than 0 if maximum batch size is greater"
            + " than 10");
    require(
        !settings.hasScalingConfig() || !settings.hasProvisionedPollerConfig(),
        "ScalingConfig and ProvisionedPollerConfig cannot be used together.");
  }

  private static void checkStream(EventSourceMappingConfiguration.Builder settings) {
    require(settings.hasStartingPosition(), missing("startingPosition"));
    if (settings.getStartingPosition().equals("AT_TIMESTAMP")) {
      require(settings.hasStartingPositionTimestamp(), missing("startingPositionTimestamp"));
      require(
          settings.getStartingPositionTimestamp() >= 0,
          "StartingPositionTimestamp must not be negative.");
    } else {
      require(
          !settings.hasStartingPositionTimestamp(),
          "Timestamp only valid with StartingPosition AT_TIMESTAMP");
    }
    require(!settings.hasScalingConfig(), unsupported("ScalingConfig"));
    require(!settings.hasProvisionedPollerConfig(), unsupported("ProvisionedPollerConfig"));
    int age = settings.getMaximumRecordAgeInSeconds();
    require(
        age == -1 || age >= LEAST_RECORD_AGE_SECONDS,
        "MaximumRecordAgeInSeconds must be -1, or between 60 and 604800.");
    DestinationConfig destinations = settings.getDestinationConfig();
    require(
        destinations.getOnSuccess().getDestination().isEmpty(), unsupported("DestinationConfig"));
    Destination onFailure = destinations.getOnFailure();
    settings.setDestinationConfig(DestinationConfig.newBuilder().setOnFailure(onFailure));
  }

  /** Checks all tags that a mapping is to have. */
  static Map<String, String> tags(Map<String, String> present, Message request) {
    Map<String, String> tags = TAGS.after(present, request);
    String timeout = tags.getOrDefault(Mapping.TIMEOUT_TAG, "1");
    if (!timeout.matches("[1-9][0-9]{0,2}")
        || 1_000 * Long.parseLong(timeout) > FunctionClient.MAX_TIMEOUT_MILLIS) {
      throw LambdaError.INVALID_PARAMETER.with(
          "The tag " + Mapping.TIMEOUT_TAG + " must be a number from 1 to 900.");
    }
    return tags;
  }

  private static String unsupported(String parameter) {
    return "Unsupported " + parameter + " parameter for given event source mapping type.";
  }

  private static String missing(String member) {
    return "1 validation error detected: Value null at '%s' failed to satisfy constraint: Member must not be null."
        .formatted(member);
  }
}
