package io.tern.command.subscription;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.proto.console.ListSubscriptionFiguresRequest;
import io.tern.proto.console.SubscriptionFigures;
import io.tern.proto.sns.Subscription;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the subscribed queues that are not in the cluster, for {@link ListSubscriptions}. */
final class MissingQueues {
  private MissingQueues() {}

  /** Their ARNs, as far as the caller is allowed to know and the cluster's version can tell. */
  static Set<String> among(Session session, List<Subscription> subscriptions) {
    Map<String, Set<String>> queuesByTopic = new LinkedHashMap<>();
    for (Subscription each : subscriptions) {
      if (each.getProtocol().equals("sqs")) {
        queuesByTopic
            .computeIfAbsent(each.getTopicArn(), _ -> new HashSet<>())
            .add(each.getEndpoint());
      }
    }
    Set<String> missing = new HashSet<>();
    for (Map.Entry<String, Set<String>> topic : queuesByTopic.entrySet()) {
      try {
        find(session, topic.getKey(), topic.getValue(), missing);
      } catch (StatusRuntimeException refusal) {
        // The list is right without the marks. Only a topic's own trouble spares the others.
        boolean isOfTopic =
            Failures.isMissing(refusal)
                || refusal.getStatus().getCode() == Status.Code.PERMISSION_DENIED;
        if (!isOfTopic) {
          break;
        }
      }
    }
    return missing;
  }

  private static void find(Session session, String topic, Set<String> unseen, Set<String> missing) {
    var request = ListSubscriptionFiguresRequest.newBuilder().setTopicArn(topic);
    for (int page = 0; !unseen.isEmpty(); page++) {
      List<SubscriptionFigures> figures =
          session
              .console()
              .listSubscriptionFigures(request.setPage(page).build())
              .getSubscriptionsList();
      if (figures.isEmpty()) {
        return;
      }
      for (SubscriptionFigures each : figures) {
        if (unseen.remove(each.getEndpoint()) && each.getQueueGone()) {
          missing.add(each.getEndpoint());
        }
      }
    }
  }
}
