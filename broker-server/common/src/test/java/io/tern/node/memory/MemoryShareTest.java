package io.tern.node.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Who gets memory when there is too little. Large reservations may hold 24 of the share's 32 MiB.
 */
class MemoryShareTest {
  private static final long MIB = 1 << 20;

  private final MemoryShare share = new MemoryShare(32 * MIB);
  private final DeliveryHealth healthy = new DeliveryHealth();
  private final DeliveryHealth unknown = new DeliveryHealth();
  private final DeliveryHealth failing = new DeliveryHealth();

  MemoryShareTest() {
    healthy.succeeded();
    failing.failed();
  }

  @Test
  void hundredsOfHangingConnectorsLeaveRoomForHealthyOnesAndForSmallBatches() {
    assertThat(granted(i -> own("failing" + i, failing))).isEqualTo(12);
    assertThat(granted(i -> own("unknown" + i, unknown))).isEqualTo(6);
    assertThat(granted(i -> own("healthy" + i, healthy))).isEqualTo(6);
    assertThat(own("small", failing).tryReserve(MemoryShare.SMALL_BYTES)).isTrue();
  }

  @Test
  void aWaitingConnectorLeavesTheHangingOnesBehindAfterASuccess() throws InterruptedException {
    assertThat(granted(i -> own("unknown" + i, unknown))).isEqualTo(18);
    DeliveryHealth health = new DeliveryHealth();
    AtomicInteger rounds = new AtomicInteger();

    assertThat(
            own("works", health)
                .reserve(
                    MIB,
                    () -> {
                      health.succeeded();
                      return rounds.incrementAndGet() == 1;
                    }))
        .isTrue();
  }

  @Test
  void aWaitingRequestLeavesTheHangingOnesBehindWhenAnEarlierCallEnds() {
    DeliveryHealth health = new DeliveryHealth();
    Reservation earlier = own("works", health);
    assertThat(earlier.tryReserve(1_000)).isTrue();
    assertThat(granted(i -> own("unknown" + i, unknown))).isEqualTo(18);
    CompletableFuture<Void> next = own("works", health).request(MIB);
    assertThat(next).isNotDone();

    health.succeeded();
    earlier.close();

    assertThat(next).isDone();
  }

  @Test
  void oneUserAndOneDestinationGetOnlyAPart() {
    assertThat(granted(_ -> own("one", healthy))).isEqualTo(6);
    assertThat(granted(i -> share.reservation("failing" + i, "store", failing))).isEqualTo(6);
    assertThat(granted(i -> share.reservation("healthy" + i, "store", healthy))).isEqualTo(12);
  }

  @Test
  void anOversizedBatchIsNotOvertakenAndRunsAlone() {
    Reservation first = own("a", healthy);
    assertThat(first.tryReserve(MIB)).isTrue();
    CompletableFuture<Void> oversized = own("a", healthy).request(100 * MIB);
    CompletableFuture<Void> later = own("a", healthy).request(MIB);
    assertThat(oversized).isNotDone();

    first.close();

    assertThat(oversized).isDone();
    assertThat(later).isNotDone();
    assertThat(own("b", healthy).tryReserve(MIB)).isTrue();
  }

  @Test
  void theLimitHoldsAndEveryWaitEnds() {
    Random random = new Random(1);
    Map<Reservation, CompletableFuture<Void>> open = new LinkedHashMap<>();
    for (int i = 0; i < 500; i++) {
      Reservation next =
          share.reservation(
              "user" + random.nextInt(20),
              "server" + random.nextInt(5),
              List.of(healthy, unknown, failing).get(random.nextInt(3)));
      open.put(next, next.request(random.nextLong(MIB << random.nextInt(5))));
    }
    while (!open.isEmpty()) {
      assertThat(share.heldBytes()).isLessThanOrEqualTo(share.limitBytes());
      List<Reservation> held =
          open.entrySet().stream()
              .filter(each -> each.getValue().isDone())
              .map(Map.Entry::getKey)
              .toList();
      Reservation done = held.get(random.nextInt(held.size()));
      open.keySet().remove(done);
      done.close();
    }
    assertThat(share.heldBytes()).isZero();
  }

  @Test
  void aRequestWithoutRoomIsThrottledAndDoesNotRun() {
    CompletableFuture<String> slow = new CompletableFuture<>();
    CompletableFuture<String> first =
        share.run("table", "answers", 6 * MIB, Runnable::run, () -> slow);

    assertThatThrownBy(
            share.run(
                    "table",
                    "answers",
                    MIB,
                    Runnable::run,
                    () -> CompletableFuture.completedFuture(""))
                ::join)
        .hasMessageContaining("waiting for this node's memory");
    slow.complete("page");
    assertThat(first).isCompletedWithValue("page");
  }

  private Reservation own(String name, DeliveryHealth health) {
    return share.reservation(name, name, health);
  }

  /** How many of 300 reservations get one MiB. The others keep waiting. */
  private static long granted(IntFunction<Reservation> reservations) {
    return IntStream.range(0, 300).filter(i -> reservations.apply(i).request(MIB).isDone()).count();
  }
}
