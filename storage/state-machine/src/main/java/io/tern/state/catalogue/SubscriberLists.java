package io.tern.state.catalogue;

import io.tern.state.QueueId;
import io.tern.state.SubscriptionId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A subscriber list holds a topic's subscriptions of one protocol and platform in rows. In memory,
 * two subscriptions without an owner stand in for it: one has the queue of its broadcasts, and the
 * other that of their retries. The revision of the first is the list's version.
 */
public final class SubscriberLists {
  /** Begins the name of a queue of broadcasts. */
  public static final String QUEUE_PREFIX = "sns/list/";

  private static final Set<String> PROTOCOLS = Set.of("application", "sms", "email", "email-json");
  private static final String SIZE = "Subscribers";
  private static final String FILTERED = "Filtered";

  /** Each stand-in takes a number, and its queue the next. */
  private static final int NUMBERS = 2;

  private SubscriberLists() {}

  public static boolean takes(String protocol) {
    return PROTOCOLS.contains(protocol);
  }

  /** Whether it is either of the stand-ins. */
  public static boolean isList(SubscriptionDefinition subscription) {
    return subscription.owner().isEmpty();
  }

  public static boolean isBroadcasts(SubscriptionDefinition subscription) {
    return isList(subscription) && subscription.attributes().containsKey(SIZE);
  }

  public static boolean isRetries(SubscriptionDefinition subscription) {
    return isList(subscription) && !isBroadcasts(subscription);
  }

  /** The members of a list; 0 for the stand-in of its retries. */
  public static int size(SubscriptionDefinition list) {
    return Integer.parseInt(list.attributes().getOrDefault(SIZE, "0"));
  }

  /** The members that have a filter policy. */
  static int filtered(SubscriptionDefinition list) {
    return Integer.parseInt(list.attributes().getOrDefault(FILTERED, "0"));
  }

  /** Empty unless it is a list of devices. */
  public static String platform(SubscriptionDefinition list) {
    return list.protocol().equals("application") ? list.endpoint().split(" ", -1)[0] : "";
  }

  public static SubscriptionId retriesOf(SubscriptionId broadcasts) {
    return new SubscriptionId(broadcasts.number() + NUMBERS);
  }

  public static SubscriptionId broadcastsOf(SubscriptionId retries) {
    return new SubscriptionId(retries.number() - NUMBERS);
  }

  public static QueueId queueOf(SubscriptionId standIn) {
    return new QueueId(standIn.number() + 1);
  }

  /** The endpoint of the stand-in for a subscriber's list. No caller can subscribe it. */
  public static String nameFor(String protocol, String endpoint) {
    String[] path = endpoint.split("/", -1);
    return (protocol.equals("application") && path.length > 1 ? path[1] : protocol)
        + " subscribers";
  }

  /** The stand-in for the broadcasts of a member's list. */
  static SubscriptionDefinition broadcasts(
      ListMember member, long version, int size, int filtered) {
    return standIn(
        member.list(),
        member.definition(),
        "",
        version,
        Map.of(SIZE, Integer.toString(size), FILTERED, Integer.toString(filtered)));
  }

  static SubscriptionDefinition retries(ListMember member) {
    return standIn(retriesOf(member.list()), member.definition(), " (retries)", 1, Map.of());
  }

  private static SubscriptionDefinition standIn(
      SubscriptionId id,
      SubscriptionDefinition member,
      String suffix,
      long version,
      Map<String, String> attributes) {
    return new SubscriptionDefinition(
        id,
        member.topic(),
        member.protocol(),
        nameFor(member.protocol(), member.endpoint()) + suffix,
        "",
        SubscriptionState.CONFIRMED,
        true,
        true,
        version,
        new TreeMap<>(attributes),
        queueOf(id),
        0);
  }
}
