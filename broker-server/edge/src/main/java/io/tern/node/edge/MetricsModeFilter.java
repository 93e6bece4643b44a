package io.tern.node.edge;

import com.google.protobuf.Message;
import io.tern.proto.cloudwatch.DescribeAlarmsResult;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.console.DeliveryStreamStats;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetSeriesResult;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.ListDeliveryStreamStatsResult;
import io.tern.proto.console.ListMappingStatsResult;
import io.tern.proto.console.ListQueueFiguresResult;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.ListRoutesResult;
import io.tern.proto.console.ListSubscriptionFiguresResult;
import io.tern.proto.console.MappingStats;
import io.tern.proto.console.Place;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.SubscriptionFigures;
import io.tern.proto.events.DescribeRuleResult;
import io.tern.proto.scheduler.ListOccurrencesResult;
import io.tern.proto.scheduler.Occurrences;
import io.tern.proto.sqs.GetQueueAttributesResult;
import io.tern.state.Arn;
import io.tern.state.limits.QueueAttributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes out of an answer what the console's mode "metrics" does not show. The path of a web hook is
 * often its secret, mail addresses and phone numbers are people's, and a failure may quote a body.
 */
final class MetricsModeFilter {
  private static final String HIDDEN = "(hidden)";
  private static final Pattern WEB = Pattern.compile("(?i)(https?://)(?:[^/?#]*@)?([^/?#]*)");

  private MetricsModeFilter() {}

  static Message of(Message answer) {
    return switch (answer) {
      case GetQueueAttributesResult queue ->
          queue.toBuilder().removeAttributes(QueueAttributes.POLICY).build();
      case ListSubscriptionFiguresResult list -> subscriptions(list.toBuilder());
      case GetSeriesResult queue -> series(queue.toBuilder());
      case ListQueueFiguresResult list -> queues(list.toBuilder());
      case GetTopologyResult topology -> places(topology.toBuilder());
      case ListDeliveryStreamStatsResult list -> deliveryStreams(list.toBuilder());
      case ListMappingStatsResult list -> mappings(list.toBuilder());
      case ListResourcesResult list -> resources(list.toBuilder());
      case ListRoutesResult list -> routes(list.toBuilder());
      case ListOccurrencesResult list -> schedules(list.toBuilder());
      case GetOverviewResult overview -> problems(overview.toBuilder());
      case DescribeRuleResult rule -> rule.toBuilder().clearDescription().clearRoleArn().build();
      case DescribeAlarmsResult list -> alarms(list.toBuilder());
      default -> answer;
    };
  }

  private static Message series(GetSeriesResult.Builder queue) {
    if (queue.hasQueue()) {
      hide(queue.getQueueBuilder());
    }
    return queue.clearClients().build();
  }

  private static Message queues(ListQueueFiguresResult.Builder list) {
    list.getQueuesBuilderList().forEach(MetricsModeFilter::hide);
    return list.build();
  }

  private static Message subscriptions(ListSubscriptionFiguresResult.Builder list) {
    if (!list.getEndpoint().isEmpty()) {
      // A search would tell whether a hidden address has subscribed.
      return ListSubscriptionFiguresResult.newBuilder().setTopic(list.getTopic()).build();
    }
    list.clearFailures();
    for (SubscriptionFigures.Builder each : list.getSubscriptionsBuilderList()) {
      if (each.getSubscribers() == 0) {
        each.setEndpoint(endpoint(each.getEndpoint()));
      }
      each.clearLastFailureDetail();
    }
    return list.build();
  }

  private static Message places(GetTopologyResult.Builder topology) {
    topology.getPlacesBuilderList().forEach(MetricsModeFilter::hide);
    return topology.build();
  }

  private static Message problems(GetOverviewResult.Builder overview) {
    overview.getProblemsBuilderList().forEach(MetricsModeFilter::hide);
    overview.getCareBuilderList().forEach(MetricsModeFilter::hide);
    return overview.build();
  }

  private static void hide(QueueFigures.Builder queue) {
    queue.getReasonsBuilderList().forEach(CareReason.Builder::clearGroup);
  }

  private static void hide(Place.Builder place) {
    place.setName(
        place.getKind() == Place.Kind.ENDPOINT
            ? endpoint(place.getName())
            : withoutPath(place.getName()));
    if (place.getKind() == Place.Kind.CONNECTOR) {
      place.setNote(withoutQuote(place.getNote()));
    }
  }

  private static void hide(ResourceSummary.Builder each) {
    ResourceSummary whole = each.build();
    each.setName(withoutPath(whole.getName()))
        .setSource(withoutPath(whole.getSource()))
        .setFailureTarget(withoutPath(whole.getFailureTarget()))
        .clearTargets();
    whole.getTargetsList().forEach(target -> each.addTargets(withoutPath(target)));
    whole.getDetailsMap().forEach((label, text) -> each.putDetails(label, withoutPath(text)));
    for (ResourceRoute.Builder route : each.getRoutesBuilderList()) {
      String target = route.getTarget();
      route
          .setSource(withoutPath(route.getSource()))
          .setTarget(
              Arn.topic(whole.getArn()).isPresent() ? endpoint(target) : withoutPath(target));
    }
    if (whole.hasStatus()) {
      each.getStatusBuilder()
          .setLastError(withoutQuote(whole.getStatus().getLastError()))
          .getFailuresBuilderList()
          .forEach(MetricsModeFilter::hide);
    }
  }

  private static void hide(DeliveryFailure.Builder failure) {
    failure.setTarget(withoutPath(failure.getTarget())).setReason(HIDDEN);
  }

  private static Message resources(ListResourcesResult.Builder list) {
    list.getResourcesBuilderList().forEach(MetricsModeFilter::hide);
    return list.build();
  }

  private static Message alarms(DescribeAlarmsResult.Builder list) {
    for (MetricAlarm.Builder each : list.getMetricAlarmsBuilderList()) {
      each.clearAlarmDescription().clearStateReasonData();
    }
    return list.build();
  }

  private static Message routes(ListRoutesResult.Builder list) {
    list.getSendersBuilderList().forEach(MetricsModeFilter::hide);
    return list.build();
  }

  private static Message schedules(ListOccurrencesResult.Builder list) {
    for (Occurrences.Builder each : list.getSchedulesBuilderList()) {
      each.setTargetArn(withoutPath(each.getTargetArn()))
          .getFailuresBuilderList()
          .forEach(MetricsModeFilter::hide);
    }
    return list.build();
  }

  private static Message deliveryStreams(ListDeliveryStreamStatsResult.Builder list) {
    for (DeliveryStreamStats.Builder each : list.getDeliveryStreamsBuilderList()) {
      each.setDestination(withoutPath(each.getDestination()));
      each.setFunctionArn(withoutPath(each.getFunctionArn()));
      if (each.hasReader()) {
        each.getReaderBuilder().setLastError(withoutQuote(each.getReader().getLastError()));
      }
    }
    return list.build();
  }

  private static Message mappings(ListMappingStatsResult.Builder list) {
    for (MappingStats.Builder each : list.getMappingsBuilderList()) {
      each.setFunction(withoutPath(each.getFunction()));
      if (each.hasReader()) {
        each.getReaderBuilder().setLastError(withoutQuote(each.getReader().getLastError()));
      }
    }
    return list.build();
  }

  /** An error names its cause first. It quotes a response only after a colon. */
  private static String withoutQuote(String error) {
    return withoutPath(error.replaceFirst("(?s): .*", ": " + HIDDEN));
  }

  private static String endpoint(String whole) {
    boolean isShown = WEB.matcher(whole).lookingAt() || Arn.queue(whole).isPresent();
    return isShown ? withoutPath(whole) : HIDDEN;
  }

  /** Ends the text after the host of its first URL, or before the number in the ARN of a phone. */
  private static String withoutPath(String whole) {
    String text = whole.replaceFirst("(?s)(?<=:" + Arn.PHONE + ").*", HIDDEN);
    Matcher web = WEB.matcher(text);
    return web.find()
        ? text.substring(0, web.start()) + web.group(1) + web.group(2) + "/" + HIDDEN
        : text;
  }
}
