package io.tern.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.checker.Verdict;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Recorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of a run that look at the segment files of streams can fail. */
class SegmentChecksTest {
  private static final String SEGMENT = "partitions/1/segments/1/00ff/0/1";
  private static final String DATA = "kinesis-put-0:1:kinesis-stream:00";

  @TempDir private Path folder = Path.of("");

  @Test
  void equalSegmentsPassWhateverElseTheNodesKeep() throws IOException {
    write("n2", "partitions/1/segments/damaged/1", "");
    write("n2", "partitions/1/segments/scrub.position", "1");

    Verdict verdict =
        ClusterChecks.segments(List.of(write("n1", SEGMENT, "ab"), write("n2", SEGMENT, "ab")));

    assertThat(verdict.violations()).isEmpty();
    assertThat(verdict.checked()).isOne();
  }

  @Test
  void aChangedShortOrMissingSegmentIsFound() throws IOException {
    Path sound = write("n1", SEGMENT, "ab");

    for (Path other :
        List.of(write("n2", SEGMENT, "ac"), write("n3", SEGMENT, "a"), folder.resolve("n4"))) {
      assertThat(ClusterChecks.segments(List.of(sound, other)).violations())
          .singleElement()
          .asString()
          .startsWith(SEGMENT);
    }
  }

  @Test
  void aRecordInPlainTextIsFound() throws IOException {
    Recorder recorder = new Recorder();
    recorder
        .begin("kinesis", "put-0", "n1")
        .ok(new Call.PutRecord("s", "k", DATA), new Answer.Written("s0", "1"));

    Verdict verdict =
        SecurityChecks.encryption(recorder.history(), List.of(write("n1", SEGMENT, DATA)));

    assertThat(verdict.violations()).singleElement().asString().endsWith(SEGMENT);
  }

  /** Returns the node's data folder. */
  private Path write(String node, String path, String content) throws IOException {
    Path file = folder.resolve(node).resolve(path);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    Files.writeString(file, content);
    return folder.resolve(node);
  }
}
