package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Call;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** One publish, while device 1 stays subscribed and device 2 joins and leaves. */
class BroadcastCheckerTest {
  private static final Call PUBLISH = new Call.Publish("t", "m", Map.of(), null, null);
  private static final Call JOIN = new Call.Subscribe("t", 2);
  private static final Call LEAVE = new Call.Unsubscribe("t", 2);

  private final Checker checker = new BroadcastChecker();
  private final HistoryScript script = newScript();

  @Test
  void duplicatesAreCounted() {
    assertThat(script.call(PUBLISH).call(pushed(1, 1)).green(checker).figures())
        .containsEntry("duplicates", 1L);
  }

  @Test
  void aSkippedDeviceFails() {
    script.call(JOIN).call(PUBLISH).call(pushed(1)).red(checker, "device 2 was subscribed");
  }

  @Test
  void aMessageThatReachesNobodyFails() {
    script.call(PUBLISH).red(checker, "never got");
  }

  @Test
  void aLaterSubscriberMustNotGetIt() {
    script.call(PUBLISH).call(JOIN).call(pushed(1, 2)).red(checker, "had not subscribed");
  }

  @Test
  void aRefusedSubscriberMustNotGetIt() {
    script
        .refused("400")
        .call(JOIN)
        .inDoubt()
        .call(PUBLISH)
        .call(pushed(1, 2))
        .red(checker, "had not subscribed");
  }

  @Test
  void aFormerSubscriberMustNotGetIt() {
    script.call(JOIN).call(LEAVE).call(PUBLISH).call(pushed(1, 2)).red(checker, "had unsubscribed");
  }

  @Test
  void aRefusedPublishMustNotArrive() {
    script.refused("400").call(PUBLISH).call(pushed(1)).red(checker, "not published");
  }

  @Test
  void aConcurrentSubscriberMayGetIt() {
    eitherPasses(s -> s.at(2_000).lasting(100).call(PUBLISH).at(2_050).call(JOIN));
  }

  @Test
  void aDeviceThatLeavesLaterMayGetIt() {
    eitherPasses(s -> s.call(JOIN).call(PUBLISH).call(LEAVE));
  }

  @Test
  void unknownOutcomesAllowBoth() {
    eitherPasses(s -> s.inDoubt().call(JOIN).call(PUBLISH));
    eitherPasses(s -> s.inDoubt().call(PUBLISH).call(JOIN));
    eitherPasses(s -> s.call(JOIN).inDoubt().call(PUBLISH));
    eitherPasses(s -> s.call(JOIN).inDoubt().call(LEAVE).call(PUBLISH));
    eitherPasses(s -> s.inDoubt().call(JOIN).call(JOIN).call(LEAVE).call(PUBLISH));
  }

  private void eitherPasses(UnaryOperator<HistoryScript> calls) {
    calls.apply(newScript()).call(pushed(1)).green(checker);
    calls.apply(newScript()).call(pushed(1, 2)).green(checker);
  }

  private static HistoryScript newScript() {
    return new HistoryScript().call(new Call.Subscribe("t", 1));
  }

  private static Call pushed(Integer... devices) {
    return new Call.Pushed("t", "m", List.of(devices));
  }
}
