package io.tern.node.queues;

import io.tern.disk.StoredMessage;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.state.ChosenMessage;
import io.tern.state.Command;
import io.tern.state.MoveTarget;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.queue.MoveFilter;
import io.tern.state.queue.MoveTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Makes the steps of the move tasks that have a filter: searches, and finds the destinations. */
record FilteredSteps(
    Function<BrowseCall, CompletableFuture<BrowseAnswer>> browse,
    QueueRoutes routes,
    EncryptedMessages contents) {

  /** The step that takes the next matches, so many at most. It may come to no message at all. */
  CompletableFuture<Command.TakeOut> next(QueueId queue, MoveTask task, int most) {
    MoveFilter filter = Objects.requireNonNull(task.filter());
    BrowseCall call =
        BrowseCall.newBuilder()
            .setQueue(queue.number())
            .setBeyond(filter.cursor())
            .setMaxMessages(most)
            .setPreviewBytes(1)
            .setContains(contents.ofQueue(filter.search()).getBodyUtf8().toStringUtf8())
            .build();
    return browse
        .apply(call)
        .thenCompose(found -> {
          Command.TakeOut step = step(queue, task, filter, found);
          MoveFilter.Step stretch = Objects.requireNonNull(step.step());
          // Before a queue is called gone, this node learns what the catalogue knows.
          return stretch.failure().isEmpty() && stretch.withoutDestination().isEmpty()
              ? CompletableFuture.completedFuture(step)
              : routes.caughtUp().thenApply(_ -> step(queue, task, filter, found));
        });
  }

  private Command.TakeOut step(
      QueueId queue, MoveTask task, MoveFilter filter, BrowseAnswer found) {
    List<ChosenMessage> chosen = new ArrayList<>();
    List<Long> withoutDestination = new ArrayList<>();
    Map<QueueName, List<MoveTarget>> parts = new HashMap<>();
    MoveTarget fixed = task.destination();
    long reached = filter.cursor();
    for (BrowseAnswer.Found each : found.getMessagesList()) {
      StoredMessage message = PeekCodec.message(each.getPeeked()).received().stored();
      if (message.number() > task.lastNumber()) {
        break;
      }
      reached = message.number();
      QueueName name = fixed == null ? message.deadLetterSource() : fixed.name();
      List<MoveTarget> targets =
          name == null ? List.of() : parts.computeIfAbsent(name, routes::findParts);
      if (filter.deletes()) {
        chosen.add(new ChosenMessage(reached, message.group(), null));
      } else if (fixed != null
          && (targets.isEmpty()
              || !targets.getFirst().queue().whole().equals(fixed.queue().whole()))) {
        return new Command.TakeOut(
            queue,
            List.of(),
            false,
            false,
            new MoveFilter.Step(
                task.taskId(),
                filter.cursor(),
                filter.cursor(),
                0,
                List.of(),
                MoveTask.NO_DESTINATION));
      } else if (targets.isEmpty()) {
        withoutDestination.add(reached);
      } else {
        MoveTarget target = targets.get(QueueId.partOfGroup(message.group(), targets.size()));
        chosen.add(new ChosenMessage(reached, message.group(), target));
      }
    }
    // A search that was refused, or stopped at many deleted rows, is repeated later.
    long upTo =
        found.getBusy() || found.getIncomplete()
            ? reached
            : found.getNext() == 0
                ? task.lastNumber()
                : Math.min(found.getNext(), task.lastNumber());
    long lookedAt = upTo == filter.cursor() ? 0 : found.getLookedAt();
    return new Command.TakeOut(
        queue,
        chosen,
        filter.takesInFlight(),
        filter.recordsSource(),
        new MoveFilter.Step(
            task.taskId(), filter.cursor(), upTo, lookedAt, withoutDestination, ""));
  }
}
