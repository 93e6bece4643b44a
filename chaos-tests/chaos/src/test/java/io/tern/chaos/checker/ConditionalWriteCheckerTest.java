package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The checker finds each kind of anomaly, and agrees with a search through all orders. */
class ConditionalWriteCheckerTest {
  private static final String LOST = "400 ConditionalCheckFailedException: failed";
  private static final Answer.Lease ABSENT = new Answer.Lease(0, null);

  private final List<Operation> operations = new ArrayList<>();

  @Test
  void aRaceWithOneWinnerIsCorrect() {
    won(0, 10, 0, "a");
    lost(1, 5, 0, "b");
    read(2, 3, 0, null);
    read(4, 6, 1, "a");
    won(7, 8, 1, "b");
    assertThat(Judgement.complaints(history())).isEmpty();
  }

  @Test
  void twoContendersMustNotBothWin() {
    won(0, 10, 0, "a");
    won(1, 9, 0, "b");
    assertFound("operation 1 .* and operation 2 .* both won");
  }

  @Test
  void aWinnerThatWasNotToldIsStillAWinner() {
    unknown(0, 1, 0, "a");
    read(2, 3, 1, "a");
    won(4, 5, 0, "b");
    assertThat(violations()).anyMatch(text -> text.contains("another owner is in operation 2"));
  }

  @Test
  void aWriteWithAnUnknownOutcomeMayTakeEffectLateOrNever() {
    unknown(0, 1, 0, "a");
    unknown(0, 1, 0, "b");
    read(2, 3, 0, null);
    read(8, 9, 1, "b");
    assertThat(violations()).isEmpty();
  }

  @Test
  void aRetryMayLoseAgainstItsOwnFirstAttempt() {
    unknown(0, 1, 0, "a");
    lost(2, 3, 0, "a");
    read(4, 5, 1, "a");
    assertThat(violations()).isEmpty();
  }

  @Test
  void aRetryMustNotWinAgainAfterItsFirstAttemptWasSeen() {
    unknown(0, 1, 0, "a");
    read(2, 3, 1, "a");
    won(4, 5, 0, "a");
    assertFound("operation 2 .* only after its end began operation 3 .*");
  }

  @Test
  void aWriteThatWasToldItLostMustNotTakeEffect() {
    lost(0, 1, 0, "a");
    read(2, 3, 1, "a");
    assertFound("operation 2 .* needs a write that set counter 1.*");
  }

  @Test
  void aConditionMustNotFailWithoutARival() {
    won(0, 1, 0, "a");
    lost(2, 3, 1, "a2");
    assertFound("operation 2 .* needs a write that set counter 2.*");
  }

  @Test
  void aConditionMustNotFailBeforeItsRivalBegins() {
    lost(0, 1, 0, "a");
    won(2, 3, 0, "b");
    assertFound("operation 1 .* only after its end began operation 2 .*");
  }

  @Test
  void aConditionMustNotFailBecauseOfAWriteThatHadNotTakenEffect() {
    unknown(0, 1, 0, "a");
    lost(2, 3, 0, "b");
    read(4, 5, 0, null);
    assertFound("operation 2 .* only after its end began operation 3 .*");
  }

  @Test
  void aReadMustNotBeStale() {
    won(0, 1, 0, "a");
    won(2, 3, 1, "b");
    read(4, 5, 1, "a");
    assertFound("operation 2 .* counter 2 was reached, .* operation 3 .*");
  }

  @Test
  void readsMustNotGoBackWhileAWriteIsUnderWay() {
    won(0, 10, 0, "a");
    read(1, 2, 1, "a");
    read(3, 4, 0, null);
    assertFound("operation 2 .* only after its end began operation 3 .*");
  }

  @Test
  void anotherRefusalSaysNothingAboutTheLease() {
    write(0, 1, 0, "a", Outcome.FAIL, "java.net.ConnectException");
    read(2, 3, 0, null);
    assertThat(violations()).isEmpty();
  }

  @Test
  void theTableMustNotDisappear() {
    write(0, 1, 0, "a", Outcome.FAIL, "400 ResourceNotFoundException: gone");
    assertFound("operation 1 .* did not find the table");
  }

  @Test
  void itAgreesWithASearchThroughAllOrders() {
    Random random = new Random(35);
    int linearizable = 0;
    for (int i = 0; i < 20_000; i++) {
      operations.clear();
      for (int count = 2 + random.nextInt(5); count > 0; count--) {
        addRandomOperation(random);
      }
      boolean expected = hasOrder(operations, ABSENT);
      assertThat(violations().isEmpty()).as("%s", operations).isEqualTo(expected);
      linearizable += expected ? 1 : 0;
    }
    assertThat(linearizable).isBetween(2_000, 18_000);
  }

  /** Like a real client, it expects only a counter that was reported before it began. */
  private void addRandomOperation(Random random) {
    long begin = operations.isEmpty() ? 0 : operations.getLast().invokedNanos() + random.nextInt(4);
    long end = begin + random.nextInt(6);
    List<Long> seen = new ArrayList<>(List.of(0L));
    for (Operation earlier : operations) {
      if (earlier.isOk() && earlier.endedNanos() < begin) {
        seen.add(
            earlier.call() instanceof Call.TakeLease take
                ? take.counter() + 1
                : ((Answer.Lease) earlier.answer()).counter());
      }
    }
    long counter = random.nextBoolean() ? seen.getLast() : seen.get(random.nextInt(seen.size()));
    String owner = random.nextInt(4) == 0 ? "b" : "a";
    switch (random.nextInt(6)) {
      case 0 -> won(begin, end, counter, owner);
      case 1 -> lost(begin, end, counter, owner);
      case 2, 3 -> unknown(begin, end, counter, owner);
      case 4 -> read(begin, end, counter, counter == 0 ? null : owner);
      default -> read(begin, end, counter + 1, owner);
    }
  }

  /** The definition of linearizability, tried out. */
  private static boolean hasOrder(List<Operation> left, Answer.Lease lease) {
    List<Operation> ended = left.stream().filter(o -> o.outcome() != Outcome.UNKNOWN).toList();
    return ended.isEmpty()
        || left.stream()
            .filter(next -> ended.stream().allMatch(o -> o.endedNanos() >= next.invokedNanos()))
            .anyMatch(next -> {
              Answer.Lease after = after(lease, next);
              return after != null
                  && hasOrder(left.stream().filter(o -> o.id() != next.id()).toList(), after);
            });
  }

  /** Null if the operation cannot have met this lease. */
  private static Answer.@Nullable Lease after(Answer.Lease lease, Operation operation) {
    if (!(operation.call() instanceof Call.TakeLease take)) {
      return operation.answer().equals(lease) ? lease : null;
    }
    if (take.counter() != lease.counter()) {
      return operation.outcome() == Outcome.FAIL ? lease : null;
    }
    return operation.mayHaveHappened() ? new Answer.Lease(take.counter() + 1, take.owner()) : null;
  }

  private void won(long begin, long end, long counter, String owner) {
    write(begin, end, counter, owner, Outcome.OK, null);
  }

  private void lost(long begin, long end, long counter, String owner) {
    write(begin, end, counter, owner, Outcome.FAIL, LOST);
  }

  private void unknown(long begin, long end, long counter, String owner) {
    write(begin, end, counter, owner, Outcome.UNKNOWN, "503");
  }

  private void write(
      long begin, long end, long counter, String owner, Outcome outcome, @Nullable String error) {
    add(
        begin,
        end,
        outcome,
        error,
        new Call.TakeLease("t", "k", counter, owner),
        new Answer.Nothing());
  }

  private void read(long begin, long end, long counter, @Nullable String owner) {
    add(
        begin,
        end,
        Outcome.OK,
        null,
        new Call.ReadLease("t", "k"),
        new Answer.Lease(counter, owner));
  }

  private void add(
      long begin, long end, Outcome outcome, @Nullable String error, Call call, Answer answer) {
    operations.add(
        new Operation(
            operations.size() + 1, "w", "c", "n", begin, end, outcome, error, call, answer));
  }

  private History history() {
    return new History(operations, List.of(), List.of(), List.of());
  }

  private List<String> violations() {
    return new ConditionalWriteChecker().check(history()).violations();
  }

  private void assertFound(String pattern) {
    assertThat(violations()).singleElement().asString().matches("k of t: " + pattern);
  }
}
