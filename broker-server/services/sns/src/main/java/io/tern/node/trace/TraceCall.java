package io.tern.node.trace;

import com.google.protobuf.InvalidProtocolBufferException;
import io.tern.node.api.Replies;
import io.tern.node.partition.LeaderCall;
import io.tern.node.service.NodeContext;
import io.tern.node.topics.Notifications;
import io.tern.node.topics.PublishEvents;
import io.tern.proto.peer.EventsAnswer;
import io.tern.proto.peer.EventsQuestion;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.SearchCursor;
import io.tern.proto.peer.SearchCursor.Pass;
import io.tern.proto.peer.SearchQuestion;
import io.tern.proto.peer.SearchToken;
import io.tern.proto.trace.TraceMessageRequest;
import io.tern.proto.trace.TraceMessageResult;
import io.tern.proto.trace.TraceState;
import io.tern.proto.trace.TracedCopy;
import io.tern.protocols.MessageSearch;
import io.tern.state.Arn;
import io.tern.state.PartitionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One call of TraceMessage: a step of the search in every partition, then the events of all that it
 * has found. The token holds the whole state of a search. It blocks, so it runs on a virtual
 * thread.
 */
final class TraceCall {
  private final NodeContext node;
  private final TraceScope scope;
  private final String id;
  private final Map<PartitionId, SearchCursor> cursors = new TreeMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  TraceCall(NodeContext node, TraceScope scope, TraceMessageRequest request) {
    this.node = node;
    this.scope = scope;
    this.id =
        MessageSearch.id(request.getMessageId())
            .orElseThrow(() ->
                Replies.invalid(
                    "The message ID must be a UUID, as SendMessage, Publish and PutEvents return it."));
    SearchToken token =
        parse(request.getNextToken())
            .orElseThrow(
                () -> Replies.invalid("NextToken is not from an earlier result of TraceMessage."));
    scope
        .parts()
        .keySet()
        .forEach(each ->
            cursors.put(
                each,
                token.getPartitionsOrDefault(each.number(), SearchCursor.getDefaultInstance())));
  }

  private static Optional<SearchToken> parse(String text) {
    try {
      return text.length() > TraceLimits.TOKEN_CHARACTERS
          ? Optional.empty()
          : Optional.of(SearchToken.parseFrom(Base64.getUrlDecoder().decode(text)))
              .filter(
                  token -> token.getPartitionsMap().values().stream().allMatch(TraceCall::isValid));
    } catch (IllegalArgumentException | InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  private static boolean isValid(SearchCursor cursor) {
    return cursor.getPass() != Pass.UNRECOGNIZED
        && cursor.getPendingList().stream().allMatch(TraceCall::isPendingDelivery)
        && cursor.getAfter() >= 0
        && cursor.getAfter() < Long.MAX_VALUE
        && cursor.getHitsList().stream().allMatch(hit -> hit.getQueue() > 0 && hit.getNumber() > 0);
  }

  private static boolean isPendingDelivery(MessageEvent row) {
    return Copies.isInTimerStore(row)
        && row.getState() == TraceState.WAITING
        && row.getQueue() == 0
        && row.getOrigin().getSubscription() == 0
        && row.getOrigin().getTopicArn().isEmpty();
  }

  TraceMessageResult run(Notifications notifications) {
    cursors.putAll(
        ask(
            TraceTask.SEARCH,
            TraceCall::isRunning,
            (partition, cursor) ->
                SearchQuestion.newBuilder()
                    .setId(id)
                    .addAllQueues(scope.parts().getOrDefault(partition, List.of()))
                    .setCursor(cursor)
                    .build()));
    cursors.replaceAll((_, cursor) -> withVisiblePending(cursor));
    EventsQuestion question =
        EventsQuestion.newBuilder()
            .setId(id)
            .addAllHits(hits().limit(TraceLimits.COPIES + 1L).toList())
            .build();
    Map<PartitionId, EventsAnswer> answers =
        ask(TraceTask.EVENTS, cursor -> cursor.getPass() != Pass.FAILED, (_, _) -> question);
    return result(answers, notifications);
  }

  /** The caller can decode the token. A row that was found again after a retry counts once. */
  private SearchCursor withVisiblePending(SearchCursor cursor) {
    Map<Long, MessageEvent> latest = new TreeMap<>();
    cursor.getPendingList().stream()
        .filter(scope::readsSender)
        .forEach(each -> latest.put(each.getOrigin().getEvent().getDelivery(), each));
    return cursor.toBuilder()
        .clearPending()
        .addAllPending(latest.values())
        .setPendingHidden(
            cursor.getPendingHidden()
                || cursor.getPendingList().stream().anyMatch(scope::isWithheld))
        .build();
  }

  private TraceMessageResult result(
      Map<PartitionId, EventsAnswer> answers, Notifications notifications) {
    List<MessageEvent> events = visible(answers, EventsAnswer::getEventsList);
    List<MessageEvent> present = new ArrayList<>(visible(answers, EventsAnswer::getPresentList));
    cursors.values().forEach(each -> present.addAll(each.getPendingList()));
    BroadcastCopies broadcasts = new BroadcastCopies(scope, cursors.values(), events);
    List<TracedCopy> copies = new ArrayList<>(broadcasts.copies(id));
    copies.addAll(CopyHistory.copies(scope, notifications, events, present));
    List<MessageEvent> all = Stream.concat(present.stream(), events.stream()).toList();
    List<String> topics =
        Stream.concat(
                all.stream().map(each -> each.getOrigin().getTopicArn()),
                Stream.of(broadcasts.topicArn()))
            .filter(arn -> !arn.isEmpty())
            .toList();
    List<String> eventIds =
        all.stream().flatMap(each -> each.getOrigin().getEvent().getIdsList().stream()).toList();
    boolean isEvent = eventIds.contains(id);
    String topic = isEvent || topics.isEmpty() ? "" : topics.getFirst();
    String token = token();
    boolean isFull =
        Math.max(copies.size(), hits().count()) > TraceLimits.COPIES
            || token.length() > TraceLimits.TOKEN_CHARACTERS;
    warnOfSearch(topics, !copies.isEmpty());
    warnOfSenders(answers);
    warnOfRecording(answers, sentMillis(events, present));
    warnIf(
        isFull || answers.values().stream().anyMatch(EventsAnswer::getTruncated),
        "The message has more copies or events than a trace shows.");
    warnOfSubscriptions(events);
    long lookedAt = cursors.values().stream().mapToLong(SearchCursor::getLookedAt).sum();
    return TraceMessageResult.newBuilder()
        .setTopicArn(topic)
        .addAllCopies(copies.stream().limit(TraceLimits.COPIES).toList())
        .addAllWarnings(warnings)
        .setEventId(eventIds.isEmpty() ? "" : eventIds.getFirst())
        .setRecorded(isEvent ? node.config().testMode() : hasArrival(events, topic))
        .setLookedAt(lookedAt)
        .setTotal(
            Math.max(lookedAt, cursors.values().stream().mapToLong(SearchCursor::getTotal).sum()))
        .setNextToken(isFull ? "" : token)
        .build();
  }

  private static boolean hasArrival(List<MessageEvent> events, String topic) {
    return events.stream()
        .anyMatch(each ->
            topic.isEmpty() ? each.getState() == TraceState.ENQUEUED : each.getQueue() == 0);
  }

  private Stream<SearchCursor.Hit> hits() {
    return cursors.values().stream().flatMap(each -> each.getHitsList().stream());
  }

  private static boolean isRunning(SearchCursor cursor) {
    return cursor.getPass() == Pass.NEWEST || cursor.getPass() == Pass.ALL;
  }

  /** Asks the leaders at once. One that fails is not asked again in this search. */
  private <Q, A> Map<PartitionId, A> ask(
      LeaderCall<Q, A> call,
      Predicate<SearchCursor> wanted,
      BiFunction<PartitionId, SearchCursor, Q> question) {
    Map<PartitionId, CompletableFuture<A>> asked = new TreeMap<>();
    cursors.forEach((partition, cursor) -> {
      if (wanted.test(cursor)) {
        asked.put(partition, node.router().ask(partition, call, question.apply(partition, cursor)));
      }
    });
    Map<PartitionId, A> answers = new TreeMap<>();
    asked.forEach((partition, answer) -> {
      try {
        answers.put(partition, answer.join());
      } catch (CompletionException | CancellationException unavailable) {
        cursors.computeIfPresent(
            partition, (_, cursor) -> cursor.toBuilder().setPass(Pass.FAILED).build());
      }
    });
    return answers;
  }

  private List<MessageEvent> visible(
      Map<PartitionId, EventsAnswer> answers, Function<EventsAnswer, List<MessageEvent>> events) {
    return answers.values().stream()
        .flatMap(each -> events.apply(each).stream())
        .filter(each -> scope.location(each).isPresent())
        .toList();
  }

  /** When the message was first seen; 0 if it was not. */
  private static long sentMillis(List<MessageEvent> events, List<MessageEvent> present) {
    return Stream.concat(
            present.stream(),
            events.stream()
                .filter(each -> each.getQueue() == 0 || each.getState() == TraceState.ENQUEUED))
        .filter(each -> each.getOrigin().getFormerIdsCount() == 0 && each.getMillis() > 0)
        .mapToLong(MessageEvent::getMillis)
        .min()
        .orElse(0);
  }

  private void warnOfSenders(Map<PartitionId, EventsAnswer> answers) {
    warnIf(
        cursors.values().stream().anyMatch(SearchCursor::getPendingHidden)
            || answers.values().stream()
                .flatMap(each -> each.getEventsList().stream())
                .anyMatch(scope::isWithheld),
        "Deliveries of rules, schedules and alarms that you may not read are not shown.");
  }

  private void warnOfSubscriptions(List<MessageEvent> events) {
    warnIf(
        events.stream()
            .filter(each -> each.getQueue() == 0)
            .map(each -> each.getOrigin().getTopicArn())
            .distinct()
            .anyMatch(this::hasUnrecordedSubscriptions),
        "Only the first "
            + PublishEvents.SUBSCRIPTIONS
            + " subscriptions of the topic are recorded.");
  }

  private void warnOfSearch(List<String> passed, boolean isFound) {
    Set<String> topics = scope.topicsWithHiddenQueues();
    warnIf(
        isFound ? passed.stream().anyMatch(topics::contains) : !topics.isEmpty(),
        "Subscribed queues of other accounts were not searched.");
    warnIf(scope.isPartial(), "Queues and subscriptions that you may not read were not searched.");
    cursors.forEach((partition, cursor) -> {
      warnIf(
          cursor.getPass() == Pass.FAILED,
          "Partition " + partition.number() + " was not searched: its leader did not answer.");
      warnIf(
          cursor.getBlocked(),
          "The search of a queue stopped at a long run of deleted messages. Try again later.");
    });
  }

  private void warnOfRecording(Map<PartitionId, EventsAnswer> answers, long sentMillis) {
    long oldestMillis =
        Math.max(sentMillis, node.clock().wallMillis() - 1_000L * TraceLimits.RECORDING_SECONDS);
    Coverage coverage =
        new Coverage(
            node.mirror(),
            RecordingSwitch.all(node.mirror()).stream()
                .filter(each -> each.endMillis() >= oldestMillis)
                .toList());
    List<Long> leaderChanges = new ArrayList<>();
    answers.forEach((partition, answer) -> {
      long neededMillis = Math.max(sentMillis, coverage.startMillis(partition));
      if (answer.getTermStartMillis() > neededMillis) {
        leaderChanges.add(answer.getTermStartMillis());
      }
      warnIf(
          answer.getDiscardedMillis()
              >= Math.max(1, node.config().testMode() ? sentMillis : neededMillis),
          "The recording may be incomplete: memory for events was full, or the clock jumped.");
    });
    leaderChanges.stream()
        .max(Long::compare)
        .map(Instant::ofEpochMilli)
        .ifPresent(last ->
            warnings.add(
                "The recording may be incomplete: a partition got a new leader at " + last + "."));
  }

  private boolean hasUnrecordedSubscriptions(String topicArn) {
    return Arn.topic(topicArn)
        .flatMap(node.mirror()::topic)
        .map(topic ->
            node.mirror().subscriptions().list(topic.topic(), 0, PublishEvents.SUBSCRIPTIONS + 1))
        .filter(first -> first.size() > PublishEvents.SUBSCRIPTIONS)
        .isPresent();
  }

  private void warnIf(boolean holds, String warning) {
    if (holds) {
      warnings.add(warning);
    }
  }

  private String token() {
    if (cursors.values().stream().noneMatch(TraceCall::isRunning)) {
      return "";
    }
    SearchToken.Builder token = SearchToken.newBuilder();
    cursors.forEach((partition, cursor) -> token.putPartitions(partition.number(), cursor));
    return Base64.getUrlEncoder().encodeToString(token.build().toByteArray());
  }
}
