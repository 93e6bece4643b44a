package io.tern.node.sqs;

import static io.tern.node.api.Replies.invalid;

import io.tern.node.api.AuditLog;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.node.queues.QueueRouter;
import io.tern.node.service.TargetRedrive;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.console.TakeOutResult;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.SqsProto;
import io.tern.protocols.Needs;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.ChosenMessage;
import io.tern.state.ChosenMessage.Fate;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.MoveTarget;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.SubscriptionId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.BrowseLimits;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * TakeOut: moves or deletes chosen messages. It reads them first, for only their rows tell id,
 * group and source, which never change; whether one may leave is decided in the log.
 */
final class TakeOutApi {
  static final String SOURCE = "source";
  static final String NOWHERE = "nowhere";
  private static final String NO_SOURCE = "it has no source queue";
  private static final String OUTBOX_FULL =
      "too many messages are already being moved there; try again";
  private static final String NO_TIME = "the messages before it took too long; try again";
  private static final String GONE = "it is not in the queue any more";
  private static final String IN_FLIGHT = "it is in flight";
  private static final String NOT_UPGRADED = IN_FLIGHT + ", and taking it needs all nodes upgraded";

  /** How the report begins that an event source mapping sends about a failed batch. */
  private static final String MAPPING_REPORT = "{\"requestContext\":";

  static final Needs SEND =
      Needs.of(SqsProto.getDescriptor().getServices().getFirst().findMethodByName("SendMessage"));

  private final QueueRouter queues;
  private final QueueDirectory directory;
  private final RequestAuthorizer authorizer;
  private final BrowseApi browsing;
  private final TargetRedrive targets;

  TakeOutApi(
      QueueRouter queues,
      QueueDirectory directory,
      RequestAuthorizer authorizer,
      BrowseApi browsing,
      TargetRedrive targets) {
    this.queues = queues;
    this.directory = directory;
    this.authorizer = authorizer;
    this.browsing = browsing;
    this.targets = targets;
  }

  void addTo(OperationHandlers table) {
    table.add("TakeOut", TakeOutRequest.class, this::takeOut);
  }

  private CompletableFuture<TakeOutResult> takeOut(Caller caller, TakeOutRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    Replies.require(request.getTo(), "To");
    if (request.getNumbersCount() == 0) {
      throw Replies.missing("Numbers");
    }
    BrowseApi.checkNumbers(request.getNumbersList());
    if (request.getMessageIdsCount() > 0
        && request.getMessageIdsCount() != request.getNumbersCount()) {
      throw invalid("MessageIds must be empty or have as many entries as Numbers.");
    }
    return directory
        .fresh(caller, name)
        .thenCompose(queue -> {
          QueueDefinition destination = destination(caller, queue, request.getTo());
          return new Choice(caller, request, queue, destination).takeOut();
        });
  }

  /** Null unless it names a queue. The caller must be allowed to send there. */
  @Nullable QueueDefinition destination(Caller caller, QueueDefinition queue, String to) {
    if (to.equals(SOURCE) || to.equals(NOWHERE)) {
      return null;
    }
    QueueDefinition destination =
        directory
            .mirror()
            .find(directory.named(caller, to))
            .orElseThrow(() ->
                new TernException(
                    ErrorCode.RESOURCE_NOT_FOUND, "The destination queue does not exist."));
    authorizer.checkQueue(SEND, caller, destination);
    if (destination.name().equals(queue.name())) {
      throw invalid("The source queue and destination queue cannot be the same.");
    }
    if (QueueAttributeViews.isFifo(destination) != QueueAttributeViews.isFifo(queue)) {
      throw invalid("The source queue and destination queue must be of the same queue type.");
    }
    return destination;
  }

  private static Optional<String> whySkipped(Fate fate) {
    return switch (fate) {
      case TAKEN -> Optional.empty();
      case GONE -> Optional.of(GONE);
      case IN_FLIGHT -> Optional.of(IN_FLIGHT);
      case DELAYED -> Optional.of("it is still delayed in a FIFO queue");
      case GROUP_LOCKED -> Optional.of("an earlier message of its group is in flight");
      case OUTBOX_FULL, ENTRY_FULL -> Optional.of(OUTBOX_FULL);
    };
  }

  /** The messages of one request on their way into the command. */
  private final class Choice {
    private final Caller caller;
    private final TakeOutRequest request;
    private final QueueDefinition queue;
    private final @Nullable QueueDefinition destination;
    private final Map<Long, SubscriptionDefinition> subscriptions = new HashMap<>();
    private final List<ChosenMessage> chosen = new ArrayList<>();
    private final TreeMap<Long, String> skipped = new TreeMap<>();

    /** The dead letters of rules and schedules that have not been read in full yet. */
    private final TreeSet<Long> unread = new TreeSet<>();

    private final Set<Long> delivered = new HashSet<>();
    private final TakeOutResult.Builder result = TakeOutResult.newBuilder();
    private final long begunNanos = queues.clock().monotonicNanos();

    /** Whether every node knows the flags of the command. */
    private final boolean hasFlags =
        FeatureLevel.BOUNDED_MOVES.in(directory.mirror().cluster().logic());

    Choice(
        Caller caller,
        TakeOutRequest request,
        QueueDefinition queue,
        @Nullable QueueDefinition destination) {
      this.caller = caller;
      this.request = request;
      this.queue = queue;
      this.destination = destination;
      request.getNumbersList().forEach(number -> skipped.put(number, GONE));
    }

    /** The leader tells of them oldest first, so a FIFO group keeps its order. */
    CompletableFuture<TakeOutResult> takeOut() {
      return chooseBeyond(0)
          .thenCompose(_ -> sendToTargets())
          .thenCompose(_ -> take(List.copyOf(chosen), BrowseLimits.MOVE_ENTRIES))
          .whenComplete((_, failure) -> {
            if (failure == null || result.getTakenCount() > 0) {
              AuditLog.takenOut(caller, request, result.getTakenList());
            }
          })
          .thenApply(_ -> result());
    }

    /** Reads the messages page by page, while there is time. */
    private CompletableFuture<Void> chooseBeyond(long number) {
      BrowseCall.Builder look =
          BrowseCall.newBuilder()
              .addAllNumbers(request.getNumbersList())
              .setMaxMessages(request.getNumbersCount())
              .setBeyond(number)
              .setPreviewBytes(MAPPING_REPORT.length());
      return browsing
          .ask(caller, queue, request.getPart(), look)
          .thenCompose(found ->
              caller.bringHome(
                  directory.mirror().recipients().read(() -> findSubscriptions(found))))
          .thenCompose(found -> {
            found.getMessagesList().forEach(this::choose);
            if (found.getNext() > 0) {
              if (hasTime()) {
                return chooseBeyond(found.getNext());
              }
              skipped.tailMap(found.getNext(), false).replaceAll((_, _) -> NO_TIME);
            }
            return CompletableFuture.completedFuture(null);
          });
    }

    private boolean hasTime() {
      return TimeUnit.NANOSECONDS.toMillis(queues.clock().monotonicNanos() - begunNanos)
          < BrowseLimits.MOVE_MILLIS;
    }

    /** Repeats the command for the messages that did not fit into its log entry or their outbox. */
    private CompletableFuture<Void> take(List<ChosenMessage> messages, int entries) {
      Command.TakeOut command =
          new Command.TakeOut(
              queue.part(request.getPart()).queue(),
              messages,
              hasFlags && request.getInFlight(),
              hasFlags
                  && destination != null
                  && directory.mirror().isDeadLetterQueue(destination.name()));
      return caller
          .bringHome(queues.execute(queue, List.of(command)))
          .thenCompose(replies -> {
            if (!(replies.getFirst() instanceof Reply.TakenOut(List<Fate> fates))) {
              throw Replies.unexpected(replies.getFirst());
            }
            List<ChosenMessage> left = note(messages, fates);
            int further = left.size() < messages.size() ? BrowseLimits.MOVE_ENTRIES : entries - 1;
            if (left.isEmpty() || further == 0 || !hasTime()) {
              return CompletableFuture.completedFuture(null);
            }
            long pauseMillis =
                fates.contains(Fate.OUTBOX_FULL) ? BrowseLimits.MOVE_PAUSE_MILLIS : 0;
            return caller
                .bringHome(
                    new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, pauseMillis, TimeUnit.MILLISECONDS))
                .thenCompose(_ -> take(left, further));
          });
    }

    /**
     * A letter is deleted only after its target has it, so a crash can repeat it but not lose it.
     */
    private CompletableFuture<Void> sendToTargets() {
      if (unread.isEmpty()) {
        return CompletableFuture.completedFuture(null);
      }
      return caller
          .bringHome(targets.send(caller, request, this::nextLetters))
          .thenAccept(outcomes -> {
            for (TargetRedrive.Outcome outcome : outcomes) {
              if (outcome.refusal().isEmpty()) {
                delivered.add(outcome.number());
                chosen.add(new ChosenMessage(outcome.number(), "", null));
              } else {
                skipped.put(outcome.number(), outcome.refusal());
              }
            }
          });
    }

    /** Reads as many as fit into one answer. It blocks. */
    private List<TargetRedrive.Letter> nextLetters() {
      if (unread.isEmpty()) {
        return List.of();
      }
      BrowseCall.Builder look =
          BrowseCall.newBuilder()
              .addAllNumbers(unread)
              .setMaxMessages(unread.size())
              .setState(BrowseCall.State.VISIBLE);
      BrowseAnswer page = browsing.ask(caller, queue, request.getPart(), look).join();
      unread.removeIf(number -> page.getNext() == 0 || number <= page.getNext());
      return page.getMessagesList().stream().map(found -> browsing.letter(queue, found)).toList();
    }

    private BrowseAnswer findSubscriptions(BrowseAnswer found) {
      for (BrowseAnswer.Found each : found.getMessagesList()) {
        directory
            .mirror()
            .recipients()
            .subscription(new SubscriptionId(each.getSubscription()))
            .ifPresent(known -> subscriptions.put(each.getSubscription(), known));
      }
      return found;
    }

    private void choose(BrowseAnswer.Found found) {
      PeekedMessage peeked = browsing.shown(queue, found);
      long number = peeked.getNumber();
      Message message = peeked.getMessage();
      int place = request.getNumbersList().indexOf(number);
      if (request.getMessageIdsCount() > 0
          && !request.getMessageIds(place).equals(message.getMessageId())) {
        return;
      }
      String group = message.getAttributesOrDefault("MessageGroupId", "");
      if (request.getTo().equals(SOURCE)) {
        Arn.queue(message.getAttributesOrDefault("DeadLetterQueueSourceArn", ""))
            .ifPresentOrElse(
                source -> chooseFor(source, SOURCE, number, group),
                () -> chooseWithoutSourceQueue(found.getSubscription(), peeked, group));
      } else {
        chosen.add(
            new ChosenMessage(
                number, group, destination == null ? null : target(destination, group)));
      }
    }

    private void chooseWithoutSourceQueue(long subscription, PeekedMessage peeked, String group) {
      long number = peeked.getNumber();
      Message message = peeked.getMessage();
      if (subscription == 0
          && group.isEmpty()
          && targets.isSender(message.getAttributesOrDefault("SenderId", ""))) {
        if (peeked.getState() == PeekedMessage.State.VISIBLE) {
          unread.add(number);
          skipped.put(number, "it could not be sent in time; redrive it again");
        } else {
          skipped.put(
              number,
              peeked.getState() == PeekedMessage.State.DELAYED ? "it is still delayed" : IN_FLIGHT);
        }
      } else if (subscription == 0 && message.getBody().equals(MAPPING_REPORT)) {
        skipped.put(
            number, "it is a mapping's report of a failed batch, whose records are in the stream");
      } else {
        chooseForSubscription(subscription, number, group);
      }
    }

    private void chooseFor(QueueName name, String role, long number, String group) {
      QueueDefinition source = directory.mirror().find(name).orElse(null);
      if (source == null) {
        skipped.put(number, "its " + role + " queue " + name.name() + " no longer exists");
      } else {
        authorizer.checkQueue(SEND, caller, source);
        chosen.add(new ChosenMessage(number, group, target(source, group)));
      }
    }

    private void chooseForSubscription(long id, long number, String group) {
      CatalogueMirror mirror = directory.mirror();
      SubscriptionDefinition subscription = subscriptions.get(id);
      TopicDefinition topic =
          subscription == null ? null : mirror.topics().find(subscription.topic()).orElse(null);
      if (id == 0) {
        skipped.put(number, NO_SOURCE);
      } else if (subscription == null
          || topic == null
          || subscription.state() != SubscriptionState.CONFIRMED) {
        skipped.put(number, "its subscription no longer exists");
      } else if (subscription.deliveryQueue() != null) {
        authorizer.checkTopic("sns:Publish", caller, topic);
        MoveTarget target =
            MoveTarget.ofDeliveryQueue(subscription.deliveryQueue(), topic.partition());
        chosen.add(new ChosenMessage(number, group, target));
      } else {
        // A message that lies in the subscribed queue itself was delivered.
        SubscribedQueues.of(mirror, subscription.endpoint())
            .filter(subscribed -> !subscribed.equals(queue.name()))
            .ifPresentOrElse(
                subscribed -> chooseFor(subscribed, "subscribed", number, group),
                () -> skipped.put(number, NO_SOURCE));
      }
    }

    private MoveTarget target(QueueDefinition to, String group) {
      QueuePart part =
          QueueAttributeViews.isFifo(to) ? to.partOfGroup(group) : queues.partInTurn(to);
      return part.target(to.name());
    }

    /** Notes what became of the messages, and returns those to try again. */
    private List<ChosenMessage> note(List<ChosenMessage> messages, List<Fate> fates) {
      List<ChosenMessage> left = new ArrayList<>();
      for (int i = 0; i < fates.size(); i++) {
        long number = messages.get(i).number();
        skipped.remove(number);
        whySkipped(fates.get(i))
            .map(why -> why.equals(IN_FLIGHT) && request.getInFlight() ? NOT_UPGRADED : why)
            .map(why -> delivered.contains(number) ? "its target has a copy now, but " + why : why)
            .ifPresentOrElse(why -> skipped.put(number, why), () -> result.addTaken(number));
        if (fates.get(i) == Fate.ENTRY_FULL || fates.get(i) == Fate.OUTBOX_FULL) {
          left.add(messages.get(i));
        }
      }
      return left;
    }

    private TakeOutResult result() {
      skipped.forEach((number, why) ->
          result
              .addSkippedBuilder()
              .setNumber(number)
              .setWhy(why)
              .setTryAgain(why.equals(OUTBOX_FULL) || why.equals(NO_TIME)));
      return result.build();
    }
  }
}
