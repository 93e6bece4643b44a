package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.MessageId;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.TopicCommand;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.Deduplication;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The log of a partition that was busy at levels 25, 29 and 33. Its lists fill several chunks of an
 * old checkpoint, and it passes the old limits on steps and receive attempts. Never change it:
 * 0.4.0 wrote the checkpoints {@code busy-*} from it, without the rows of messages.
 */
final class OldHistory {
  private static final QueueId FIFO = new QueueId(1);
  private static final QueueId DELAYED = new QueueId(2);
  private static final QueueId STANDARD = new QueueId(3);
  private static final int MANY = 17_000;
  private static final int ATTEMPTS = 10_100;

  private final List<Entry> entries = new ArrayList<>();
  private final List<Integer> checkpoints = new ArrayList<>();
  private long millis = 290_000;

  OldHistory() {
    atLevel25();
    checkpoints.add(entries.size());
    add(new Command.AdvanceLogic(29));
    millis += 5_000;
    add(100, i -> send(FIFO, "late", MANY + i));
    add(100, i -> receive("again-" + i));
    checkpoints.add(entries.size());
    add(new Command.AdvanceLogic(33));
    add(10, i -> receive("in-rows-" + i));
    // The first IDs have expired, but no tick has forgotten them.
    millis += 281_000;
    add(10, i -> send(FIFO, "reused", i));
    add(10, OldHistory::publish);
    checkpoints.add(entries.size());
    afterTheLastCheckpoint();
  }

  List<Entry> entries() {
    return entries;
  }

  /** After so many entries, the checkpoint of that number was taken. */
  int checkpoint(int number) {
    return checkpoints.get(number);
  }

  private void atLevel25() {
    add(new Command.AdvanceLogic(25));
    QueueSettings delayed =
        new QueueSettings(Samples.NAME, 30_000, 400_000, 345_600_000, true, null);
    add(
        new Command.AcceptDeliveries(
            PartitionId.CATALOGUE,
            0,
            List.of(
                new OutboxEntry(1, new Crossing.InstallQueue(FIFO, 1, Samples.FIFO)),
                new OutboxEntry(2, new Crossing.InstallQueue(DELAYED, 1, delayed)),
                new OutboxEntry(3, new Crossing.InstallQueue(STANDARD, 1, Samples.SETTINGS)),
                new OutboxEntry(
                    4,
                    new TopicCrossing.InstallTopic(TopicSamples.NEWS, 1, TopicSamples.SETTINGS)))));
    add(MANY, i -> send(FIFO, "g" + i, i));
    add(MANY, i -> send(DELAYED, "one", i));
    add(MANY, OldHistory::publish);
    add(
        9_000,
        i ->
            new Command.SendMessage(
                STANDARD, 0, i % 2 == 0 ? "" : "tenant" + i % 7, null, Bytes.EMPTY));
    add(500, _ -> new Command.ReceiveMessages(STANDARD, 10, 320_000, ""));
    millis += 15_000;
    add(ATTEMPTS, i -> receive("attempt-" + i));
  }

  private void afterTheLastCheckpoint() {
    add(20, i -> send(FIFO, "repeated", i));
    add(20, i -> send(FIFO, "repeated", MANY + i));
    add(20, OldHistory::publish);
    // The first 200 attempts were evicted, and the others can be retried.
    add(300, i -> receive("attempt-" + i));
    add(10, i -> receive("again-" + i));
    add(10, i -> receive("in-rows-" + i));
    add(MANY, i -> send(FIFO, "new", 2 * MANY + i));
    for (int round = 0; round < 3; round++) {
      millis += 160_000;
      for (int step = 0; step < 20; step++) {
        add(
            new Command.Tick(),
            receive(""),
            new Command.ReceiveMessages(DELAYED, 10, 0, ""),
            new Command.ReceiveMessages(STANDARD, 10, 5_000, ""));
      }
    }
  }

  private static Deduplication key(int number) {
    return new Deduplication(0, number, new MessageId(0, 1));
  }

  private static Command send(QueueId queue, String group, int key) {
    return new Command.SendMessage(queue, Command.QUEUE_DEFAULT, group, key(key), Bytes.EMPTY);
  }

  private static Command publish(int key) {
    return new TopicCommand.Publish(
        TopicSamples.NEWS, new MessageId(0, 1), "g", key(key), Bytes.EMPTY, 1, List.of());
  }

  private static Command receive(String attempt) {
    return new Command.ReceiveMessages(FIFO, 1, 600_000, attempt);
  }

  private void add(int count, IntFunction<Command> command) {
    for (int from = 0; from < count; from += 500) {
      add(
          IntStream.range(from, Math.min(count, from + 500))
              .mapToObj(command)
              .toArray(Command[]::new));
    }
  }

  private void add(Command... commands) {
    entries.add(new Entry(new EntryTime(millis, 1_800_000_000_000L + millis), List.of(commands)));
  }
}
