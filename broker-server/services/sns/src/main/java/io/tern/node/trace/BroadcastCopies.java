package io.tern.node.trace;

import io.tern.node.sns.ListViews;
import io.tern.proto.console.BroadcastFigures;
import io.tern.proto.peer.BroadcastReading;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.SearchCursor;
import io.tern.proto.trace.TraceState;
import io.tern.proto.trace.TracedCopy;
import io.tern.state.Arn;
import io.tern.state.catalogue.SubscriptionDefinition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Describes a published message as one copy for each subscriber list, for {@link TraceCall}. */
final class BroadcastCopies {
  private final TraceScope scope;
  private final Map<Long, BroadcastReading> readings = new HashMap<>();
  private final Map<Long, Long> retries = new HashMap<>();
  private final Map<Long, MessageEvent> publishes = new HashMap<>();
  private final List<SubscriptionDefinition> lists;

  BroadcastCopies(TraceScope scope, Collection<SearchCursor> cursors, List<MessageEvent> events) {
    this.scope = scope;
    for (SearchCursor cursor : cursors) {
      readings.putAll(cursor.getBroadcastsMap());
      retries.putAll(cursor.getRetriesMap());
    }
    events.stream()
        .filter(each -> each.getState() == TraceState.PUBLISHED)
        .forEach(each -> publishes.put(each.getOrigin().getSubscription(), each));
    lists =
        Stream.of(readings.keySet(), retries.keySet(), publishes.keySet())
            .flatMap(Set::stream)
            .distinct()
            .sorted()
            .flatMap(number -> scope.list(number).stream())
            .toList();
  }

  /** Empty if the message was found in no list. */
  String topicArn() {
    return lists.stream().findFirst().flatMap(scope::topic).map(Arn::of).orElse("");
  }

  List<TracedCopy> copies(String id) {
    return lists.stream().map(list -> copy(list).setMessageId(id).build()).toList();
  }

  private TracedCopy.Builder copy(SubscriptionDefinition list) {
    long number = list.subscription().number();
    TracedCopy.Builder copy = TracedCopy.newBuilder().setLocation(ListViews.name(list));
    MessageEvent publish = publishes.get(number);
    if (publish != null) {
      copy.addEventsBuilder()
          .setState(TraceState.PUBLISHED)
          .setMillis(publish.getMillis())
          .setLocation(topicArn());
    }
    BroadcastReading reading = readings.get(number);
    if (reading == null) {
      copy.setReason("not among the running or recent broadcasts");
    } else {
      BroadcastFigures figures = ListViews.figures(list, reading);
      copy.setBroadcast(figures).setState(state(figures)).setReason(progress(figures));
    }
    long retrying = retries.getOrDefault(number, 0L);
    return retrying == 0
        ? copy
        : copy.setState(TraceState.WAITING)
            .setReason(copy.getReason() + "; " + count(retrying, "still being retried"));
  }

  private static TraceState state(BroadcastFigures figures) {
    if (!figures.getFinished()) {
      return TraceState.WAITING;
    }
    if (figures.getDelivered() > 0) {
      return TraceState.DELIVERED;
    }
    return figures.getFailed() > 0 && figures.getRetried() == 0
        ? TraceState.FAILED
        : TraceState.UNKNOWN;
  }

  private static String progress(BroadcastFigures figures) {
    StringJoiner text =
        new StringJoiner(", ")
            .add(count(figures.getDelivered(), "delivered"))
            .add(count(figures.getWaiting(), "waiting"))
            .add(count(figures.getFailed(), "failed"));
    if (figures.getRetried() > 0) {
      text.add(count(figures.getRetried(), "retried separately"));
    }
    if (figures.getFiltered() > 0) {
      text.add(count(figures.getFiltered(), "filtered out"));
    }
    return text + (figures.getPaused() ? "; paused because the gateway is failing" : "");
  }

  private static String count(long subscribers, String outcome) {
    return String.format(Locale.ROOT, "%,d %s", subscribers, outcome);
  }
}
