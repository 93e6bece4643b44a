package io.tern.definitions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reduces the file of another server to what Tern can create, with a note for each change. That
 * server starts with the file, so a node must too. These formats have no policies to lose.
 */
final class FeasiblePlan {
  private final Plan plan;
  private final List<String> notes = new ArrayList<>();

  /** The dead-letter queue of each queue so far. */
  private final Map<String, String> targets = new HashMap<>();

  private FeasiblePlan(Plan plan) {
    this.plan = plan;
  }

  static Plan of(Plan plan) {
    return new FeasiblePlan(plan).reduced();
  }

  private Plan reduced() {
    List<Plan.Queue> queues =
        plan.queues().stream()
            .filter(each ->
                keeps(
                    each.title(),
                    PlanChecks.isQueueName(each.name()),
                    "its name is not valid in SQS"))
            .map(this::queue)
            .toList();
    List<Plan.Topic> topics =
        plan.topics().stream()
            .filter(each ->
                keeps(
                    each.title(),
                    PlanChecks.isTopicName(each.name()),
                    "its name is not valid in SNS"))
            .toList();
    List<Plan.Subscription> subscriptions =
        plan.subscriptions().stream()
            .filter(
                each -> keeps(each.title(), hasValidNames(each), "its topic or queue is left out"))
            .toList();
    return new Plan(
            plan.format(),
            queues,
            topics,
            subscriptions,
            plan.streams(),
            plan.setups(),
            plan.notes(),
            plan.lostDenies(),
            plan.places())
        .withNotes(notes);
  }

  private static boolean hasValidNames(Plan.Subscription subscription) {
    return PlanChecks.isTopicName(subscription.topic())
        && (subscription.queue().isEmpty() || PlanChecks.isQueueName(subscription.queue()));
  }

  private Plan.Queue queue(Plan.Queue queue) {
    Map<String, String> attributes = new LinkedHashMap<>(queue.attributes());
    attributes.replaceAll((name, value) -> nearest(name + " of " + queue.title(), name, value));
    return new Plan.Queue(
        queue.name(),
        attributes,
        queue
            .deadLetters()
            .filter(letters -> isPossible(queue.name(), letters.queue()))
            .map(letters -> {
              String count =
                  nearest(
                      "maxReceiveCount of " + queue.title(),
                      PlanChecks.MAX_RECEIVES,
                      Integer.toString(letters.maxReceives()));
              return new Plan.DeadLetters(letters.queue(), Integer.parseInt(count));
            }),
        queue.tags());
  }

  private String nearest(String title, String setting, String value) {
    String nearest = PlanChecks.nearest(setting, value);
    if (!nearest.equals(value)) {
      notes.add(
          "%s%s becomes %s, because SQS does not allow %s"
              .formatted(plan.at(title), title, nearest, value));
    }
    return nearest;
  }

  private boolean isPossible(String source, String target) {
    String last = target;
    while (targets.containsKey(last)) {
      last = targets.get(last);
    }
    String title = Plan.Queue.redriveTitle(source);
    boolean isPossible =
        keeps(
                title,
                PlanChecks.isQueueName(target),
                "the name of its dead-letter queue is not valid in SQS")
            && keeps(
                title,
                source.endsWith(Plan.FIFO) == target.endsWith(Plan.FIFO),
                "the queue and its dead-letter queue \""
                    + target
                    + "\" must both be FIFO queues or neither")
            && keeps(title, !last.equals(source), "its dead letters would come back to it");
    if (isPossible) {
      targets.putIfAbsent(source, target);
    }
    return isPossible;
  }

  private boolean keeps(String title, boolean isPossible, String otherwise) {
    if (!isPossible) {
      notes.add(plan.at(title) + title + " is left out: " + otherwise);
    }
    return isPossible;
  }
}
