package io.tern.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that an earlier release or another server has taken are imported, with notes. */
class EarlierFilesTest {
  private final TimedNode node = TimedNode.shared();

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void reset() {
    node.reset();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PST", "+02:00", "GMT+1", "Z"})
  void aTimeZoneWithoutAnIanaNameStaysButIsNotGivenAnew(String zone) throws IOException {
    String text =
        """
        format: tern
        queues:
          jobs: {tags: {"tern:max-messages": many}}
        schedules:
          nightly:
            ScheduleExpression: cron(0 2 * * ? *)
            ScheduleExpressionTimezone: "%s"
            Target: {Arn: "queue:jobs"}
        """
            .formatted(zone);
    assertThat(imported("tern.yaml", text))
        .contains("the time zone " + zone, "the tag tern:max-messages");

    assertThat(
            node.tern(
                "schedule", "put", "nightly", "cron(0 3 * * ? *)", "queue:jobs", "--zone=" + zone))
        .contains("changed");
    for (String name : List.of("nightly", "new")) {
      assertThat(
              node.attempt("schedule", "put", name, "rate(1 day)", "queue:jobs", "--zone=BST")
                  .err())
          .contains("Invalid timezone BST.");
    }
  }

  @Test
  void aDeadLetterQueueThatElasticMqsFileLacksIsLeftOut() throws IOException {
    String text = "queues { orders { deadLettersQueue { name = failed, maxReceiveCount = 5 } } }";

    assertThat(imported("elasticmq.conf", text))
        .contains("created", "dead-letter queue \"failed\" does not exist");
  }

  private String imported(String name, String text) throws IOException {
    return node.tern("import", Files.writeString(folder.resolve(name), text).toString());
  }
}
