package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.StoredMessage;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.state.Bytes;
import io.tern.state.Delivery;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.QueueAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Receivers of a queue with several parts: nobody waits in vain, and no message is hidden twice.
 */
class SpreadPollsTest {
  private static final int PARTS = 4;
  private static final long WAIT_MILLIS = 20_000;
  private static final QueueId ORDERS = new QueueId(7);

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void stopTimer() {
    timer.shutdownNow();
  }

  @Test
  void aMessageInAnyPartWakesTheReceiverThatWaitedLongest() {
    for (int part = 0; part < PARTS; part++) {
      Parts parts = new Parts(null);
      SpreadPolls polls = new SpreadPolls(parts, timer, WallClock.system());
      CompletableFuture<ReceivedMessages> first = polls.receive(queue(), request(WAIT_MILLIS));
      parts.runAll();
      CompletableFuture<ReceivedMessages> second = polls.receive(queue(), request(WAIT_MILLIS));
      parts.runAll();
      assertThat(parts.receives).isEqualTo(2);

      parts.arrive(part);
      parts.runAll();

      assertThat(count(first)).isEqualTo(1);
      assertThat(second).isNotDone();
      assertThat(parts.receives).isEqualTo(3);
    }
  }

  @Test
  void aShortPollAsksAllPartsAndHidesInOne() {
    Parts parts = new Parts(null);
    SpreadPolls polls = new SpreadPolls(parts, timer, WallClock.system());
    CompletableFuture<ReceivedMessages> empty = polls.receive(queue(), request(0));
    parts.runAll();
    assertThat(count(empty)).isZero();
    assertThat(parts.receives).isEqualTo(PARTS);

    parts.arrive(0);
    parts.arrive(2);
    CompletableFuture<ReceivedMessages> found = polls.receive(queue(), request(0));
    parts.runAll();
    assertThat(count(found)).isEqualTo(1);
    assertThat(parts.hidden).isEqualTo(1);
  }

  @Test
  void aPartThatNobodyLeadsHidesNoneOfTheOthers() {
    for (long waitMillis : new long[] {0, WAIT_MILLIS}) {
      Parts parts = new Parts(null);
      SpreadPolls polls = new SpreadPolls(parts, timer, WallClock.system());
      parts.headless.add(0);
      for (int part = 1; part < PARTS; part++) {
        parts.arrive(part);
      }
      for (int part = 1; part < PARTS; part++) {
        CompletableFuture<ReceivedMessages> found = polls.receive(queue(), request(waitMillis));
        parts.runAll();
        assertThat(count(found)).isEqualTo(1);
      }
    }
  }

  @Test
  void aQueueThatNobodyLeadsIsAFailure() {
    Parts parts = new Parts(null);
    for (int part = 0; part < PARTS; part++) {
      parts.headless.add(part);
    }
    CompletableFuture<ReceivedMessages> answer =
        new SpreadPolls(parts, timer, WallClock.system()).receive(queue(), request(WAIT_MILLIS));
    parts.runAll();
    assertThat(answer).isCompletedExceptionally();
  }

  /** Whatever order answers, messages and hang-ups come in. */
  @Test
  void everyHiddenMessageIsReturnedAndNobodyWaitsBesideOne() {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      Parts parts = new Parts(random);
      SpreadPolls polls = new SpreadPolls(parts, timer, WallClock.system());
      List<CompletableFuture<ReceivedMessages>> all = new ArrayList<>();
      for (int step = 0; step < 60; step++) {
        switch (random.nextInt(6)) {
          case 0 -> all.add(polls.receive(queue(), request(WAIT_MILLIS)));
          case 1 -> parts.arrive(random.nextInt(PARTS));
          case 2 -> {
            if (!all.isEmpty()) {
              all.get(random.nextInt(all.size())).cancel(false);
            }
          }
          default -> parts.runOne();
        }
      }
      parts.runAll();
      long returned = all.stream().mapToLong(SpreadPollsTest::count).sum();
      long waiting = all.stream().filter(answer -> !answer.isDone()).count();
      assertThat(returned).as("seed %d", seed).isEqualTo(parts.hidden);
      assertThat(waiting == 0 || parts.visible() == 0).as("seed %d", seed).isTrue();
      assertThat(polls.parkedPolls()).as("seed %d", seed).isEqualTo((int) waiting);
    }
  }

  private static long count(CompletableFuture<ReceivedMessages> answer) {
    return answer.isDone()
            && !answer.isCompletedExceptionally()
            && answer.join() instanceof ReceivedMessages.Messages messages
        ? messages.messages().size()
        : 0;
  }

  private static ReceiveRequest request(long waitMillis) {
    return new ReceiveRequest(ORDERS, 1, 30_000, waitMillis, "");
  }

  private static QueueDefinition queue() {
    List<PartitionId> partitions = new ArrayList<>();
    for (int number = 1; number <= PARTS; number++) {
      partitions.add(new PartitionId(number));
    }
    return new QueueDefinition(
        ORDERS,
        new QueueName("000000000000", "orders"),
        1,
        partitions,
        new TreeMap<>(Map.of(QueueAttributes.PARTITIONS, Integer.toString(PARTS))),
        Collections.emptySortedMap(),
        0,
        0);
  }

  /** Leaders that answer when the test lets them, in any order. */
  private static final class Parts implements SpreadPolls.Leaders {
    private final @Nullable Random random;
    private final int[] visible = new int[PARTS];
    private final List<Runnable> steps = new ArrayList<>();
    private final List<List<CompletableFuture<Boolean>>> looks = new ArrayList<>();
    private final Set<Integer> headless = new HashSet<>();
    private int receives;
    private int hidden;

    /**
     * @param random chooses what comes next; null keeps the order, as one connection does
     */
    Parts(@Nullable Random random) {
      this.random = random;
      for (int part = 0; part < PARTS; part++) {
        looks.add(new ArrayList<>());
      }
    }

    void arrive(int part) {
      visible[part]++;
      wake(part);
    }

    int visible() {
      int all = 0;
      for (int part : visible) {
        all += part;
      }
      return all;
    }

    void runOne() {
      if (!steps.isEmpty()) {
        steps.remove(random == null ? 0 : random.nextInt(steps.size())).run();
      }
    }

    void runAll() {
      while (!steps.isEmpty()) {
        runOne();
      }
    }

    private void wake(int part) {
      List<CompletableFuture<Boolean>> woken = List.copyOf(looks.get(part));
      looks.get(part).clear();
      woken.forEach(look -> steps.add(() -> look.complete(true)));
    }

    @Override
    public CompletableFuture<ReceivedMessages> receive(
        PartitionId partition, ReceiveRequest request) {
      int part = partition.number() - 1;
      assertThat(request.queue()).isEqualTo(ORDERS.part(part));
      assertThat(request.waitMillis()).isZero();
      receives++;
      if (headless.contains(part)) {
        return CompletableFuture.failedFuture(RaftFailure.notLeader(null));
      }
      CompletableFuture<ReceivedMessages> answer = new CompletableFuture<>();
      steps.add(() -> {
        if (answer.isDone() || visible[part] == 0) {
          answer.complete(ReceivedMessages.Messages.none(request.queue()));
          return;
        }
        visible[part]--;
        hidden++;
        steps.add(() -> {
          if (!answer.complete(one(request.queue()))) {
            shown(part);
          }
        });
      });
      return answer;
    }

    private void shown(int part) {
      hidden--;
      arrive(part);
    }

    @Override
    public CompletableFuture<Boolean> look(PartitionId partition, QueueId queue, long waitMillis) {
      int part = partition.number() - 1;
      CompletableFuture<Boolean> answer = new CompletableFuture<>();
      steps.add(() -> {
        if (visible[part] > 0) {
          answer.complete(true);
        } else {
          looks.get(part).add(answer);
        }
      });
      return answer;
    }

    @Override
    public boolean isOutdated(QueueDefinition queue) {
      return false;
    }

    @Override
    public void giveBack(PartitionId partition, ReceivedMessages.Messages messages) {
      messages.messages().forEach(_ -> shown(partition.number() - 1));
    }

    private static ReceivedMessages.Messages one(QueueId part) {
      return new ReceivedMessages.Messages(
          part,
          List.of(
              new ReceivedMessages.Message(
                  new Delivery(1, 1, 0),
                  new StoredMessage(1, 0, "", null, Bytes.of(new byte[0])))));
    }
  }
}
