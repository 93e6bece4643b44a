package io.tern.definitions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes exported policies refer to the cluster's account and region. Unchanged, they would match no
 * resource there, so that they would neither allow nor deny anything.
 */
final class Relocation {
  private static final Set<String> POLICIES =
      Set.of(Attributes.POLICY, Attributes.REDRIVE_POLICY, "RedriveAllowPolicy");

  private final Account from;
  private final Account to;

  /** The start of a queue's or topic's ARN, or else the account as a whole value or in any ARN. */
  private final Pattern reference;

  Relocation(Account from, Account to) {
    this.from = from;
    this.to = to;
    this.reference =
        Pattern.compile(
            "arn:aws[a-z-]*:(sqs|sns):%s:%s:|(?<=[\":])%2$s(?=:|(?<=\"%2$s)\")"
                .formatted(Pattern.quote(from.region()), Pattern.quote(from.id())));
  }

  Plan apply(Plan plan) {
    if (from.equals(to)) {
      return plan;
    }
    String note =
        "policies now refer to the cluster's account %s and region %s, instead of %s and %s"
            .formatted(to.id(), to.region(), from.id(), from.region());
    return new Plan(
            plan.format(),
            plan.queues().stream()
                .map(each ->
                    new Plan.Queue(
                        each.name(), moved(each.attributes()), each.deadLetters(), each.tags()))
                .toList(),
            plan.topics().stream()
                .map(each -> new Plan.Topic(each.name(), moved(each.attributes()), each.tags()))
                .toList(),
            plan.subscriptions().stream()
                .map(each ->
                    new Plan.Subscription(
                        each.topic(),
                        each.queue(),
                        each.protocol(),
                        each.endpoint(),
                        moved(each.attributes())))
                .toList(),
            plan.streams(),
            plan.deliveryStreams(),
            plan.mappings(),
            plan.webhooks(),
            plan.notes(),
            plan.lostDenies(),
            plan.places())
        .withNotes(List.of(note));
  }

  private Map<String, String> moved(Map<String, String> attributes) {
    Map<String, String> moved = new LinkedHashMap<>(attributes);
    moved.replaceAll((name, value) -> POLICIES.contains(name) ? moved(value) : value);
    return moved;
  }

  private String moved(String policy) {
    return reference
        .matcher(policy)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) == null ? to.id() : to.arn(found.group(1), "")));
  }
}
