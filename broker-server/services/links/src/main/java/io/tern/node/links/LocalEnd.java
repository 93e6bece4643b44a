package io.tern.node.links;

import io.tern.node.api.Failures;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.memory.Reservation;
import io.tern.node.outbound.Outcome;
import io.tern.node.queues.HeldMessage;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.sqs.LinkedQueues;
import io.tern.proto.sqs.Message;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.Command;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A queue of this cluster as the source or target of a link. It is looked up for every call. */
final class LocalEnd implements QueueEnd {
  @FunctionalInterface
  private interface Call<T> {
    T run(QueueDefinition queue);
  }

  private final LinkedQueues queues;
  private final CatalogueMirror mirror;
  private final QueueName name;
  private final PulledDeadLetters deadLetters;
  private final Map<Thread, CompletableFuture<?>> polls = new ConcurrentHashMap<>();

  LocalEnd(
      LinkedQueues queues, CatalogueMirror mirror, QueueName name, PulledDeadLetters deadLetters) {
    this.queues = queues;
    this.mirror = mirror;
    this.name = name;
    this.deadLetters = deadLetters;
  }

  /**
   * A FIFO queue with a backlog fills a receive from one group, and a send takes only one message
   * of each. So this receives on until it has groups for a full send, or a batch's bytes.
   */
  @Override
  public List<SourceMessage> receive(int most, int waitSeconds, Reservation memory)
      throws LinkFailure {
    List<SourceMessage> last = poll(most, waitSeconds);
    List<SourceMessage> all = new ArrayList<>(last);
    try {
      while (last.size() == Limits.BATCH_ENTRIES && needsMoreGroups(all)) {
        last = poll(most, 0);
        all.addAll(last);
      }
    } catch (LinkFailure failure) {
      // What it has can be moved, and the next receive reports a lasting failure.
    }
    return all;
  }

  private boolean needsMoreGroups(List<SourceMessage> messages) {
    return Arn.isFifo(name.name())
        && messages.stream()
                .map(SourceMessage::receipt)
                .map(OutgoingMessage::group)
                .distinct()
                .count()
            < Limits.BATCH_ENTRIES
        && messages.stream().mapToInt(SourceMessage::bytes).sum() < LinkLimits.BATCH_BYTES / 2;
  }

  private List<SourceMessage> poll(int most, int waitSeconds) throws LinkFailure {
    return call(queue -> {
      CompletableFuture<ReceivedMessages> poll =
          queues.poll(queue, most, LinkLimits.HIDDEN_SECONDS, waitSeconds);
      polls.put(Thread.currentThread(), poll);
      try {
        return queues.held(queue, poll.join()).stream()
            .<SourceMessage>map(held -> new Stored(queue, held))
            .toList();
      } finally {
        polls.remove(Thread.currentThread());
      }
    });
  }

  @Override
  public List<Outcome> send(List<OutgoingMessage> batch) throws LinkFailure {
    return call(queue -> store(queue, batch));
  }

  private List<Outcome> store(QueueDefinition queue, List<OutgoingMessage> batch) {
    Map<Integer, Outcome> refusals = new HashMap<>();
    List<Command.SendMessage> commands = new ArrayList<>();
    Map<String, Optional<QueueName>> sources = new HashMap<>();
    for (int i = 0; i < batch.size(); i++) {
      try {
        Command.SendMessage send = queues.sending(queue, batch.get(i).pulled());
        String sourceArn =
            batch.get(i).message().getAttributesOrDefault("DeadLetterQueueSourceArn", "");
        commands.add(
            sources
                .computeIfAbsent(sourceArn, deadLetters::source)
                .map(send::asDeadLetterOf)
                .orElse(send));
      } catch (TernException refusal) {
        refusals.put(i, new Outcome.Refused(0, reason(refusal)));
      }
    }
    Iterator<Reply> replies = execute(queue, commands).iterator();
    List<Outcome> outcomes = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      Outcome refusal = refusals.get(i);
      outcomes.add(refusal == null ? outcome(replies.next()) : refusal);
    }
    return outcomes;
  }

  private Outcome outcome(Reply reply) {
    return reply instanceof Reply.MessageAccepted || reply instanceof Reply.MessageRepeated
        ? new Outcome.Delivered(0, "")
        : new Outcome.Retry(0, reason(Replies.unexpected(reply)));
  }

  @Override
  public List<Message> delete(List<Message> messages) throws LinkFailure {
    return call(queue -> settle(queue, messages, message -> queues.deleting(queue, message)));
  }

  @Override
  public boolean hide(List<Message> messages, int seconds) throws LinkFailure {
    return call(queue ->
        settle(queue, messages, message -> queues.hiding(queue, message, seconds)).isEmpty());
  }

  /** Returns the messages whose receipts were refused. */
  private List<Message> settle(
      QueueDefinition queue,
      List<Message> messages,
      Function<Message, Command.QueueCommand> command) {
    List<Command.QueueCommand> commands;
    try {
      commands = messages.stream().map(command).toList();
    } catch (TernException queueWasReplaced) {
      return messages;
    }
    List<Reply> replies = execute(queue, commands);
    Replies.requireRoom(replies);
    return IntStream.range(0, messages.size())
        .filter(i -> !(replies.get(i) instanceof Reply.Done))
        .mapToObj(messages::get)
        .toList();
  }

  @Override
  public long count() throws LinkFailure {
    return call(queue -> queues.count(queue).join());
  }

  @Override
  public void endPolls() {
    polls.values().forEach(poll -> poll.cancel(false));
  }

  private List<Reply> execute(
      QueueDefinition queue, List<? extends Command.QueueCommand> commands) {
    return commands.isEmpty()
        ? List.of()
        : queues
            .execute(queue, commands)
            .orTimeout(LinkLimits.REQUEST_MILLIS, TimeUnit.MILLISECONDS)
            .join();
  }

  private <T> T call(Call<T> call) throws LinkFailure {
    QueueDefinition queue =
        mirror
            .find(name)
            .orElseThrow(() -> new LinkFailure("queue " + name.name() + " does not exist"));
    try {
      return call.run(queue);
    } catch (RuntimeException failure) {
      throw new LinkFailure(reason(failure));
    }
  }

  private String reason(RuntimeException failure) {
    return "queue " + name.name() + ": " + Failures.told(failure).getMessage();
  }

  private final class Stored implements SourceMessage {
    private final QueueDefinition queue;
    private final HeldMessage held;
    private final Message receipt;

    Stored(QueueDefinition queue, HeldMessage held) {
      this.queue = queue;
      this.held = held;
      this.receipt =
          Message.newBuilder()
              .setReceiptHandle(queues.receipt(held))
              .putAttributes("MessageGroupId", held.group())
              .build();
    }

    @Override
    public Message receipt() {
      return receipt;
    }

    @Override
    public int bytes() {
      return held.contentBytes();
    }

    @Override
    public Optional<Message> read() throws LinkFailure {
      return call(_ -> queues.read(queue, held));
    }

    @Override
    public boolean unload() {
      held.unload();
      return true;
    }
  }
}
