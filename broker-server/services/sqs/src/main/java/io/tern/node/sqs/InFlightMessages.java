package io.tern.node.sqs;

import io.tern.node.api.Caller;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.proto.peer.BrowseCall;
import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.Command.QueueCommand;
import io.tern.state.QueueId;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Lets one TakeOut take messages that consumers hold, if it asks for that. They become visible in
 * the same entry, so no consumer comes between.
 */
final class InFlightMessages {
  private final BrowseApi browsing;
  private final Caller caller;
  private final QueueDefinition queue;
  private final TakeOutRequest request;

  /** By the numbers of the messages. */
  private final Map<Long, Integer> receiveCounts = new TreeMap<>();

  InFlightMessages(
      BrowseApi browsing, Caller caller, QueueDefinition queue, TakeOutRequest request) {
    this.browsing = browsing;
    this.caller = caller;
    this.queue = queue;
    this.request = request;
  }

  void note(PeekedMessage peeked) {
    if (request.getInFlight() && peeked.getState() == PeekedMessage.State.IN_FLIGHT) {
      String count = peeked.getMessage().getAttributesOrThrow("ApproximateReceiveCount");
      receiveCounts.put(peeked.getNumber(), Integer.parseInt(count));
    }
  }

  /** The last command is the TakeOut. */
  CompletableFuture<List<QueueCommand>> commandsToTake(List<ChosenMessage> chosen) {
    receiveCounts.keySet().retainAll(chosen.stream().map(ChosenMessage::number).toList());
    QueueId part = queue.part(request.getPart()).queue();
    Map<String, Long> lastOfGroups = new TreeMap<>();
    chosen.stream()
        .filter(each -> QueueAttributeViews.isFifo(queue) && each.target() != null)
        .filter(each -> receiveCounts.containsKey(each.number()))
        .forEach(each -> lastOfGroups.merge(each.group(), each.number(), Math::max));
    CompletableFuture<Void> looks = CompletableFuture.completedFuture(null);
    for (Map.Entry<String, Long> group : lastOfGroups.entrySet()) {
      looks = looks.thenCompose(_ -> leaveLocked(group.getKey(), group.getValue(), chosen));
    }
    return looks.thenApply(_ -> {
      List<QueueCommand> commands = new ArrayList<>();
      receiveCounts.forEach(
          (number, count) -> commands.add(new Command.ChangeVisibility(part, number, count, 0)));
      commands.add(new Command.TakeOut(part, List.copyOf(chosen)));
      return commands;
    });
  }

  /**
   * A message cannot move past an earlier one of its group that stays in flight, so its consumer
   * keeps it. So it does if the earlier ones are too many to look at.
   */
  private CompletableFuture<Void> leaveLocked(String group, long last, List<ChosenMessage> chosen) {
    BrowseCall.Builder look =
        BrowseCall.newBuilder()
            .setNewestFirst(true)
            .setBeyond(last)
            .setState(BrowseCall.State.IN_FLIGHT)
            .setContains(group)
            .setMaxMessages(Limits.BATCH_ENTRIES * Limits.BATCH_ENTRIES)
            .setPreviewBytes(1);
    return browsing
        .ask(caller, queue, request.getPart(), look)
        .thenAccept(found -> {
          long firstHeld =
              found.getMessagesList().stream()
                  .map(each -> browsing.shown(queue, each))
                  .filter(each ->
                      group.equals(each.getMessage().getAttributesOrDefault("MessageGroupId", "")))
                  .mapToLong(PeekedMessage::getNumber)
                  .filter(number -> !receiveCounts.containsKey(number))
                  .min()
                  .orElse(last);
          chosen.stream()
              .filter(each -> each.group().equals(group))
              .filter(each -> each.number() > firstHeld || found.getNext() != 0)
              .forEach(each -> receiveCounts.remove(each.number()));
        });
  }
}
