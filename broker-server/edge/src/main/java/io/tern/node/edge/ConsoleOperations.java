package io.tern.node.edge;

import io.tern.node.config.ConsoleMode;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.cloudwatch.CloudWatchGrpc;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.console.ConsoleSessionGrpc;
import io.tern.proto.events.EventsGrpc;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.links.LinksGrpc;
import io.tern.proto.scheduler.SchedulerGrpc;
import io.tern.proto.trace.TraceGrpc;
import io.tern.proto.webhooks.WebhooksGrpc;
import io.tern.protocols.Needs;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operations that the console's page may call, each with the least mode that has it. What is
 * not listed does not exist there: above all ReceiveMessage, for the console takes nothing.
 */
final class ConsoleOperations {
  private static final Map<ConsoleMode, String> NAMES =
      Map.of(
          ConsoleMode.METRICS,
              """
                      GetSession SignIn SignOut May GetOverview GetClusterMap DescribeCluster ListQueueFigures
                      GetSeries ListTopicFigures ListSubscriptionFigures GetTopology ListQueues GetQueueUrl
                      GetQueueAttributes ListDeadLetterSourceQueues ListMessageMoveTasks ListTopics
                      ListStreamStats GetStreamStats GetStreamLag ListStreamConsumers
                      ListDeliveryStreamStats ListMappingStats ListWebhooks ListResources
                  ListRoutes ListOccurrences DescribeRule DescribeAlarms GetMetricData ListMoves ListDeletedQueues
              ListAccounts
              """,
          ConsoleMode.READ_ONLY,
              """
                          BrowseMessages TestPublish ListQueueTags GetTopicAttributes GetSubscriptionAttributes
                          ListSubscriptions ListSubscriptionsByTopic ListTagsForResource
                          DescribeAccess CheckAccess ListDeniedRequests
                          GetShardIterator GetRecords ListTagsForStream
                      ListLinks ListRemotes TraceMessage ListRecordings ExplainEvent
                  ListPlatformApplications FindEndpoint
              GetSchedule DescribeEventBus ListTargetsByRule DescribeAlarmHistory SearchArchive ListAuditEvents
              """,
          ConsoleMode.READ_WRITE,
              """
                          CreateQueue SetQueueAttributes TagQueue UntagQueue PurgeQueue DeleteQueue SendMessage
                          SendMessageBatch TakeOut StartMessageMoveTask CancelMessageMoveTask CreateTopic
                          SetTopicAttributes TagResource UntagResource DeleteTopic Publish PublishBatch Subscribe
                          SetSubscriptionAttributes Unsubscribe DrainNode RemoveNode AddNode AddPartitions
                          ChangeSettings CreateStream DeleteStream PutRecord UpdateShardCount SplitShard
                          IncreaseStreamRetentionPeriod DecreaseStreamRetentionPeriod
                      UpdateLink TestPush SetEndpointAttributes
                  RecordQueue RecordTopic
              CreateSchedule UpdateSchedule DeleteSchedule CreateScheduleGroup DeleteScheduleGroup
              CreateEventBus UpdateEventBus DeleteEventBus PutEvents
              PutRule EnableRule DisableRule DeleteRule PutTargets RemoveTargets
              PutMetricAlarm EnableAlarmActions DisableAlarmActions DeleteAlarms
              MoveMatches PauseQueue PauseSubscription UndeleteQueue EraseQueue DeleteArchivedMessage
              """);

  private static final List<Offered> ALL = all();

  /** An operation, and the least mode that has it. */
  record Offered(Operation operation, ConsoleMode mode) {}

  private ConsoleOperations() {}

  /** By its name, or by its key as {@code sns.Publish}. */
  static Optional<Offered> named(String name) {
    return ALL.stream()
        .filter(each -> each.operation().name().equals(name) || each.operation().key().equals(name))
        .findFirst();
  }

  /** The actions of policies that the operations of a mode need. */
  static Set<String> actions(ConsoleMode mode) {
    return ALL.stream()
        .filter(each -> mode.includes(each.mode()))
        .flatMap(each -> each.operation().needs().rights().stream())
        .map(Needs.Right::action)
        .collect(Collectors.toSet());
  }

  private static List<Offered> all() {
    List<Operation> known =
        Stream.of(
                OperationTable.of(ConsoleSessionGrpc.getServiceDescriptor()),
                OperationTable.console(),
                OperationTable.of(ClusterGrpc.getServiceDescriptor()),
                OperationTable.of(AccessGrpc.getServiceDescriptor()),
                OperationTable.of(LinksGrpc.getServiceDescriptor()),
                OperationTable.of(TraceGrpc.getServiceDescriptor()),
                OperationTable.sqs(),
                OperationTable.sns(),
                OperationTable.of(KinesisGrpc.getServiceDescriptor()),
                OperationTable.of(SchedulerGrpc.getServiceDescriptor()),
                OperationTable.of(EventsGrpc.getServiceDescriptor()),
                OperationTable.of(CloudWatchGrpc.getServiceDescriptor()),
                OperationTable.of(WebhooksGrpc.getServiceDescriptor()))
            .flatMap(table -> table.operations().stream())
            .toList();
    List<Offered> all = new ArrayList<>();
    NAMES.forEach((mode, names) -> {
      for (String name : names.strip().split("\\s+", -1)) {
        Operation operation =
            known.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
        all.add(new Offered(operation, mode));
      }
    });
    return List.copyOf(all);
  }
}
