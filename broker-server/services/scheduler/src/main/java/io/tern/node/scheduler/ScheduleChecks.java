package io.tern.node.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.RandomIds;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.Members;
import io.tern.node.targets.RawJson;
import io.tern.node.targets.TargetAccess;
import io.tern.node.targets.TargetKind;
import io.tern.node.targets.TargetRequests;
import io.tern.node.timers.Recurrence;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.scheduler.FlexibleTimeWindow;
import io.tern.proto.scheduler.GetScheduleResult;
import io.tern.proto.scheduler.RetryPolicy;
import io.tern.proto.scheduler.Target;
import io.tern.proto.sns.PublishRequest;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.timers.Route;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.support.rpc.SameFields;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneRulesProvider;
import java.util.Set;

/** Checks a request that creates or updates a schedule, and turns it into what is stored. */
record ScheduleChecks(NodeContext node, RequestAuthorizer authorizer) {
  private static final String UNIVERSAL = ":scheduler:::aws-sdk:";
  private static final long LAST_MILLIS = Instant.parse("9999-12-31T23:59:59Z").toEpochMilli();

  /**
   * IANA's names that the JDK does not list. Its other abbreviations mislead: BST is Bangladesh.
   */
  private static final Set<String> SHORT_ZONES = Set.of("EST", "MST", "HST", "GMT+0", "GMT-0");

  /** The settings with their defaults. */
  static GetScheduleResult settings(GroupName group, Message request) {
    GetScheduleResult.Builder settings =
        SameFields.copy(
            request,
            GetScheduleResult.newBuilder()
                .setGroupName(group.name())
                .setState("ENABLED")
                .setScheduleExpressionTimezone("UTC")
                .setActionAfterCompletion("NONE"));
    settings.setArn(group.scheduleArn(settings.getName()));
    RetryPolicy given = settings.getTarget().getRetryPolicy();
    settings
        .getTargetBuilder()
        .setRetryPolicy(
            RetryPolicy.newBuilder()
                .setMaximumEventAgeInSeconds(TimerLimits.AGE_SECONDS)
                .setMaximumRetryAttempts(TimerLimits.RETRIES)
                .mergeFrom(given));
    String expression = settings.getScheduleExpression();
    require(
        Recurrence.parse(expression, zone(settings.getScheduleExpressionTimezone())).isPresent(),
        "Invalid Schedule Expression " + expression + ".");
    FlexibleTimeWindow window = settings.getFlexibleTimeWindow();
    require(
        window.getMode().equals("FLEXIBLE") == window.hasMaximumWindowInMinutes(),
        window.hasMaximumWindowInMinutes()
            ? "MaximumWindowInMinutes must not be provided when FlexibleTimeWindowMode is OFF."
            : "MaximumWindowInMinutes must be provided when FlexibleTimeWindowMode is FLEXIBLE.");
    require(
        Math.max(settings.getStartDate(), settings.getEndDate()) <= LAST_MILLIS,
        "The StartDate and the EndDate must be before the year 10000.");
    require(
        !settings.hasStartDate()
            || !settings.hasEndDate()
            || settings.getStartDate() < settings.getEndDate(),
        "The StartDate you specify must come before the EndDate.");
    return settings.build();
  }

  /** Earlier releases took every zone that the JDK knows. */
  private static ZoneId zone(String name) {
    try {
      return ZoneId.of(name, ZoneId.SHORT_IDS);
    } catch (DateTimeException unknown) {
      throw invalidZone(name);
    }
  }

  static boolean isIanaZone(String name) {
    return ZoneRulesProvider.getAvailableZoneIds().contains(name) || SHORT_ZONES.contains(name);
  }

  static TernException invalidZone(String name) {
    return SchedulerError.VALIDATION.with("Invalid timezone " + name + ".");
  }

  /** The mirror must be up to date. */
  Route route(Caller caller, GroupName group, GetScheduleResult settings, Message request) {
    Target target = settings.getTarget();
    Members.requireSupported(target);
    String input = Schedule.input(settings, 0, RandomIds.next().toString());
    require(
        input.getBytes(UTF_8).length <= SchedulerLimits.INPUT_BYTES,
        "The Input must not be larger than 256 KB.");
    input = input.replace(Schedule.ATTEMPT, "1");
    Route.Builder route =
        Route.newBuilder()
            .setSourceArn(group.arn())
            .setUniversal(target.getArn().contains(UNIVERSAL))
            .setMaxRetries(target.getRetryPolicy().getMaximumRetryAttempts())
            .setMaxAgeSeconds(target.getRetryPolicy().getMaximumEventAgeInSeconds());
    route
        .getTargetBuilder()
        .setArn(
            route.getUniversal() ? universalArn(caller, target.getArn(), input) : target.getArn())
        .setRoleArn(target.getRoleArn());
    if (!route.getUniversal()) {
      addParameters(target, input, route);
    }
    if (target.getDeadLetterConfig().hasArn()) {
      route
          .getDeadLettersBuilder()
          .setArn(target.getDeadLetterConfig().getArn())
          .setRoleArn(target.getRoleArn());
    }
    try {
      return new TargetAccess(node)
          .grant(caller, authorizer, request, route, SchedulerError.VALIDATION);
    } catch (TernException refusal) {
      // Terraform retries on this text.
      throw refusal.code() == SchedulerError.VALIDATION
          ? SchedulerError.VALIDATION.with(
              "The execution role you provide must allow AWS EventBridge Scheduler to assume the role.")
          : refusal;
    }
  }

  private static void addParameters(Target target, String input, Route.Builder route) {
    switch (TargetKind.check(target.getArn())) {
      case QUEUE -> {
        route.setKey(target.getSqsParameters().getMessageGroupId());
        require(
            !Arn.isFifo(target.getArn()) || !route.getKey().isEmpty(),
            "SqsParameters with a MessageGroupId must be specified for a FIFO queue.");
      }
      case TOPIC ->
          require(
              !Arn.isFifo(target.getArn()),
              "A FIFO topic needs the target arn:aws"
                  + UNIVERSAL
                  + "sns:publish, which can set a MessageGroupId.");
      case STREAM -> {
        require(target.hasKinesisParameters(), "KinesisParameters must be specified for a stream.");
        route.setKey(target.getKinesisParameters().getPartitionKey());
      }
      case DELIVERY_STREAM -> {}
      case FUNCTION ->
          require(
              !target.hasInput() || RawJson.count(input) == 1,
              "The Input for a function must be valid JSON.");
      case BUS -> {
        require(
            target.hasEventBridgeParameters(),
            "EventBridgeParameters must be specified for an event bus.");
        require(
            !target.hasInput() || RawJson.isObject(input),
            "The Input for an event bus must be a JSON object.");
        route
            .setEventSource(target.getEventBridgeParameters().getSource())
            .setDetailType(target.getEventBridgeParameters().getDetailType());
      }
    }
  }

  /** The queue or topic that the request in the input names. */
  private String universalArn(Caller caller, String arn, String input) {
    String call = arn.substring(arn.indexOf(UNIVERSAL) + UNIVERSAL.length());
    boolean isSend = call.equals("sqs:sendMessage");
    require(
        isSend || call.equals("sns:publish"),
        "Tern does not support the universal target "
            + call
            + ". It has sqs:sendMessage and sns:publish.");
    try {
      if (isSend) {
        SendMessageRequest send = TargetRequests.parseSend(input);
        Replies.require(send.getMessageBody(), "MessageBody");
        return Arn.of(caller.region(), node.directory().named(caller, send.getQueueUrl()));
      }
      PublishRequest publish = TargetRequests.parsePublish(input);
      Replies.require(publish.getMessage(), "Message");
      require(
          publish.hasTopicArn() || publish.hasTargetArn() || publish.hasPhoneNumber(),
          "The request must contain a TopicArn, a TargetArn or a PhoneNumber.");
      if (!publish.hasTopicArn() && !publish.hasTargetArn()) {
        return Arn.of(
            "sns", caller.region(), caller.account(), Arn.PHONE + publish.getPhoneNumber());
      }
      String target = publish.hasTopicArn() ? publish.getTopicArn() : publish.getTargetArn();
      require(
          TargetKind.of(target) == TargetKind.TOPIC && !target.contains(":" + Arn.PHONE),
          target + " is not the ARN of a topic or an endpoint.");
      return Arn.topic(target).map(Arn::of).orElse(target);
    } catch (TernException invalid) {
      throw SchedulerError.VALIDATION.with(
          "Invalid RequestJson provided. Reason: " + invalid.getMessage());
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw SchedulerError.VALIDATION.with(message);
    }
  }
}
