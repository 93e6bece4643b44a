package io.tern.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.Severity;
import io.tern.proto.readings.PartReading;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of cases of the care rules. All queues keep messages for four days. */
class QueueHealthRuleTest {
  private static final Map<String, QueueFacts> QUEUES =
      Map.of(
          "plain",
          new QueueFacts("q", 345_600, 0, false, false, false, "", "", 0),
          "fifo",
          new QueueFacts("q.fifo", 345_600, 0, false, false, false, "", "", 0),
          "redriven",
          new QueueFacts("q", 345_600, 0, true, false, false, "", "", 0),
          "nightly",
          new QueueFacts("q", 345_600, 90_000, false, false, false, "", "", 0),
          "urgent",
          new QueueFacts("q", 345_600, 10, false, false, false, "", "", 0),
          "dead",
          new QueueFacts("q", 345_600, 0, false, true, false, "", "", 0),
          "of topic",
          new QueueFacts("q", 345_600, 0, false, true, true, "topic news", "", 0),
          "orphan",
          new QueueFacts("q", 345_600, 0, true, false, false, "", "old", 0));

  /** Parts of a spread queue have a plus between them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          plain    | visible: 0 | WELL |
          plain    | visible: 1 oldest_seconds: 172800 | WELL |
          plain    | visible: 1 oldest_seconds: 172801 | LOOK | has old messages: the oldest is 2 d old and the retention period is 4 d
          plain    | visible: 1 + in_flight: 1 oldest_seconds: 313200 | BAD | will lose messages in 9 h: the oldest is 3 d 15 h old and the retention period is 4 d
          plain    | visible: 1 oldest_seconds: 345601 | BAD | is losing messages: the oldest is 4 d old and the retention period is 4 d
          plain    | visible: 1 oldest_seconds: 345594 expired: 1000 + expired: 200 | BAD | is losing messages: 1,200 expired in the last hour
          plain    | visible: 1 oldest_seconds: 5 expired: 3 | LOOK | has lost messages: 3 expired in the last hour
          dead     | deleted: 5 grown_seconds: 1 | WELL |
          dead     | visible: 1200 grown_seconds: 3600 unasked_seconds: 3600 | LOOK | has 1,200 dead letters; the newest arrived 1 h ago
          dead     | visible: 2 grown_seconds: 4000 dead_letter_source: 'a' + visible: 10 grown_seconds: 120 dead_letter_source: 'b' dead_letter_receives: 5 | BAD | has 12 dead letters; the newest arrived 2 min ago from b after 5 receives
          dead     | visible: 1 oldest_seconds: 200000 grown_seconds: 0 | BAD | has 1 dead letter; it arrived 0 s ago
          of topic | visible: 2 grown_seconds: 9 | BAD | has 2 dead letters from failed deliveries of the topic news; the newest arrived 9 s ago
          plain    | visible: 1 unasked_seconds: 299 | WELL |
          plain    | visible: 1 unasked_seconds: 300 + visible: 0 | LOOK | has no active consumers: messages have been waiting for 5 min
          plain    | visible: 1 unasked_seconds: 300 + received: 1 | WELL |
          plain    | visible: 9 sent: 7200 deleted: 4800 behind_seconds: 599 | WELL |
          plain    | visible: 9 sent: 7200 deleted: 4800 behind_seconds: 600 | LOOK | is falling behind: 120/s sent, 80/s deleted
          plain    | visible: 9 sent: 42 deleted: 1 behind_seconds: 600 | LOOK | is falling behind: 0.7/s sent, 0.02/s deleted
          plain    | visible: 9 oldest_seconds: 300 behind_seconds: 600 + deleted: 3 | LOOK | is falling behind: its oldest message is 5 min old
          plain    | in_flight: 100000 + in_flight: 100000 | WELL |
          plain    | in_flight: 108001 crowded: true | LOOK | has 108,001 messages in flight, close to the limit at which receives stop
          orphan   | visible: 0 | LOOK | uses the dead-letter queue old, which does not exist
          plain    | visible: 1 move { failure: 'AWS.SimpleQueueService.NonExistentQueue' } | LOOK | has a failed redrive: the destination queue does not exist
          plain    | in_flight: 1 redelivered { number: 7 receives: 5 } + visible: 3 | LOOK | has a message that keeps coming back: message 7 was received 5 times
          fifo     | visible: 9 redelivered { number: 7 receives: 5 group: 'g' } | LOOK | has a blocked message group: message 7 was received 5 times
          redriven | visible: 1 redelivered { number: 7 receives: 19 } | WELL |
          redriven | visible: 1 redelivered { number: 7 receives: 20 } | LOOK | has a message that keeps coming back: message 7 was received 20 times
          dead     | visible: 1 grown_seconds: 3600 redelivered { number: 7 receives: 9 } | LOOK | has 1 dead letter; it arrived 1 h ago
          dead     | in_flight: 1 grown_seconds: 3600 redelivered { number: 7 receives: 9 } | LOOK | has a message that keeps coming back: message 7 was received 9 times
          dead     | visible: 9 grown_seconds: 3600 received: 5 sent: 42 deleted: 1 behind_seconds: 600 | LOOK | is falling behind: 0.7/s sent, 0.02/s deleted
          dead     | visible: 1 grown_seconds: 9 dead_letter_source: 'a' | BAD | has 1 dead letter; it arrived 9 s ago from a
          plain    | visible: 1 oldest_seconds: 400000 retained_seconds: 60 | WELL |
          nightly  | visible: 9 unasked_seconds: 86400 oldest_seconds: 86400 sent: 5 behind_seconds: 86400 | WELL |
          nightly  | visible: 9 unasked_seconds: 90000 oldest_seconds: 90000 | LOOK | has no active consumers: messages have been waiting for 1 d 1 h
          urgent   | visible: 9 oldest_seconds: 10 deleted: 60 received: 60 | LOOK | is falling behind: its oldest message is 10 s old
          plain    | move { failure: 'CouldNotDetermineMessageSource' } | WELL |
          """)
  void theFirstSentenceTellsTheWorstReason(
      String queue, String parts, Severity severity, @Nullable String words) throws IOException {
    PartReading reading = PartStats.NONE;
    for (String part : parts.split("\\+", -1)) {
      reading = PartStats.plus(reading, TextFormat.parse(part, PartReading.class));
    }
    QueueFacts facts = Objects.requireNonNull(QUEUES.get(queue));
    GetOverviewResult.Builder overview = GetOverviewResult.newBuilder();
    overview
        .addCareBuilder()
        .setName("q")
        .setSeverity(QueueHealthRule.worst(facts, reading))
        .addAllReasons(QueueHealthRule.reasons(facts, reading));

    GetOverviewResult judged = Overview.judged(overview);

    assertThat(judged.getSeverity()).isEqualTo(severity);
    assertThat(judged.getSentence())
        .isEqualTo(words == null ? "Your queues are healthy." : "q " + words + ".");
  }
}
