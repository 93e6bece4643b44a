package io.tern.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.commandline.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an import refuses or leaves out of a file that another server has taken. */
class EarlierFilesTest {
  private final TimedNode node = TimedNode.shared();

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void reset() {
    node.reset();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PST", "+02:00", "GMT+1", "Z"})
  void aTimeZoneWithoutAnIanaNameIsRefused(String zone) throws IOException {
    String text =
        """
        format: tern
        queues:
          jobs: {}
        schedules:
          nightly:
            ScheduleExpression: cron(0 2 * * ? *)
            ScheduleExpressionTimezone: "%s"
            Target: {Arn: "queue:jobs"}
        """
            .formatted(zone);

    assertThat(imported("tern.yaml", text).err()).contains("Invalid timezone " + zone);
  }

  @Test
  void aLimitThatIsNoNumberIsRefused() throws IOException {
    String text = "{format: tern, queues: {jobs: {tags: {'tern:max-messages': many}}}}";

    assertThat(imported("tern.yaml", text).err()).contains("tern:max-messages");
  }

  @Test
  void aDeadLetterQueueThatElasticMqsFileLacksIsLeftOut() throws IOException {
    String text = "queues { orders { deadLettersQueue { name = failed, maxReceiveCount = 5 } } }";

    assertThat(imported("elasticmq.conf", text).done().out())
        .contains("created", "dead-letter queue \"failed\" does not exist");
  }

  private Outcome imported(String name, String text) throws IOException {
    return node.attempt("import", Files.writeString(folder.resolve(name), text).toString());
  }
}
