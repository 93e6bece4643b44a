package io.tern.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What can be checked of the nightly workflow without a hosted runner. */
class WorkflowsTest {
  /** The steps of a job share a workspace, and an ordinary user cannot write where root built. */
  @Test
  void allBuildsOfAJobRunAsTheSameUser() throws IOException {
    String workflow =
        Files.readString(new Repository().root().resolve(".github/workflows/nightly.yml"));
    List<String> jobs =
        List.of(workflow.substring(workflow.indexOf("\njobs:\n")).split("(?m)^  [\\w-]+:$", -1));

    assertThat(jobs.subList(1, jobs.size()))
        .isNotEmpty()
        .allSatisfy(job ->
            assertThat(
                    job.lines()
                        .filter(line -> line.matches(" *run: .*\\bmake .*"))
                        .map(line -> line.contains("sudo "))
                        .distinct())
                .hasSize(1));
  }
}
